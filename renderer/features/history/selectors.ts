/** Ended prints from the replica and the archive. */
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import type { Job, Print, Shop, Table } from '#shared/domain/model.ts';
import type { Duration, Figure } from '#shared/domain/prints/usage-schema.ts';
import { isUndoneStart } from '#shared/domain/prints/lookup.ts';
import { RECENT_OUTSIDE_PRINTS } from '#shared/domain/prints/outside.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { byId, weakMemo } from '../../lib/collections.ts';

export type EndedPrint = Print & Readonly<{ endedAt: number }>;

const hasEnded = (print: Print): print is EndedPrint => print.endedAt !== null && !isUndoneStart(print);

/**
 * Returns the ended prints that match, newest first. Ids do not give that order, because a printer's history is read
 * later. If a print appears twice, as it does once it is corrected in the archive, only the first occurrence counts.
 * @param sources in order of precedence
 */
export function endedPrints(
  matches: (print: Print) => boolean,
  ...sources: readonly Iterable<Print>[]
): readonly EndedPrint[] {
  const latest = new Map<string, Print>();
  for (const source of sources)
    for (const print of source) if (!latest.has(print.id)) latest.set(print.id, print);
  return [...latest.values()]
    .filter(hasEnded)
    .filter(matches)
    .sort((a, b) => b.endedAt - a.endedAt || byId(b, a));
}

/** Indexes jobs by id, keeping the newer of two versions. */
export function jobsById(newestFirst: readonly Job[]): Table<Job> {
  const jobs = new Map<string, Job>();
  for (const job of newestFirst) if (!jobs.has(job.id)) jobs.set(job.id, job);
  return jobs;
}

export const needsChecking = (print: Print): boolean => usageQuestions(print).length > 0;

export const uncheckedCount = weakMemo(
  (prints: Shop['prints']) => [...prints.values()].filter(needsChecking).length,
);

/** Nothing is archived until enough jobs, or prints without one, have ended. */
export const mayHaveArchivedPrints = ({ jobs, prints }: Pick<Shop, 'jobs' | 'prints'>): boolean =>
  [...jobs.values()].filter(({ completedAt }) => completedAt !== null).length >= RECENT_JOBS ||
  [...prints.values()].filter(({ job }) => job === null).length >= RECENT_OUTSIDE_PRINTS;

const isEstimate = (source: Figure['source']): boolean => source === 'estimated' || source === 'unknown';

const marked = (text: string, { source }: Pick<Figure, 'source'>) =>
  isEstimate(source) ? `≈\u00a0${text}` : text;

/** `12 g` or `≈ 12 g`. Null if there is not even a guess. */
export const formatAmount = (
  { grams }: Translator,
  figure: Pick<Figure, 'usedMg' | 'source'>,
): string | null =>
  figure.source === 'unknown' && figure.usedMg === 0
    ? null
    : marked(grams(Math.round(figure.usedMg / 100) * 100), figure);

export function formatPrintTime({ t, duration: span }: Translator, duration: Duration | null): string {
  if (duration === null || (duration.source === 'unknown' && duration.seconds === 0))
    return t('history.unknownTime');
  return t('printers.page.took', { time: marked(span(duration.seconds * 1_000), duration) });
}
