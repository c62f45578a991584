/** Finds the prints of a job or a printer. */
import { runsOn } from '../journal/align.ts';
import type { Job, Print, Printer } from '../model.ts';
import type { Draft } from '../state/draft.ts';
import { byId, type Id, type OptionalId } from '../text.ts';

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

/** The printer's live prints that have run, in order. */
export const runsOf = (draft: Draft, printer: Id) =>
  runsOn(draft.all('prints'), printer, draft.get('journals', printer));

/** The prints whose outcome the current command has changed. */
export const changedOutcomes = (draft: Draft): Readonly<{ before: Print; print: Print }>[] =>
  draft.touched().flatMap(({ table, id, before }) => {
    if (table !== 'prints' || before === undefined) return [];
    const print = draft.get(table, id) ?? before;
    return print.outcome === before.outcome ? [] : { before, print };
  });

/**
 * The printer's running print that a Spoolman report may be about. A run that was started at the printer
 * takes precedence over PrintRaft's own attempt.
 */
export function printUnderWay(
  printer: Printer | undefined,
  printOf: (id: OptionalId) => Print | undefined,
): Print | undefined {
  return [printer?.connection?.external?.print, printer?.print]
    .map((id) => printOf(id))
    .find(
      (print) =>
        print?.outcome === 'running' &&
        print.attempt?.began !== false &&
        print.attempt?.reason?.code !== 'endUnseen',
    );
}
