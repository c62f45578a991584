import type { SingleInput } from '#shared/domain/commands.ts';
import type { Print } from '#shared/domain/model.ts';

/**
 * Records that a person has seen the grams of a print of unknown outcome, so that nobody is asked for them again. A
 * print without a spool still has to be checked.
 */
export function usageCheck({ id, attempt, materials, reading }: Print): SingleInput | null {
  const lacksSpool = [...materials, ...(reading?.usage ?? [])].some(({ spool }) => !spool);
  return attempt?.state !== 'unknown' || lacksSpool ? null : { type: 'print.correct', id, reviewed: true };
}
