/** Recomputes a shop's derived fields from its jobs, prints and spools. */
import type { Shop } from '../model.ts';

export type Recount = Readonly<{
  /** By spool: the total reserved for waiting copies and running prints, and for running prints alone. */
  reservedMg: ReadonlyMap<string, number>;
  printingMg: ReadonlyMap<string, number>;
  /** Total weight of the waiting copies of jobs without a spool, by material and colour. */
  demandedMg: ReadonlyMap<string, number>;
  /** Open jobs and running prints, by printer. */
  openJobs: ReadonlyMap<string, number>;
  running: ReadonlyMap<string, readonly string[]>;
  /** Spools that are not retired, by filament. */
  spools: ReadonlyMap<string, number>;
}>;

export function recount(shop: Shop): Recount {
  const reservedMg = new Map<string, number>();
  const printingMg = new Map<string, number>();
  const demandedMg = new Map<string, number>();
  const openJobs = new Map<string, number>();
  const running = new Map<string, string[]>();
  const spools = new Map<string, number>();
  const add = (sums: Map<string, number>, id: string, value: number) =>
    sums.set(id, (sums.get(id) ?? 0) + value);
  for (const job of shop.jobs.values()) {
    if (job.status !== 'Queued' && job.status !== 'Running') continue;
    const waitingMg = (job.copies - job.done - job.running) * job.weightMg;
    if (job.spool !== null) add(reservedMg, job.spool, waitingMg);
    else add(demandedMg, JSON.stringify([job.material, job.colour?.toLowerCase() ?? null]), waitingMg);
    if (job.printer !== null) add(openJobs, job.printer, 1);
  }
  for (const print of shop.prints.values()) {
    if (print.outcome !== 'running') continue;
    running.set(print.printer, [...(running.get(print.printer) ?? []), print.id]);
    const plannedMg = print.plannedMg ?? shop.jobs.get(print.job)?.weightMg ?? 0;
    add(reservedMg, print.spool, plannedMg);
    add(printingMg, print.spool, plannedMg);
  }
  for (const spool of shop.spools.values()) if (!spool.retired) add(spools, spool.filament, 1);
  return { reservedMg, printingMg, demandedMg, openJobs, running, spools };
}

/** The totals that an amount counts towards: its material, and its case-insensitive colour. */
function keys(material: string, colour: string | null): readonly string[] {
  const any = JSON.stringify([material, null]);
  return colour === null ? [any] : [any, JSON.stringify([material, colour.toLowerCase()])];
}

/**
 * Unreserved milligrams on active spools, keyed by the JSON of `[material, colour]` and `[material, null]`.
 */
export function freeByColour(shop: Shop): ReadonlyMap<string, number> {
  const free = new Map<string, number>();
  for (const spool of shop.spools.values()) {
    const filament = shop.filaments.get(spool.filament);
    if (spool.retired || filament === undefined) continue;
    for (const key of keys(filament.material, filament.colour))
      free.set(key, (free.get(key) ?? 0) + Math.max(0, spool.remainingMg - spool.reservedMg));
  }
  return free;
}

/** Milligrams reserved in excess of stock: by spool, by material, and by material and colour. */
export function overbooked(shop: Shop): ReadonlyMap<string, number> {
  const excess = new Map<string, number>();
  for (const spool of shop.spools.values())
    excess.set(spool.id, Math.max(0, spool.reservedMg - spool.remainingMg));
  const free = freeByColour(shop);
  const demanded = new Map<string, number>();
  for (const { material, colour, reservedMg } of shop.demands.values())
    for (const key of keys(material, colour)) demanded.set(key, (demanded.get(key) ?? 0) + reservedMg);
  for (const [key, mg] of demanded) excess.set(key, Math.max(0, mg - (free.get(key) ?? 0)));
  return excess;
}
