import type { CommandInput, SingleInput } from '../../../../shared/domain/commands.ts';
import type { Print } from '../../../../shared/domain/model.ts';

/**
 * Adds to the ending of a print of unknown outcome that a person has seen its grams, so that nobody is asked for them
 * again. A print without a spool still has to be checked.
 */
export function withUsageChecked({ id, attempt, materials }: Print, ending: SingleInput): CommandInput {
  if (attempt?.state !== 'unknown' || materials.some(({ spool }) => spool === null)) return ending;
  return { type: 'batch', commands: [ending, { type: 'print.correct', id, reviewed: true }] };
}
