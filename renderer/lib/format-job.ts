/** Short labels for a job's copies, materials and priority. */
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { JobMaterial } from '#shared/domain/jobs/schema.ts';
import type { MappedMaterial } from '#shared/domain/preflight/mapping.ts';
import type { Job } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';

/** Returns `2 of 5` plus any failures; empty for a single copy that never failed. */
export function formatCopies(
  { t, number }: Translator,
  { copies, done, failed }: Pick<Job, 'copies' | 'done' | 'failed'>,
): string {
  const params = { copies: number(copies), done: number(done), failed: number(failed) };
  if (failed === 0) return copies > 1 ? t('jobs.copies', params) : '';
  return copies > 1 ? t('jobs.copiesAndFailed', params) : t('jobs.failed', params);
}

/** Returns `1, and 7 spare` if there are more good parts than were wanted, or else null. */
export const formatSpares = ({ t, number }: Translator, good: number, wanted: number): string | null =>
  good > wanted ? t('jobs.andSpare', { wanted: number(wanted), spare: number(good - wanted) }) : null;

/** Returns `9 of 50 parts` plus any rejects or failures, or the copies of a job that does not count parts. */
export function formatJobProgress(
  translator: Translator,
  job: Pick<Job, 'copies' | 'done' | 'failed' | 'parts' | 'goodParts' | 'rejectedParts'>,
): string {
  const { t, number } = translator;
  const { parts, goodParts, rejectedParts, failed } = job;
  if (parts === null) return formatCopies(translator, job);
  return [
    formatSpares(translator, goodParts, parts) ??
      t('parts.progress', { good: number(goodParts), wanted: number(parts), count: parts }),
    ...(rejectedParts > 0 ? [t('parts.rejected', { parts: number(rejectedParts) })] : []),
    // A rejected plate also counts as a failed print, so showing both would report it twice.
    ...(failed > 0 && rejectedParts === 0 ? [t('parts.failed', { count: failed })] : []),
  ].join(', ');
}

/** Returns `80 g PLA Red`, noting if the colour is only preferred, or `80 g from S-0001`. */
export function formatMaterialNeed(translator: Translator, need: Partial<JobMaterial>): string {
  const { t, grams } = translator;
  const weight = grams(need.weightMg ?? 0);
  if (need.spool) return t('materials.fromSpool', { weight, spool: need.spool });
  const text = `${weight} ${formatMaterial(translator, need)}`;
  return need.colour && !need.colourRequired ? t('materials.preferred', { material: text }) : text;
}

/** Says which spools will run out and what follows them; empty if none will. */
export function formatRunOut(
  { t, grams, andList, spoolName }: Translator,
  materials: readonly Pick<MappedMaterial, 'spool' | 'plannedMg' | 'next'>[],
): string {
  return materials
    .filter(({ next }) => next.length > 0)
    .map(({ spool, plannedMg, next }) =>
      t('materials.runsOut', {
        spool: spool ?? '',
        weight: grams(plannedMg),
        next: andList(next.map((later) => spoolName(later.spool))),
      }),
    )
    .join(' ');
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
