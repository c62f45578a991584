/** Turns a printer's prints into the bars of its row. */
import type { TimelineEntry } from '#shared/dispatch/schedule.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { colourOfPrint, colourOfStart } from '../../files/printed-colour.ts';

/** A longer wait between two plates stays visible. */
const MAX_GAP_MS = 30 * MINUTE_MS;

export type TimelineShop = Parameters<typeof colourOfStart>[0];

/** A running print, or the plates of one job that are planned back to back. `hex` is null if the colour is not known. */
export type Run = Pick<TimelineEntry, 'job' | 'startAt' | 'endAt' | 'late' | 'estimated'> &
  Readonly<{ isRunning: boolean; changesSpool: boolean; plates: number; hex: string | null }>;

const continues = (run: Run, next: Run) =>
  !run.isRunning &&
  !next.changesSpool &&
  next.job === run.job &&
  next.late === run.late &&
  next.estimated === run.estimated &&
  next.startAt - run.endAt <= MAX_GAP_MS;

/** @param entries in order of time */
export function runsOf(shop: TimelineShop, printer: string, entries: readonly TimelineEntry[]): Run[] {
  const record = shop.printers.get(printer);
  const runs: Run[] = [];
  let spool: string | undefined;
  for (const { print: id, loads, ...entry } of entries) {
    // A printer with one slot goes on with the spool that the plan has put in.
    spool = loads[0]?.spool ?? (record?.slots === 1 ? spool : undefined);
    const job = shop.jobs.get(entry.job);
    const print = shop.prints.get(job ? id : record?.connection?.external?.print);
    const chosen = job?.materials.length === 1 ? job.materials.map(({ tool }) => ({ tool, spool })) : [];
    const run = {
      ...entry,
      isRunning: id !== null || entry.job === null,
      changesSpool: loads.some(({ link }) => !link),
      plates: 1,
      hex: print ? colourOfPrint(shop, print) : job ? colourOfStart(shop, job, printer, chosen) : null,
    };
    const last = runs.at(-1);
    if (last && continues(last, run))
      runs[runs.length - 1] = { ...last, endAt: run.endAt, plates: last.plates + 1 };
    else runs.push(run);
  }
  return runs;
}
