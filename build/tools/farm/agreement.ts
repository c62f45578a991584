/** Checks that Today, the Timeline and the real starts say the same. */
import { planAgenda, simulate } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';
import type { Id } from '#shared/domain/text.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import type { Farm } from './farm.ts';
import { planInput } from './planner.ts';

/** Longer than it takes to clear a plate. */
const LATER_MS = HOUR_MS;

export class Agreement {
  /** How many next jobs were compared with a first bar, and how many real starts with both. */
  readonly counts = { nextJobs: 0, starts: 0 };

  /**
   * Reads Today and the Timeline from a run each, as two workstations would.
   * @returns a function that compares them with the prints that the next step has started on these printers
   * @throws at the first disagreement
   */
  readonly check = (farm: Farm) => {
    const input = planInput(farm);
    const { next } = drain(planAgenda(input));
    const { timelines } = drain(simulate(input));
    const fail = (printer: Id, facts: object) => {
      throw new Error(
        `The plan disagrees about ${printer} at ${new Date(farm.now).toISOString()}: ${JSON.stringify(facts)}`,
      );
    };
    const firstBar = (printer: Id) =>
      timelines.get(printer)?.find(({ print, job }) => print === null && job !== null);
    for (const printer of timelines.keys()) {
      const today = next.get(printer)?.job;
      const bar = firstBar(printer);
      const freeAt = timelines.get(printer)?.find(({ print }) => print !== null)?.endAt ?? farm.now;
      // A printer that has no next job may get one at a later try.
      const isLater = today === undefined && bar !== undefined && bar.startAt > freeAt + LATER_MS;
      if (today !== bar?.job && !isLater) fail(printer, { today, bar });
      this.counts.nextJobs += Number(today !== undefined);
    }
    return (started: readonly Id[]) => {
      for (const printer of started) {
        const real = farm.shop.prints.get(farm.shop.printers.get(printer)?.print)?.job;
        if (real !== next.get(printer)?.job) fail(printer, { today: next.get(printer), real });
        this.counts.starts += 1;
      }
    };
  };
}
