/** How fast the shop has lately used each filament and bought part. */
import { addTo } from '../../lib/maps.ts';
import { clamp } from '../../lib/numbers.ts';
import { DAY_MS } from '../../lib/time.ts';
import type { Archive, Shop, State } from '../model.ts';
import { boughtPartsIn } from '../orders/shipment-schema.ts';
import { isClosed } from '../orders/schema.ts';
import { RECENT_ORDERS } from '../state/archive-append.ts';
import type { Id } from '../text.ts';

const WEEK_MS = 7 * DAY_MS;
const WINDOW_MS = 4 * WEEK_MS;
/**
 * The search through an archive stops after this many old records in a row. An archive is only roughly in order of
 * time, since corrections and imports add old records to its end.
 */
const MAX_OLD_IN_A_ROW = 2_000;

type Rates = readonly (readonly [id: Id, perWeek: number])[];
/** The use per week: milligrams of each filament, and pieces of each bought part. */
export type RecentUse = Readonly<{ filaments: Rates; parts: Rates }>;
export const NO_USE: RecentUse = { filaments: [], parts: [] };

/** Yields the live records, and then the archived ones from the newest back, each in its latest version. */
function* latest<R extends Readonly<{ id: Id }>>(
  live: Iterable<R>,
  archive: Archive<R>,
  isRecent: (record: R) => boolean,
): Generator<R> {
  const seen = new Set<Id>();
  for (const record of live) {
    seen.add(record.id);
    yield record;
  }
  for (let position = archive.length - 1, old = 0; position >= 0 && old < MAX_OLD_IN_A_ROW; position--) {
    const record = archive.at(position);
    if (record === undefined || seen.has(record.id)) continue;
    seen.add(record.id);
    old = isRecent(record) ? 0 : old + 1;
    yield record;
  }
}

class Meter {
  readonly #used = new Map<Id, number>();
  readonly #since = new Map<Id, number>();

  add(id: Id, amount: number, since: number): void {
    addTo(this.#used, id, amount);
    this.#since.set(id, Math.min(since, this.#since.get(id) ?? since));
  }

  /**
   * The use per week. Something new is averaged over the time since it was added, but over at least a week:
   * 600 g in 2 weeks is 300 g a week, and 600 g in 2 days is 600 g a week.
   */
  rates(now: number): Rates {
    return [...this.#used].map(([id, used]) => [
      id,
      (used * WEEK_MS) / clamp(now - (this.#since.get(id) ?? 0), WEEK_MS, WINDOW_MS),
    ]);
  }
}

/** Averages the prints and deliveries of the last four weeks. It yields often, so that it can run in time slices. */
export function* recentUse(shop: State, now: number): Generator<undefined, RecentUse> {
  const isRecent = (at: number | null): at is number => at !== null && at > now - WINDOW_MS;
  const filaments = new Meter();
  for (const { endedAt, usage } of latest([...shop.prints.values()], shop.archive.prints, (print) =>
    isRecent(print.endedAt),
  )) {
    yield;
    if (!isRecent(endedAt)) continue;
    for (const { spool, usedMg } of usage) {
      const filament = shop.filaments.get(shop.spools.get(spool)?.filament);
      if (filament) filaments.add(filament.id, usedMg, Math.min(endedAt, filament.createdAt));
    }
  }
  const parts = new Meter();
  for (const { shipments } of latest([...shop.orders.values()], shop.archive.orders, (order) =>
    isRecent(order.cancelledAt ?? order.deliveredAt),
  )) {
    yield;
    for (const shipment of shipments.filter(({ at }) => isRecent(at)))
      for (const { part, quantity } of boughtPartsIn(shipment))
        parts.add(part, quantity, Math.min(shipment.at, shop.parts.get(part)?.createdAt ?? now));
  }
  return { filaments: filaments.rates(now), parts: parts.rates(now) };
}

/**
 * A quick estimate of the weekly use of bought parts, from the live orders alone. In a busy shop those cover
 * only a few days, and the use is scaled up to a week.
 */
export function latestUse({ orders }: Pick<Shop, 'orders'>, now: number): RecentUse {
  const closed = [...orders.values().filter(isClosed)];
  const oldest = closed.reduce((at, { deliveredAt }) => Math.min(at, deliveredAt ?? at), now);
  const spanMs = closed.length < RECENT_ORDERS ? WEEK_MS : clamp(now - oldest, DAY_MS, WEEK_MS);
  const used = new Map<Id, number>();
  for (const shipment of orders.values().flatMap(({ shipments }) => shipments))
    if (shipment.at >= now - spanMs)
      for (const { part, quantity } of boughtPartsIn(shipment))
        addTo(used, part, (quantity * WEEK_MS) / spanMs);
  return { filaments: [], parts: [...used] };
}
