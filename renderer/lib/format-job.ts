/** Short labels for a job's copies, weight and priority. */
import type { Job } from '../../shared/domain/model.ts';
import type { Translator } from '../../shared/i18n/translator.ts';

/** Returns `2 of 5` plus any failures; empty for a single copy that never failed. */
export function formatCopies(
  { t, number }: Translator,
  { copies, done, failed }: Pick<Job, 'copies' | 'done' | 'failed'>,
): string {
  const params = { copies: number(copies), done: number(done), failed: number(failed) };
  if (failed === 0) return copies > 1 ? t('jobs.copies', params) : '';
  return copies > 1 ? t('jobs.copiesAndFailed', params) : t('jobs.failed', params);
}

/** Returns the weight per copy, with the number of copies. */
export function formatJobWeight(
  { t, number, grams }: Translator,
  { copies, weightMg }: Pick<Job, 'copies' | 'weightMg'>,
): string {
  const weight = grams(weightMg);
  return copies > 1 ? t('jobs.weight', { copies: number(copies), weight }) : weight;
}

const PRIORITIES = [
  [2, 'urgent'],
  [1, 'high'],
  [0, 'normal'],
  [-1, 'low'],
] as const;

/** Returns a name such as `Urgent`, or `Priority 7` for an unnamed level. */
export function formatPriority({ t }: Translator, priority: number): string {
  const known = PRIORITIES.find(([level]) => level === priority);
  return known === undefined
    ? t('jobs.priority.other', { priority: String(priority) })
    : t(`jobs.priority.${known[1]}`);
}

/** Returns the standard priorities plus the job's own, highest first. */
export function priorityOptions(priority: number): readonly number[] {
  const standard: readonly number[] = PRIORITIES.map(([level]) => level);
  return standard.includes(priority) ? standard : [...standard, priority].sort((a, b) => b - a);
}
