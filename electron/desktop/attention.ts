/** Follows what needs a person, for the tray and notifications. */
import type { AttentionItem } from '#shared/attention/item.ts';
import { type AttentionInput, attentionItems } from '#shared/attention/items.ts';
import { formatHeadline } from '#shared/attention/messages.ts';
import { type AttentionPlan, hasDueJobs, type Lateness, nothingLate } from '#shared/attention/plan.ts';
import { awaitsRecord, findTrouble, OUTAGE_GRACE_MS, STOP_MEMORY_MS } from '#shared/attention/trouble.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Streaks } from '#shared/lib/streaks.ts';
import type { Forecasts } from '../api/forecasts-interface.ts';
import { liveInput, type LiveSource } from '../api/live-input.ts';
import { StopWatcher } from '../api/stop-watcher.ts';
import { sanitiseLine } from './native-text.ts';
import { clamp } from '#shared/lib/numbers.ts';

type Items = readonly AttentionItem[];

export type ItemSource = LiveSource &
  Readonly<{ forecasts: Pick<Forecasts, 'agenda' | 'latest' | 'forecast'> }>;

/** Statuses change many times a second, so sampling them is cheaper than following them. */
const SAMPLE_MS = 2_000;
/** Trouble that returns sooner is the same trouble. */
const REPEAT_MS = 60_000;
const MIN_PLAN_REST_MS = 10_000;
/** Less than it takes the planning thread to end for lack of readers. */
const MAX_PLAN_REST_MS = 60_000;
/** Planning rests this many times as long as it took. */
const PLAN_REST_FACTOR = 100;
/** The tray alone is not worth a second stage every 30 s, so it makes do with a forecast of this age. */
const LATENESS_MS = 5 * 60_000;
const MAX_NAME_LENGTH = 24;

export const formatLine = (translator: Translator, item: AttentionItem): string =>
  formatHeadline(translator, {
    ...item,
    subject: { ...item.subject, name: sanitiseLine(item.subject.name, MAX_NAME_LENGTH) },
  });

/** Calls `onSample` with what `find` returns and the milliseconds since the start. Returns a function that stops it. */
function sample(find: () => Items, onSample: (items: Items, ms: number) => void) {
  let ms = 0;
  let since = new Map<string, number>();
  const timer = setInterval(() => {
    ms += SAMPLE_MS;
    const items = find();
    since = new Map(items.map(({ id }) => [id, since.get(id) ?? ms]));
    const isPassing = ({ id, kind }: AttentionItem) =>
      ms - (since.get(id) ?? ms) < (OUTAGE_GRACE_MS[kind] ?? 0);
    onSample(
      items.filter((item) => !isPassing(item)),
      ms,
    );
  }, SAMPLE_MS);
  return () => clearInterval(timer);
}

async function recentLateness(
  source: ItemSource,
  known: Lateness | null | undefined,
): Promise<Lateness | null> {
  const { now } = liveInput(source);
  const last = source.forecasts.latest() ?? known;
  const isUsable = last && last.jobs.size > 0 && Math.abs(now - last.now) < LATENESS_MS;
  const renewed = isUsable ? last : await source.forecasts.forecast();
  return renewed && { jobs: renewed.jobs, late: renewed.late, now: renewed.now };
}

/** Calls `onChange` with the whole list when it changes. Returns a function that stops watching. */
export function watchItems(source: ItemSource, onChange: (items: Items) => void): () => void {
  let plan: AttentionPlan = {};
  let shown = '[]';
  const stopping = new AbortController();
  const replan = async () => {
    const { now, shop } = liveInput(source);
    const lateness = hasDueJobs(shop) ? await recentLateness(source, plan.lateness) : nothingLate(now);
    const startedAt = performance.now();
    const steps = await source.forecasts.agenda();
    plan = { ...steps, lateness, hasFailed: lateness === null || steps === null };
    const restMs = clamp(
      (performance.now() - startedAt) * PLAN_REST_FACTOR,
      MIN_PLAN_REST_MS,
      MAX_PLAN_REST_MS,
    );
    if (!stopping.signal.aborted) timer = setTimeout(() => void replan(), restMs);
  };
  let timer = setTimeout(() => void replan(), SAMPLE_MS / 2);
  const stop = sample(
    () => attentionItems({ ...liveInput(source), plan }),
    (items) => {
      const key = JSON.stringify(items);
      if (key !== shown) onChange(items);
      shown = key;
    },
  );
  return () => {
    stopping.abort();
    clearTimeout(timer);
    stop();
  };
}

function findAlarms(input: AttentionInput): Items {
  return findTrouble(input).filter((item) => {
    // The records decide whether a failure needs a person, so wait for them if they can be written.
    if (item.kind === 'failed') return !awaitsRecord(item, input);
    // The loss of the majority has its own notifications, which also tell of its return.
    return item.severity === 'trouble' && item.kind !== 'readOnly';
  });
}

/** Whoever releases a printer after a fault knows that its print has failed. */
const alarmKey = ({ id, kind, subject }: AttentionItem) => (kind === 'failed' ? `fault/${subject.id}` : id);

/**
 * Calls `onAlarms` with new trouble, and with new stops of self-clearing printers. Returns a function that stops
 * watching.
 */
export function watchAlarms(source: ItemSource, onAlarms: (items: Items) => void): () => void {
  const seenAt = new Map<string, number>();
  const watcher = new StopWatcher(() => source.forecasts.agenda());
  const told = new Streaks(STOP_MEMORY_MS);
  return sample(
    () => findAlarms(liveInput(source)),
    (alarms, ms) => {
      for (const [key, at] of seenAt) if (ms - at > REPEAT_MS) seenAt.delete(key);
      const added = alarms.filter((item) => !seenAt.has(alarmKey(item)));
      for (const item of alarms) seenAt.set(alarmKey(item), ms);
      const stops = watcher.sample(liveInput(source), ms);
      // A stop whose item is trouble is among the alarms.
      for (const { id, item } of stops) if (!told.has(id) && item.severity !== 'trouble') added.push(item);
      told.sample(stops, ms);
      if (added.length > 0) onAlarms(added);
    },
  );
}
