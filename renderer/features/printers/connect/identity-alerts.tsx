import { MapPin, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import type { ConnectionInput } from '#shared/contract/printer-control.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { DRIVER_KINDS } from '#shared/drivers/manifests.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { BusyButton } from '../../../components/busy-button.tsx';
import { useClients } from '../../../store/clients.ts';
import { useRunCommand } from '../../../store/commands/command-context.ts';
import { useLive } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../../store/replica/use-deep-selector.ts';
import { openDialog } from '../../../store/ui-store.ts';

type Props = Readonly<{ printer: string }>;

const shortAddress = (url: string) => url.replace(/^\w+:\/\/|\?.*/g, '');

function useConnection<T>(printer: string, select: (connection: Connection) => T): T | undefined {
  return useDeepSelector(({ tables }) => {
    const connection = tables.printers.get(printer)?.connection;
    return connection ? select(connection) : undefined;
  });
}

/** Warns of printers that cannot be told apart, and asks which is which once they may have swapped addresses. */
export function LookalikeAlert({ printer }: Props) {
  const { t, printerName } = useTranslator();
  const runCommand = useRunCommand();
  const connection = useConnection(printer, ({ url, lookalikes, identityInDoubt }) => ({
    url,
    lookalikes,
    identityInDoubt,
  }));
  if (connection === undefined) return null;
  const { url, lookalikes, identityInDoubt } = connection;
  const [first, second] = lookalikes;
  if (first === undefined && !identityInDoubt) return null;
  const confirm = (all: boolean) =>
    runCommand({ type: 'printer.recognise', id: printer, all }, `printer:${printer}`);
  return (
    <div className="identity-alert">
      <p className="printer-alert">
        <TriangleAlert size={14} />
        {[
          first && t(`connect.identity.${second ? 'likeSeveral' : 'likeOne'}`, { name: printerName(first) }),
          identityInDoubt && t('connect.identity.check', { address: shortAddress(url) }),
        ]
          .filter(Boolean)
          .join(' ')}
      </p>
      {identityInDoubt && (
        <Allowed needs="printer.recognise">
          <button type="button" className="button small" onClick={() => confirm(false)}>
            {t('connect.identity.confirm')}
          </button>
          {first && (
            <button type="button" className="button small quiet" onClick={() => confirm(true)}>
              {t(`connect.identity.${second ? 'confirmAll' : 'confirmBoth'}`)}
            </button>
          )}
        </Allowed>
      )}
    </div>
  );
}

/** Offers the address at which an unreachable printer was found, or else to trust one that seems to have changed. */
export function AddressAlert({ printer }: Props) {
  const { t } = useTranslator();
  const { ask } = useClients();
  const connection = useConnection(printer, ({ kind, url, traits }) => ({ kind, url, traits }));
  const found = useLive(({ statuses }) => statuses.get(printer)?.newAddress?.url);
  const needsKey = useLive(({ statuses }) => statuses.get(printer)?.newAddress?.needsKey);
  const hasChanged = useLive(({ statuses }) => statuses.get(printer)?.problem?.code === 'identityChanged');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  const kind = DRIVER_KINDS.find((candidate) => candidate === connection?.kind);
  if (connection === undefined || kind === undefined) return null;
  // A serial number does not change, so a different one is certainly another printer.
  if (found === undefined && (!hasChanged || connection.traits.uniqueIdentity)) return null;

  const save = async (input: Omit<ConnectionInput, 'kind'>) => {
    setBusy(true);
    const answer = await ask('setConnection', { printer, connection: { kind, ...input } });
    setBusy(false);
    setError(answer.ok ? '' : answer.message);
  };
  const accept = () => {
    if (found === undefined) void save({ url: connection.url, retrust: true });
    else if (needsKey) openDialog({ form: 'printer.connect', id: printer, url: found });
    else void save({ url: found, samePrinter: true });
  };
  return (
    <div className="identity-alert">
      {found !== undefined && (
        <p className="printer-alert">
          <MapPin size={14} />
          {t(`connect.identity.${needsKey ? 'maybeAt' : 'foundAt'}`, { address: shortAddress(found) })}
        </p>
      )}
      <Allowed needs="printer.disconnect">
        <BusyButton busy={busy} onClick={accept}>
          {t(`connect.identity.${found === undefined ? 'trust' : 'useAddress'}`)}
        </BusyButton>
      </Allowed>
      {error !== '' && <p className="printer-alert">{error}</p>}
    </div>
  );
}
