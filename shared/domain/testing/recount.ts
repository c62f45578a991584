/** Recomputes a shop's derived fields from its jobs, prints and spools. */
import type { Shop } from '../model.ts';
import { waitingCopies } from '../jobs/schema.ts';

export type Recount = Readonly<{
  /** By spool: the total reserved for waiting copies and running prints, and for running prints alone. */
  reservedMg: ReadonlyMap<string, number>;
  printingMg: ReadonlyMap<string, number>;
  /** Open jobs and running prints, by printer. */
  openJobs: ReadonlyMap<string, number>;
  running: ReadonlyMap<string, readonly string[]>;
  /** Spools that are not retired, by filament. */
  spools: ReadonlyMap<string, number>;
}>;

export function recount(shop: Shop): Recount {
  const reservedMg = new Map<string, number>();
  const printingMg = new Map<string, number>();
  const openJobs = new Map<string, number>();
  const running = new Map<string, string[]>();
  const spools = new Map<string, number>();
  const add = (sums: Map<string, number>, id: string, value: number) =>
    sums.set(id, (sums.get(id) ?? 0) + value);
  for (const job of shop.jobs.values()) {
    if (job.status !== 'Queued' && job.status !== 'Running') continue;
    for (const { spool, weightMg } of job.materials)
      if (spool !== null && job.approval !== 'pending' && !job.unreserved)
        add(reservedMg, spool, waitingCopies(job) * weightMg);
    if (job.printer !== null) add(openJobs, job.printer, 1);
  }
  for (const print of shop.prints.values()) {
    // An outside print holds neither its printer nor any filament.
    if (print.outcome !== 'running' || print.outside !== null) continue;
    running.set(print.printer, [...(running.get(print.printer) ?? []), print.id]);
    for (const { spool, plannedMg } of print.materials.flatMap((material) => [material, ...material.next])) {
      add(reservedMg, spool, plannedMg);
      add(printingMg, spool, plannedMg);
    }
  }
  for (const spool of shop.spools.values()) if (!spool.retired) add(spools, spool.filament, 1);
  return { reservedMg, printingMg, openJobs, running, spools };
}

/** Milligrams reserved in excess of what is left, by spool. */
export const overbooked = ({ spools }: Shop): ReadonlyMap<string, number> =>
  new Map(
    [...spools].map(([id, { reservedMg, remainingMg }]) => [id, Math.max(0, reservedMg - remainingMg)]),
  );
