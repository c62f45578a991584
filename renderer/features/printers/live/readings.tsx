/** A connected printer's measurements. Each component subscribes to one printer's status. */
import { ArrowDownToDot, Box, Heater, History, Thermometer } from 'lucide-react';
import { useNow } from '../../../components/time.tsx';
import { Swatch } from '../../../components/swatch.tsx';
import { useLive, useLiveStatus } from '../../../store/live/live-store.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { formatHeater, formatTemperature, formatTrayContent, formatTrayDetails } from './format-live.ts';

type Props = Readonly<{ printer: string }>;

const HEATER_ICONS = { nozzle: Thermometer, bed: Heater, chamber: Box } as const;

const useIsStale = (printer: string) => useLive(({ statuses }) => statuses.get(printer)?.stale ?? false);

/** Where the values come from, and how old they are. */
export function Source({ printer }: Props) {
  return (
    <p className="readings-source">
      <StaleMark printer={printer} />
      <Owner printer={printer} />
      <SimulatedMark printer={printer} />
    </p>
  );
}

export function Temperatures({ printer }: Props) {
  const translator = useTranslator();
  const temperatures = useLive(({ statuses }) => statuses.get(printer)?.temperatures) ?? [];
  const stale = useIsStale(printer);
  const isOff = useLive(({ statuses }) => statuses.get(printer)?.plug?.on === false);
  if (temperatures.length === 0 || (stale && isOff)) return null;
  return (
    <dl className="temperatures" data-stale={stale}>
      {temperatures.map(({ heater, actual, target }, index) => {
        const Icon = HEATER_ICONS[heater];
        const name = formatHeater(translator, temperatures, index);
        return (
          <div key={name} data-heating={Boolean(target) && !stale}>
            <dt>
              <Icon size={13} />
              {name}
            </dt>
            <dd>{formatTemperature(translator, actual, target)}</dd>
          </div>
        );
      })}
    </dl>
  );
}

/** What the printer says that each slot holds. */
export function Trays({ printer }: Props) {
  const translator = useTranslator();
  const trays = useLive(({ statuses }) => statuses.get(printer)?.trays) ?? [];
  const nozzles = useLive(({ statuses }) => statuses.get(printer)?.nozzles) ?? [];
  const stale = useIsStale(printer);
  // Trays about which nothing is known would only repeat the slots.
  if (trays.every(({ loaded, material }) => loaded === null && material === null)) return null;
  return (
    <ul className="trays" data-stale={stale} aria-label={translator.t('live.trays')}>
      {trays.map((tray) => {
        const { slot, label, loaded, material, colourHex, feeding } = tray;
        const details = formatTrayDetails(translator, tray, nozzles);
        return (
          <li
            key={slot}
            data-empty={!loaded && material === null}
            data-feeding={feeding}
            title={details || undefined}
          >
            <span className="muted">
              {material !== null && <Swatch hex={colourHex} />} <span className="wrap">{label}</span>
              {feeding && <ArrowDownToDot size={12} />}
            </span>
            <span className="wrap">{formatTrayContent(translator, tray)}</span>
            {details !== '' && <span className="sr-only">{details}</span>}
          </li>
        );
      })}
    </ul>
  );
}

/** Which computer talks to the printer. A shop of one computer has no need to be told. */
function Owner({ printer }: Props) {
  const { t } = useTranslator();
  const status = useLiveStatus(printer);
  // Without a majority, an owner that is gone stays on record while another workstation monitors the printer.
  const workstation = useReplica(
    ({ health }) => health?.members.find(({ id, reachable }) => reachable && id === status?.owner)?.name,
  );
  const isAlone = useReplica(({ health }) => health?.members.length === 1);
  if (isAlone || workstation === undefined || !status || (status.stale && status.updatedAt !== null))
    return null;
  if (status.state === 'offline' && status.plug?.on === false) return null;
  return (
    <span className="wrap">
      {t(status.state === 'offline' ? 'live.connecting' : 'live.owner', { workstation })}
    </span>
  );
}

/** Says how old the values are, if they are not current. */
export function StaleMark({ printer }: Props) {
  const { t, timestamp } = useTranslator();
  const now = useNow();
  const at = useLive(({ statuses }) => {
    const status = statuses.get(printer);
    return status?.stale && status.plug?.on !== false ? status.updatedAt : null;
  });
  if (at === null) return null;
  return (
    <span className="mark" data-mark="low">
      <History size={13} />
      {t('live.stale', { moment: timestamp(at, now) })}
    </span>
  );
}

function SimulatedMark({ printer }: Props) {
  const { t } = useTranslator();
  const simulated = useLive(({ statuses }) => statuses.get(printer)?.simulated);
  return simulated ? (
    <span className="mark" data-mark="simulated">
      {t('live.simulated')}
    </span>
  ) : null;
}
