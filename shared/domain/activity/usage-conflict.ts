/**
 * A print activity cannot be undone if later usage depends on it: the print would name one spool while its
 * filament was deducted from another. The later activity must be undone first.
 */
import type { ActivityChange } from './activity.ts';
import type { Print } from '../model.ts';
import type { Id } from '../text.ts';
import { weighedMg } from '../spools/weighing.ts';

/**
 * Returns the id of a print whose later usage blocks undoing these changes, if any.
 * @param changes the changes of one print activity
 * @param printOf returns the current state of a print
 */
export function findUsageConflict(
  changes: readonly ActivityChange[],
  printOf: (id: Id) => Print | undefined,
): Id | undefined {
  const prints = changes.flatMap((change) => {
    const print = change.table === 'prints' ? printOf(change.id) : undefined;
    return print === undefined ? [] : [{ print, change }];
  });
  const spoolChange = prints.find(({ change }) => change.before !== null && 'spool' in change.before);
  if (spoolChange !== undefined)
    return hasUsageSince(spoolChange.print, spoolChange.change) ? spoolChange.print.id : undefined;
  // Redoing a print's end deducts from the original spool, so the print must still be using it.
  const affectsOtherSpool = ({ table, id, before }: ActivityChange) =>
    table === 'spools' &&
    before !== null &&
    'remainingMg' in before &&
    !prints.some(({ print }) => print.spool === id);
  return changes.some(affectsOtherSpool) ? prints[0]?.print.id : undefined;
}

/** Whether the print has ended, or had usage recorded by a weighing, since its spool was changed. */
function hasUsageSince(print: Print, { before, after }: ActivityChange): boolean {
  if (print.outcome !== 'running') return true;
  // If the change itself recorded usage, the ordinary conflict check already compares `usedMg`.
  if (after !== null && 'usedMg' in after) return false;
  // Otherwise all usage up to the change is in the longer of the two `earlier` lists.
  const { earlier: previous = [] }: Partial<Print> = before ?? {};
  const earlier = previous.length > print.earlier.length ? previous : print.earlier;
  return weighedMg({ usedMg: print.usedMg, earlier }) !== 0;
}
