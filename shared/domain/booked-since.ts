/**
 * What was said of a print cannot be taken back where grams were booked in between that go by it: the print would name one
 * spool, and its grams be gone from another. What came in between has to be taken back first.
 */
import type { ActivityChange } from './activity.ts';
import type { Print } from './model.ts';
import type { Id } from './text.ts';
import { weighedMg } from './weighed.ts';

/**
 * The id of a print for which those changes cannot be taken back any more, if there is one.
 * @param changes of one activity that was said of prints @param printOf a print as it is now
 */
export function bookedSince(
  changes: readonly ActivityChange[],
  printOf: (id: Id) => Print | undefined,
): Id | undefined {
  const prints = changes.flatMap((change) => {
    const print = change.table === 'prints' ? printOf(change.id) : undefined;
    return print === undefined ? [] : [{ print, change }];
  });
  const respooled = prints.find(({ change }) => change.before !== null && 'spool' in change.before);
  if (respooled !== undefined)
    return hasTakenSince(respooled.print, respooled.change) ? respooled.print.id : undefined;
  // An end that was taken back is booked again on the spool of then, which has to be the print's still.
  const isOfAnother = ({ table, id, before }: ActivityChange) =>
    table === 'spools' &&
    before !== null &&
    'remainingMg' in before &&
    !prints.some(({ print }) => print.spool === id);
  return changes.some(isOfAnother) ? prints[0]?.print.id : undefined;
}

/** Whether a print has ended since its spool was changed, or a scale has told of it. */
function hasTakenSince(print: Print, { before, after }: ActivityChange): boolean {
  if (print.outcome !== 'running') return true;
  // Where the change booked grams itself, it tells how many there were afterwards (`isAsLeft`).
  if (after !== null && 'usedMg' in after) return false;
  // Else all that the print had taken then is in the longer list of its earlier spools.
  const { earlier: was = [] }: Partial<Print> = before ?? {};
  const earlier = was.length > print.earlier.length ? was : print.earlier;
  return weighedMg({ usedMg: print.usedMg, earlier }) !== 0;
}
