/** Invariants of orders and stock that hold after every command, in any order. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { distinct, sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { SHAPES } from '../entities.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import type { Job, Print } from '../model.ts';
import { findPart } from '../parts/plates.ts';
import type { MadeOf, StockEntry } from '../parts/schema.ts';
import { countOf } from '../parts/stock.ts';
import { orderLogs, orderLogShop } from '../testing/order-logs.ts';
import { BOX, type OrderShop } from '../testing/orders.ts';
import { goodPartsOf, hasUnknownSku, isActive, neededParts } from './schema.ts';
import { minimumsOf, usableBy } from './stock.ts';

const StoredOrder = z.object(SHAPES.orders);
const StoredPart = z.object(SHAPES.parts);
const StoredJob = z.object(SHAPES.jobs);

const waitingPlates = ({ completedAt, copies, done, running }: Job) =>
  completedAt === null ? copies - done - running : 0;
const comingOf = (jobs: readonly Job[]) =>
  sumBy(jobs, (job) => waitingPlates(job) * job.partsPerPlate + job.runningParts);

/** No waiting plate could be dropped without falling short. */
function expectNoSurplusPlate(jobs: readonly Job[], needed: number): void {
  const last = jobs.findLast((job) => waitingPlates(job) > 0);
  if (last !== undefined) expect(comingOf(jobs) - last.partsPerPlate).toBeLessThan(needed);
}

function checkOrders(shop: OrderShop): void {
  for (const order of shop.orders.values()) {
    StoredOrder.parse(order);
    for (const item of order.items) {
      const jobs = item.jobs.map((id) => shop.job(id));
      const costs = [...shop.prints.values()].flatMap(({ job, bookedCost }) =>
        item.jobs.some((id) => id === job) ? (bookedCost ?? []) : [],
      );
      expect([item.printed + item.spare, countOf(item.held), item.coming, item.printCost.millicents]).toEqual(
        [sumBy(jobs, 'goodParts'), goodPartsOf(item), comingOf(jobs), sumBy(costs, 'millicents')],
      );
      expect(neededParts(order, item)).toBeGreaterThanOrEqual(0);
      expectNoSurplusPlate(jobs, neededParts(order, item));
    }
    const lacksParts =
      order.lines.some(hasUnknownSku) || order.items.some((item) => neededParts(order, item) > 0);
    if (order.state !== 'cancelled') expect(order.state === 'open').toBe(lacksParts);
  }
}

function checkStock(shop: OrderShop): void {
  for (const job of shop.jobs.values()) StoredJob.parse(job);
  for (const part of shop.parts.values()) {
    StoredPart.parse(part);
    if (part.mergedInto !== null) expect(part.stock).toEqual([]);
    const minimums = minimumsOf(shop, part.id, shop.products.values());
    const jobs = shop.openJobs().filter((job) => job.part === part.id && job.stockKey !== null);
    for (const key of distinct(jobs.map(({ stockKey }) => stockKey ?? ''))) {
      const { choice, quantity = 0 } = minimums.get(key) ?? {};
      const usable = choice ? countOf(part.stock, usableBy(shop, choice, false, shop.products.values())) : 0;
      expectNoSurplusPlate(
        jobs.filter(({ stockKey }) => stockKey === key),
        quantity - usable,
      );
    }
  }
}

/** A print's colour according to the spools that it was charged to, and not to what it says of itself. */
function realColourOf({ materials, madeOf }: Print): string {
  // A correction can leave a print without a spool.
  if (madeOf && materials.every(({ spool }) => spool === '')) return colourOf(madeOf);
  const spools = materials.flatMap(({ earlier, spool }) => [
    ...earlier.filter(({ usedMg }) => usedMg > 0),
    { spool },
  ]);
  return distinct(spools.map(({ spool }) => (spool.startsWith('pink') ? 'Pink' : 'Black')))
    .sort()
    .join();
}
const colourOf = ({ colours }: MadeOf) => colours.map(({ colour }) => colour).join();
const thingOf = (isBox: boolean, colour: string) => `${colour} ${isBox ? 'box' : 'lid'}`;
const entriesOf = (part: string, entries: readonly StockEntry[]) =>
  entries.map((entry) => [thingOf(part === 'PT-0002', colourOf(entry)), entry.quantity] as const);

/** For each thing, such as `Pink lid`: how many more orders and stock have than were printed. */
function excessOf(shop: OrderShop): Map<string, number> {
  const excess = new Map<string, number>();
  const items = [...shop.orders.values()].flatMap((order) => order.items);
  const held = items.flatMap((item) => entriesOf(item.part, item.held));
  const stock = [...shop.parts.values()].flatMap((part) => entriesOf(part.id, part.stock));
  for (const [thing, quantity] of [...held, ...stock]) addTo(excess, thing, quantity);
  for (const print of shop.prints.values())
    addTo(excess, thingOf(print.fileId === BOX, realColourOf(print)), -goodPartsOn(print));
  return new Map([...excess].filter(([, count]) => count !== 0));
}

/**
 * Whether the command has changed a finished print whose parts could not all be taken back, because they had been
 * delivered, written off by a count or left with another part by a split.
 */
function isOutOfReach(shop: OrderShop, before: readonly Print[]): boolean {
  return before.some((print) => {
    const now = shop.print(print.id);
    const isLost = goodPartsOn(now) < goodPartsOn(print) || realColourOf(now) !== realColourOf(print);
    if (goodPartsOn(print) === 0 || !(isLost || now.substitute !== print.substitute)) return false;
    const isSame = (entry: StockEntry) => colourOf(entry) === realColourOf(print);
    const owners = [...shop.parts.values()].filter(
      ({ id, plates }) =>
        id === findPart(shop, shop.job(print.job ?? '').part)?.id ||
        (print.substitute && plates.some(({ fileId }) => fileId === print.fileId)),
    );
    const takers = [...shop.orders.values()].filter(isActive).flatMap(({ items }) => items);
    return owners.some(
      ({ id, stock }) =>
        !stock.some(isSame) &&
        !takers.some((item) => item.part === id && item.printed === 0 && item.held.some(isSame)),
    );
  });
}

function isCount(shop: OrderShop, activity: string): boolean {
  const { action, undoes = null } = shop.archive.activity.get(activity) ?? {};
  return undoes === null ? action === 'part.count' : isCount(shop, undoes);
}

/** Prints whatever can start without a question, as automatic dispatch would. That must come to an end. */
function printEverything(shop: OrderShop): void {
  const finish = ({ id, job }: Print) => shop.do({ type: 'job.finish', id: job ?? '', print: id });
  const running = () => [...shop.prints.values()].filter(({ outcome }) => outcome === 'running');
  running().forEach(finish);
  const needed = [...shop.orders.values()].flatMap((order) =>
    order.items.map((item) => neededParts(order, item)),
  );
  const minimums = [...shop.parts.keys()].flatMap((id) => [
    ...minimumsOf(shop, id, shop.products.values()).values(),
  ]);
  let limit = sumBy(needed, Number) + sumBy(minimums, 'quantity');
  const places = [
    ['P1', 'S1'],
    ['P1', 'pink1'],
    ['P2', 'S2'],
    ['P2', 'pink2'],
  ];
  const starts = ({ id }: Job) =>
    places.some(([printer, spool]) => shop.try({ type: 'job.start', id, printer, spool, cleared: true }).ok);
  while (shop.openJobs().some(starts)) {
    expect(running()).toMatchObject([{ substitute: false }]);
    running().forEach(finish);
    limit -= 1;
    expect(limit).toBeGreaterThanOrEqual(0);
  }
}

const missingOf = (shop: OrderShop) =>
  [...shop.orders.values()].reduce((sum, { id }) => sum + shop.order(id).missing, 0);

/** Only these can take plates away from an order. */
const mayLeaveMissing = (command: CommandInput) =>
  ['job.cancel', 'job.edit', 'activity.undo'].includes(command.type) ||
  (command.type === 'job.fail' && command.retry === false);

it('every part is in exactly one order or in the stock of its colour, and orders print what they lack and no more', async () => {
  const accepted = new Set<string>();
  await fc.assert(
    fc.property(orderLogs, fc.context(), (log, context) => {
      const shop = orderLogShop();
      let excess = new Map<string, number>();
      let hasCancelled = false;
      for (const step of log) {
        const command = step(shop);
        const prints = [...shop.prints.values()];
        if (!shop.advance(600_000).try(command).ok) continue;
        context.log(JSON.stringify(command));
        accepted.add(command.type);
        checkOrders(shop);
        checkStock(shop);
        const now = excessOf(shop);
        const hasCounted = /part.count|undo/.test(command.type) && isCount(shop, shop.lastActivity());
        if (!hasCounted && !isOutOfReach(shop, prints)) expect(now).toEqual(excess);
        excess = now;
        for (const { id, parts } of prints.filter(({ outcome }) => outcome === 'done'))
          if (shop.print(id).outcome === 'done') expect(shop.print(id).parts).toBe(parts);
        hasCancelled ||= mayLeaveMissing(command);
        if (!hasCancelled) expect(missingOf(shop)).toBe(0);
        if (command.type === 'order.requeue') expect(shop.order(command.id).missing).toBe(0);
      }
      printEverything(shop);
      checkOrders(shop);
      expect(excessOf(shop)).toEqual(excess);
    }),
    { numRuns: fuzzRuns(100, 25) },
  );
  const rare = [
    'order.deliver',
    'job.reject',
    'job.changeSpool',
    'print.accept',
    'part.create',
    'activity.undo',
  ];
  expect([...accepted]).toEqual(expect.arrayContaining(rare));
});
