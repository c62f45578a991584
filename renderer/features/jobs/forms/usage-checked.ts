import type { CommandInput, SingleInput } from '#shared/domain/commands.ts';
import type { Print } from '#shared/domain/model.ts';

/**
 * Adds to the ending of a print of unknown outcome that a person has seen its grams, so that nobody is asked for them
 * again. A print without a spool still has to be checked.
 */
export function withUsageChecked(
  { id, attempt, materials, reading }: Print,
  ending: SingleInput,
): CommandInput {
  const lacksSpool = [...materials, ...(reading?.usage ?? [])].some(({ spool }) => !spool);
  if (attempt?.state !== 'unknown' || lacksSpool) return ending;
  return { type: 'batch', commands: [ending, { type: 'print.correct', id, reviewed: true }] };
}
