/** Decides which entries of a printer's history have yet to be recorded, and what they tell. Pure. */
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { CLOCK_TOLERANCE_MS } from '#shared/domain/journal/align.ts';
import { type FileCount, type Journal, MAX_COUNTED_FILES } from '#shared/domain/journal/schema.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import type { Sighting } from '#shared/domain/prints/sighting-schema.ts';
import type { Stretch, Track } from '#shared/domain/prints/usage-schema.ts';
import { DAY_MS, SECOND_MS } from '#shared/lib/time.ts';
import type { HistoryEntry } from '../drivers/driver.ts';
import { endingOf } from './meter.ts';
import { follow } from './track.ts';

/** A printer's history has rough dates, so a run that ended this soon after it was connected counts as earlier. */
const CONNECTING_MS = 10_000;

/** The most history entries that a printer is asked for. */
export const MAX_ENTRIES = 1_000;

/** `endedAt` is in epoch ms, by the shop's clock. */
export type DatedEntry = HistoryEntry & Readonly<{ endedAt: number }>;

/** An entry without a time is taken to have ended together with the one before it. */
export function dated(entries: readonly HistoryEntry[], now: number): DatedEntry[] {
  let endedAt = 0;
  return entries
    .toReversed()
    .map((entry) => {
      if (entry.endedAgoMs !== null) endedAt = Math.round(now - entry.endedAgoMs);
      return { ...entry, endedAt };
    })
    .reverse();
}

/** The entries since the last recorded one and any that were skipped, newest first. Times decide only if the list has no recorded entry. */
export function newEntries(
  entries: readonly DatedEntry[],
  { keys, since, skipped = [], endedAt: lastEndedAt = 0 }: Connection['history'],
  now: number,
): DatedEntry[] {
  const known = entries.findIndex(({ key }) => keys?.includes(key));
  // A history that was empty at first holds nothing older, unless it has been restored. So the clock hardly matters.
  const slackMs = keys === null ? -CONNECTING_MS : keys.length === 0 ? DAY_MS : CONNECTING_MS;
  const connectedAt = (keys?.length === 0 ? Math.min(since, now) : since) - slackMs;
  // An older copy of the history has runs that were recorded long ago, and whose prints may be archived.
  const earliest = Math.max(connectedAt, lastEndedAt > now ? 0 : lastEndedAt - CLOCK_TOLERANCE_MS);
  const found = entries.filter(({ key, endedAt }, index) =>
    known >= 0 ? index < known || skipped.includes(key) : endedAt > earliest,
  );
  // A clock that has been set back to before the connection still puts runs and spool changes in order.
  return since > now ? found : found.map((entry) => ({ ...entry, endedAt: Math.max(entry.endedAt, since) }));
}

export const countsOf = (entries: readonly HistoryEntry[]): FileCount[] =>
  entries
    .flatMap(({ file, successes }) => (successes === undefined ? [] : { file, successes }))
    .slice(0, MAX_COUNTED_FILES);

/**
 * Returns an entry and the earlier runs of its file that only the file's count shows, newest first. Their times are not
 * known, so each is taken to have ended as the next began.
 * @param since when the last recorded entry ended, in epoch ms
 */
export function withRepeats(entry: DatedEntry, counts: Journal['counts'], since: number): DatedEntry[] {
  const { file, key, successes, outcome, endedAt } = entry;
  const isComplete = counts !== null && counts.length < MAX_COUNTED_FILES;
  const recorded = counts?.find((count) => count.file === file)?.successes ?? (isComplete ? 0 : undefined);
  if (successes === undefined || recorded === undefined) return [entry];
  const isDone = outcome === 'done';
  const durationSeconds = isDone ? entry.durationSeconds : null;
  const stepMs = Math.max(SECOND_MS, (durationSeconds ?? 0) * SECOND_MS);
  const before = successes - Number(isDone);
  // A file that is renamed or copied brings its count along, so there must have been time for the runs.
  const length = Math.min(before - recorded, Math.round((endedAt - since) / stepMs) - 1);
  const repeats = Array.from({ length }, (_, n): DatedEntry => ({
    file,
    runId: null,
    key: `${key}#${before - n}`,
    outcome: 'done',
    endedAgoMs: null,
    endedAt: endedAt - (n + 1) * stepMs,
    durationSeconds,
    filamentUsedMm: null,
    successes: before - n,
  }));
  return [entry, ...repeats];
}

/**
 * Whether the history is that of a lookalike, which has taken the printer's address.
 * @param fresh the entries that would be recorded
 * @param own the printer's newest recorded keys
 * @param others those of its lookalikes
 */
export function isForeign(
  entries: readonly DatedEntry[],
  fresh: readonly DatedEntry[],
  own: readonly string[],
  others: readonly string[],
): boolean {
  // A history without run ids is stored with the files, so known entries vanish when their files are deleted.
  if (!entries.some(({ runId }) => runId !== null)) return false;
  const lacksOwn = own.length > 0 && !entries.some(({ key }) => own.includes(key));
  return lacksOwn || fresh.some(({ key }) => others.includes(key));
}

/** The entries from before the connection that a person has asked for, newest first. */
export function entriesToImport(
  entries: readonly DatedEntry[],
  history: Connection['history'],
): DatedEntry[] {
  const { importSince, importedKey, since } = history;
  const last = entries.findIndex(({ key }) => key === importedKey);
  // New runs have pushed the last imported entry out of the list, so no older entry is left to import.
  if (importedKey !== null && last < 0 && entries.length >= MAX_ENTRIES) return [];
  return entries
    .slice(last + 1)
    .filter(({ endedAt }) => endedAt >= (importSince ?? Infinity) && endedAt <= since + CONNECTING_MS);
}

export function sightingOf(entry: DatedEntry): Sighting {
  const { file, runId, key, outcome, fault, endedAt, durationSeconds } = entry;
  const isInterrupted = outcome === 'interrupted';
  return {
    file,
    runId,
    historyKey: key,
    fault,
    endedAt,
    outcome: isInterrupted ? null : outcome,
    seen: isInterrupted ? 'start' : 'end',
    startedAt: endedAt - Math.max(1, Math.round((durationSeconds ?? 0) * 1_000)),
  };
}

/** Ends a track, or ends it again, with what the history remembers. */
export function withEntry(track: Track, entry: DatedEntry, spools?: Stretch['spools']): Track {
  const { outcome, durationSeconds, filamentUsedMm, endedAt } = entry;
  // The history's duration includes pauses, so a duration from the run's reports is preferred.
  const elapsedSeconds = track.end?.isClocked && track.end.kind !== 'lost' ? null : durationSeconds;
  return follow(track, {
    report: { ...OFFLINE_REPORT, elapsedSeconds, filamentUsedMm: filamentUsedMm || null },
    ending: endingOf(outcome === 'interrupted' ? null : outcome),
    spools,
    at: endedAt,
    previous: null,
    isTimed: outcome !== 'interrupted',
  });
}
