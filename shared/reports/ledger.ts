/** Reads a period's entries with one pass over each archive, because looking up an archived record is slow. */
import { addCost, costOfPrint, Costs, NO_COST, totalOf } from '../domain/costing/costs.ts';
import { entriesOfOrder, entriesOfPrint, type Entry, entryOfAdjustment } from '../domain/costing/entries.ts';
import type { Order, Print, State } from '../domain/model.ts';
import { getOrAdd } from '../lib/maps.ts';
import { allParts } from '../domain/state/archives.ts';
import { allOrders } from './history.ts';
import type { Span } from './period.ts';

/** Entries that one order bears, or without an order the stock. */
type Charges = Readonly<{ order: Order | undefined; entries: readonly Entry[] }>;

const NO_CHARGES: Charges = { order: undefined, entries: [] };
const ENTRIES_PER_STEP = 100;

/** Give it every print, and then read `charges` once. */
export class PeriodLedger {
  readonly #costs: Costs;
  readonly #period: Span;
  /** By the id of the order that bears them. */
  readonly #writeOffs = new Map<string | undefined, Entry[]>();
  /** What the parts on hand have cost, whatever the period. It is known once `charges` has been read. */
  stock = NO_COST;
  /** What has been printed for orders and stock, and waits to be cleared. */
  workInProgress = NO_COST;

  constructor(shop: State, period: Span) {
    this.#costs = new Costs(shop);
    this.#period = period;
  }

  addPrint(print: Print): void {
    for (const entry of entriesOfPrint(this.#costs, print)) this.#addWriteOff(entry);
    const isOnPlate = print.madeOf !== null && print.collectedAt === null && print.outputs.length === 0;
    if (isOnPlate && print.endedAt !== null)
      this.workInProgress = addCost(this.workInProgress, costOfPrint(this.#costs.shop, print));
  }

  /** Each item takes little time, and many are empty, so that the caller can pause between them. */
  *charges(): Generator<Charges> {
    const costs = this.#costs;
    for (const { lots, adjustments } of allParts(costs.shop)) {
      this.stock = addCost(this.stock, costs.costOfLots(lots));
      yield NO_CHARGES;
      for (const adjustment of adjustments) {
        this.#addWriteOff(entryOfAdjustment(costs, adjustment));
        yield NO_CHARGES;
      }
    }
    for (const order of allOrders(costs.shop)) {
      const entries = this.#writeOffs.get(order.id) ?? [];
      this.#writeOffs.delete(order.id);
      for (const entry of entriesOfOrder(costs, order)) if (this.#counts(entry)) entries.push(entry);
      yield { order, entries };
    }
    for (const entries of this.#writeOffs.values())
      while (entries.length > 0) yield { order: undefined, entries: entries.splice(-ENTRIES_PER_STEP) };
  }

  #addWriteOff(entry: Entry): void {
    if (this.#counts(entry)) getOrAdd(this.#writeOffs, entry.chargedTo?.order, () => []).push(entry);
  }

  #counts({ at, millicents, isComplete, units, printing }: Entry): boolean {
    const hasPrinting = printing !== undefined && (printing.printMs !== 0 || totalOf(printing) !== 0);
    const isEmpty = millicents === 0 && isComplete && !units && !hasPrinting;
    return !isEmpty && at >= this.#period.start && at < this.#period.end;
  }
}
