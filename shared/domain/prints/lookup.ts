/** Finds the prints of a job or a printer. */
import type { Job, Print } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id } from '../text.ts';

/** The job's running prints, in start order. */
export function runningPrints(draft: Draft, job: Job): readonly Print[] {
  const running = [...draft.printsOf(job.id)].filter(({ outcome }) => outcome === 'running');
  return running.sort(compareByStart);
}

/** Sorts prints by start, which their sequential ids reflect. */
const compareByStart = (a: Print, b: Print) => byId(a.id, b.id);

/** Whether the print's start was undone, which leaves it cancelled with zero duration. */
export const isUndoneStart = ({ outcome, startedAt, endedAt, usedMg }: Print) =>
  outcome === 'cancelled' && endedAt === startedAt && usedMg === 0;

const lastOf = (prints: Iterable<Print>): Print | undefined =>
  [...prints]
    .filter((print) => !isUndoneStart(print))
    .sort(compareByStart)
    .at(-1);

/** The job's most recently started print. */
export const lastPrintOf = (draft: Draft, job: Id) => lastOf(draft.printsOf(job));

/** The printer's most recently started print, ignoring archived ones. */
export const lastPrintOn = (draft: Draft, printer: Id) =>
  lastOf([...draft.all('prints')].filter((print) => print.printer === printer));

/** Finds a print by id, in the archive too. */
export const findPrint = (draft: Draft, id: Id): Print | undefined =>
  draft.get('prints', id) ?? draft.getArchived('prints', id);
