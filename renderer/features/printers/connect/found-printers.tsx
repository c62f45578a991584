import { LISTENERS } from '#shared/contract/network.ts';
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { NetworkHelp } from '../../../components/network-help.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { ExperimentalTag } from './experimental.tsx';
import { useFoundPrinters } from './use-found-printers.ts';

type FoundProps = Readonly<{
  /** The address in the form. */
  picked: string;
  /** Whether the form adds a printer, so that it can add all of them instead. */
  isNew: boolean;
  onPick: (printer: DiscoveredPrinter) => void;
}>;

/** Searches while it is shown, and lists the printers that are not connected yet. */
export function FoundPrinters({ picked, isNew, onPick }: FoundProps) {
  const { t } = useTranslator();
  const { found, choices } = useFoundPrinters();
  return (
    <>
      <div className="found-head">
        <p className="hint" aria-live="polite">
          {choices.length > 0
            ? t('connect.found', { count: choices.length })
            : t(found === null ? 'connect.searching' : 'connect.noneFound')}
        </p>
        {isNew && choices.length > 1 && (
          <DialogButton needs="printer.create" dialog={{ form: 'printers.create' }}>
            {t('connect.all.open', { number: choices.length })}
          </DialogButton>
        )}
      </div>
      {found?.length === 0 && <NetworkHelp listeners={[LISTENERS.mdns, LISTENERS.bambuDiscovery]} />}
      {choices.length > 0 && (
        <ul className="found-printers">
          {choices.map((printer) => (
            <li key={printer.url}>
              <button type="button" aria-pressed={printer.url === picked} onClick={() => onPick(printer)}>
                <FoundName printer={printer} />
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

/** A found printer's name, brand and address. */
export function FoundName({ printer: { kind, name, url } }: Readonly<{ printer: DiscoveredPrinter }>) {
  const { name: brand, traits } = MANIFESTS[kind];
  return (
    <>
      <span>
        <bdi>{name || brand}</bdi>
        {traits.experimental && (
          <>
            {' '}
            <ExperimentalTag />
          </>
        )}
      </span>{' '}
      <span className="hint">
        {name !== '' && `${brand} · `}
        {url.replace(/^\w+:\/\//, '')}
      </span>
    </>
  );
}
