import { useEffect, useState } from 'react';
import { LISTENERS } from '#shared/contract/network.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { NetworkHelp } from '../../../components/network-help.tsx';
import { poll } from '../../../lib/poll.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { isAddressOf } from './connection-form.ts';
import { ExperimentalTag } from './experimental.tsx';
import { useClients } from '../../../store/clients.ts';

const SEARCH_INTERVAL_MS = 2_000;

type FoundProps = Readonly<{
  /** The address in the form. */
  picked: string;
  onPick: (printer: DiscoveredPrinter) => void;
}>;

/** Searches while it is shown, and lists the printers that are not connected yet. */
export function FoundPrinters({ picked, onPick }: FoundProps) {
  const { t } = useTranslator();
  const { request } = useClients();
  const printers = [...useTable('printers').values()];
  const [found, setFound] = useState<readonly DiscoveredPrinter[] | null>(null);
  useEffect(() => {
    const search = () =>
      request('discover', {}).then(
        ({ printers }) => setFound(printers),
        () => setFound([]),
      );
    return poll(search, SEARCH_INTERVAL_MS);
  }, [request]);
  const choices = (found ?? []).filter(({ url }) => !printers.some((printer) => isAddressOf(printer, url)));
  return (
    <>
      <p className="hint" aria-live="polite">
        {choices.length > 0
          ? t('connect.found', { count: choices.length })
          : t(found === null ? 'connect.searching' : 'connect.noneFound')}
      </p>
      {found?.length === 0 && <NetworkHelp listeners={[LISTENERS.mdns, LISTENERS.bambuDiscovery]} />}
      {choices.length > 0 && (
        <ul className="found-printers">
          {choices.map((printer) => (
            <li key={printer.url}>
              <button type="button" aria-pressed={printer.url === picked} onClick={() => onPick(printer)}>
                <span>
                  <bdi>{printer.name || MANIFESTS[printer.kind].name}</bdi>
                  {MANIFESTS[printer.kind].traits.experimental && (
                    <>
                      {' '}
                      <ExperimentalTag />
                    </>
                  )}
                </span>{' '}
                <span className="hint">
                  {printer.name !== '' && `${MANIFESTS[printer.kind].name} · `}
                  {printer.url.replace(/^\w+:\/\//, '')}
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
