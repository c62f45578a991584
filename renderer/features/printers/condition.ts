/** A printer's state word, colour and place in the order. The tiles, the list, the panel and the wall all use these. */
import type { AttentionItem, ItemKind } from '#shared/attention/item.ts';
import { formatItem, type ItemText } from '#shared/attention/messages.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { NEEDS_CLEARING } from '#shared/domain/machines/schema.ts';
import { byName, weakMemo } from '../../lib/collections.ts';
import {
  type LivePrinter,
  livePrinter,
  type LiveShop,
  type LiveState,
  liveStateOf,
} from '../../store/live/live-state.ts';
import { formatRunName, formatTask } from './live/format-live.ts';

type Items = readonly AttentionItem[];

/** What printers are counted, filtered and coloured by, most urgent first. */
const TONES = [
  'trouble',
  'task',
  'printing',
  'busy',
  'free',
  'offline',
  'off',
  'maintenance',
  'retired',
] as const;
export type Tone = (typeof TONES)[number];

/** A printer's state and tone. `item` is its most urgent need, if any, which then decides the word and tone shown. */
export type Condition = Readonly<{ tone: Tone; state: LiveState; item: AttentionItem | null }>;

const STATE_TONES: Readonly<Record<LiveState, Tone>> = {
  error: 'trouble',
  unknown: 'trouble',
  paused: 'trouble',
  plate: 'task',
  ended: 'task',
  printing: 'printing',
  busy: 'busy',
  uploading: 'busy',
  starting: 'busy',
  ejecting: 'busy',
  stopping: 'busy',
  connecting: 'offline',
  off: 'off',
  offline: 'offline',
  switchingOn: 'off',
  free: 'free',
  maintenance: 'maintenance',
  retired: 'retired',
};

/** Questions about the records, which say nothing about what the printer is doing. */
const BOOKKEEPING: readonly ItemKind[] = ['slots', 'usage', 'overdue'];

/** @param items the printer's own, worst first */
export function conditionOf(live: LivePrinter, items: Items): Condition {
  const state = liveStateOf(live);
  const item = items.find(
    ({ kind, severity }) => severity !== 'notice' && (state === 'free' || !BOOKKEEPING.includes(kind)),
  );
  if (item === undefined) return { tone: STATE_TONES[state], state, item: null };
  return { tone: item.severity === 'trouble' ? 'trouble' : 'task', state, item };
}

export function formatCondition(
  translator: Translator,
  { state, item }: Condition,
  live: LivePrinter,
  shop: Shop,
): ItemText {
  const running = formatRunName(translator, live, shop) ?? '';
  if (item !== null) {
    const text = formatItem(translator, item);
    const hidesPlate = (item.kind === 'spoolChange' || item.kind === 'stack') && state === NEEDS_CLEARING;
    const facts = [hidesPlate && translator.t('attention.titles.plate'), text.detail];
    return { title: text.title, detail: joinFacts(...facts), file: text.file || running };
  }
  const detail = state === 'maintenance' ? live.printer.note : (formatTask(translator, live) ?? '');
  return { title: translator.t(`components.states.${state}`), detail, file: running };
}

const itemsByPrinter = weakMemo((items: Items) =>
  Map.groupBy(items, ({ subject }) => (subject.type === 'printer' ? subject.id : '')),
);

export type Ranked = Readonly<{ id: string; tone: Tone }>;

/**
 * Sorts printers as the list of what needs a person does, and the rest by tone and then by name.
 * @param items the whole shop's, worst first
 */
export function rankPrinters(shop: LiveShop, printers: readonly Printer[], items: Items): readonly Ranked[] {
  return printers
    .map((printer) => {
      const own = itemsByPrinter(items).get(printer.id) ?? [];
      const { tone, item } = conditionOf(livePrinter(shop, printer), own);
      const first = item ?? own.find(({ severity }) => severity !== 'notice');
      const place = first ? items.indexOf(first) : items.length;
      return { printer, tone, place };
    })
    .sort(
      (a, b) =>
        TONES.indexOf(a.tone) - TONES.indexOf(b.tone) || a.place - b.place || byName(a.printer, b.printer),
    )
    .map(({ printer, tone }) => ({ id: printer.id, tone }));
}

/** Leaves out the tones that no printer has. */
export const countTones = (ranked: readonly Ranked[]) =>
  TONES.map((tone) => ({ tone, count: ranked.filter((condition) => condition.tone === tone).length })).filter(
    ({ count }) => count > 0,
  );
