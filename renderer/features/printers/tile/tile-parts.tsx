/** What a printer's tile, its row in the list and its tile on the wall have in common. */
import { CircleAlert, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { needsFullDetail } from '#shared/attention/messages.ts';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { Shop } from '#shared/domain/model.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { OneLine } from '../../../components/one-line.tsx';
import { StatusBadge } from '../../../components/status-badge.tsx';
import { Swatch } from '../../../components/swatch.tsx';
import { useNow } from '../../../components/time.tsx';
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

/** The coloured band. `children` go at its end. */
export function StateBand({ condition, children }: ConditionProps & Readonly<{ children?: ReactNode }>) {
  return (
    <p className="state-band" data-tone={condition.tone}>
      <StateWord condition={condition} />
      {children}
    </p>
  );
}

/** What is printing or on the plate, and what is wrong. An idle printer names its next job instead. */
export function Lines({ printer, condition: { tone, item, file, detail } }: Props & ConditionProps) {
  if (tone === 'free') return <IdleLines printer={printer} />;
  return (
    <>
      {file !== '' && (
        <p className="printer-line">
          <OneLine text={file} />
        </p>
      )}
      <Remark text={detail} isFull={needsFullDetail(item)} />
    </>
  );
}

function IdleLines({ printer }: Props) {
  const { t } = useTranslator();
  // Null until the plan is known.
  const hasNoJob = useAgenda(({ next }) => !next.has(printer));
  const delay = useDelay(printer);
  return (
    <>
      <NextLine printer={printer} />
      <Remark text={hasNoJob && delay === '' ? t('printers.next.nothing') : delay} />
    </>
  );
}

export function NextLine({ printer }: Props) {
  const { t } = useTranslator();
  const next = useNextJob(printer);
  return (
    next && (
      <p className="printer-line printer-next">
        <span>{t('printers.next.prefix')}</span> <OneLine text={next.job.name} />
      </p>
    )
  );
}

function Remark({ text, isFull = false }: Readonly<{ text: string; isFull?: boolean }>) {
  if (text === '') return null;
  return (
    <p className="printer-remark" data-full={isFull} title={text}>
      {text}
    </p>
  );
}

function useProgress(printer: string) {
  const translator = useTranslator();
  const now = useNow();
  return useLivePrinter(printer, (live, tables) => summariseProgress(translator, live, tables, now));
}

/** `40% · 1 h 02 min left`. With `brief`, only the percentage. */
export function ProgressFigures({ printer, brief = false }: Props & Readonly<{ brief?: boolean }>) {
  const progress = useProgress(printer);
  if (!progress) return null;
  const { part, time, over, stale } = progress;
  return (
    <span className="progress-figures" data-over={over} data-stale={stale}>
      {part !== '' && <strong>{part}</strong>} {!brief && <span>{time}</span>}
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

/** A swatch for each loaded slot, and the filament's name or the materials. */
export function Filaments({ printer }: Props) {
  const translator = useTranslator();
  const { loaded, summary } = useDeepSelector(({ tables }) => loadedFilaments(translator, tables, printer));
  const names = loaded.map(({ name }) => name).join(', ');
  return (
    <p className="filaments" title={names || undefined}>
      {loaded.slice(0, MAX_SWATCHES).map(({ slot, hex, colour, more }) => (
        <Swatch key={slot} hex={hex} colour={colour} more={more} />
      ))}
      {loaded.length > MAX_SWATCHES && <span aria-hidden>+{loaded.length - MAX_SWATCHES}</span>}
      <span className="filaments-name" aria-hidden={loaded.length > 1}>
        <span className="truncate">{summary}</span>
      </span>
      {loaded.length > 1 && <span className="sr-only">{names}</span>}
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
