/** What a printer's tile, its row in the list and its tile on the wall have in common. */
import { CircleAlert, Eye, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { Shop } from '#shared/domain/model.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { FileName } from '../../../components/file-name.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { jobView } from '../../../store/replica/names.ts';
import { Swatch } from '../../../components/swatch.tsx';
import { useNow } from '../../../components/time.tsx';
import { useLive } from '../../../store/live/live-store.ts';
import { useLivePrinter } from '../../../store/live/use-live-shop.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useDeepSelector } from '../../../store/replica/use-deep-selector.ts';
import { useAgenda } from '../../dispatch/plan-store.ts';
import { summariseProgress } from '../progress-selectors.ts';
import { type ShownCondition, useDelay, useNextJob } from '../use-condition.ts';

type Props = Readonly<{ printer: string }>;
type ConditionProps = Readonly<{ condition: ShownCondition }>;

/** Shows the state by icon and word, never by colour alone. */
function StateWord({ condition: { tone, state, item, title } }: ConditionProps) {
  if (item === null || item.kind === state) return <StatusBadge state={state}>{title}</StatusBadge>;
  const Icon = tone === 'trouble' ? TriangleAlert : CircleAlert;
  return (
    <span className="state">
      <Icon size={14} />
      {title}
    </span>
  );
}

/** The state, coloured if it needs a person. `children` go at its end. */
export function StateBand({ condition, children }: ConditionProps & Readonly<{ children?: ReactNode }>) {
  return (
    <p className="state-band" data-tone={condition.tone}>
      <StateWord condition={condition} />
      {children}
    </p>
  );
}

/** Shows that the failure detector is checking the print right now. */
export function WatchedMark({ printer }: Props) {
  const label = useTranslator().t('alarms.watched');
  const isWatched = useLive(({ statuses }) => {
    const status = statuses.get(printer);
    return status?.watch?.state === 'watching' && status.state === 'printing' && !status.stale;
  });
  return (
    isWatched && (
      <span className="watched-mark" role="img" aria-label={label} title={label}>
        <Eye size={14} />
      </span>
    )
  );
}

/** What is printing or on the plate, and what is wrong. An idle printer names its next job instead. */
export function Lines({ printer, condition: { tone, file, detail } }: Props & ConditionProps) {
  if (tone === 'free') return <IdleLines printer={printer} />;
  return (
    <>
      {file !== '' && (
        <p className="printer-line">
          <FileName file={file} />
        </p>
      )}
      <Remark text={detail} />
    </>
  );
}

function IdleLines({ printer }: Props) {
  const { t } = useTranslator();
  const next = useNextJob(printer);
  // Null until the plan is known.
  const hasNoJob = useAgenda((agenda) => !agenda.next.has(printer));
  const delay = useDelay(printer);
  return (
    <>
      {next && (
        <p className="printer-line">
          {t('printers.next.prefix')} <FileName file={jobView(next.job).name} />
        </p>
      )}
      <Remark text={hasNoJob && delay === '' ? t('printers.next.nothing') : delay} />
    </>
  );
}

export function Remark({ text }: Readonly<{ text: string | undefined }>) {
  return text && <p className="printer-remark">{text}</p>;
}

export function useProgress(printer: string) {
  const translator = useTranslator();
  const now = useNow();
  return useLivePrinter(printer, (live, tables) => summariseProgress(translator, live, tables, now));
}

/** `40% · 1 h 02 min left`. */
export function ProgressFigures({ printer }: Props) {
  const progress = useProgress(printer);
  if (!progress) return null;
  const { part, time, over, stale } = progress;
  return (
    <span className="progress-figures" data-over={over} data-stale={stale}>
      {part !== '' && <strong>{part}</strong>} <span>{time}</span>
    </span>
  );
}

/** Renders nothing unless the printer has a print. */
export function ProgressLine({ printer }: Props) {
  const progress = useProgress(printer);
  if (!progress || (progress.percent === null && !progress.over)) return null;
  const { label, percent, part, time, over, stale } = progress;
  return (
    <div
      role="progressbar"
      className="progress-bar"
      data-over={over}
      data-stale={stale}
      aria-label={label}
      aria-valuenow={percent ?? undefined}
      aria-valuetext={`${part} ${time}`.trim()}
    >
      <span style={{ inlineSize: `${percent ?? 100}%` }} />
    </div>
  );
}

const MAX_SWATCHES = 8;

/** A swatch for each loaded slot, and if `named`, the filament's name or the materials. */
export function Filaments({ printer, named = false }: Props & Readonly<{ named?: boolean }>) {
  const translator = useTranslator();
  const { loaded, summary } = useDeepSelector(({ tables }) => loadedFilaments(translator, tables, printer));
  if (loaded.length === 0) return null;
  const names = loaded.map(({ name }) => name).join(', ');
  return (
    <p className="filaments" title={names}>
      {loaded.slice(0, MAX_SWATCHES).map(({ slot, hex, colour, more }) => (
        <Swatch key={slot} hex={hex} colour={colour} more={more} />
      ))}
      {loaded.length > MAX_SWATCHES && <span aria-hidden>+{loaded.length - MAX_SWATCHES}</span>}
      {named && <span aria-hidden>{summary}</span>}
      <span className="sr-only">{names}</span>
    </p>
  );
}

/**
 * The filament in each of a printer's slots that has any. The printer's word counts where it contradicts the records.
 * `summary` names a single filament, or else the materials.
 */
function loadedFilaments(translator: Translator, shop: Shop, id: string) {
  const printer = shop.printers.get(id);
  const slots = printer ? recordedSlots(shop, printer) : [];
  const loaded = slots.flatMap(({ slot, content, linked, inDoubt }) => {
    const filament = inDoubt ? undefined : linked?.filament;
    const shown = filament ?? content;
    if (shown === null) return [];
    const { material, colour, hex } = shown;
    const name = formatMaterial(translator, { material, colour });
    return { slot, material, colour, hex, more: filament?.moreHexes ?? [], name };
  });
  const summary =
    loaded.length > 1
      ? distinct(loaded.flatMap(({ material }) => material ?? [])).join(', ')
      : loaded[0]?.name;
  return { loaded, summary: summary ?? '' };
}
