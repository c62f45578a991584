/** Invariants of orders and stock that hold after every command, in any order. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { distinct, sum, sumBy } from '../../lib/arrays.ts';
import { addTo } from '../../lib/maps.ts';
import { fuzzRuns } from '../../testing/depth.ts';
import type { CommandInput } from '../commands.ts';
import { SHAPES } from '../entities.ts';
import { goodPartsOn } from '../jobs/parts.ts';
import { waitingParts } from '../jobs/schema.ts';
import type { Job, Order, Part, Print } from '../model.ts';
import { findPart, awaitsVersionAnswer, latestVersion } from '../parts/plates.ts';
import { isScrappedVersion, type MadeOf, type StockEntry } from '../parts/schema.ts';
import { countOf, covering, negated } from '../parts/stock.ts';
import { orderLogs, orderLogShop, SIGN, signSpools } from '../testing/order-logs.ts';
import { BOX, type OrderShop } from '../testing/orders.ts';
import { settingsOf } from '../settings/schema.ts';
import { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { metaOf } from '../testing/meta.ts';
import { hasUnknownSku, isActive, neededParts, type OrderItem } from './schema.ts';
import { settle } from './settle.ts';
import { minimumsOf } from '../inventory/stock.ts';
import { isColourUndecided, usableBy } from '../catalogue/colours.ts';

const StoredOrder = z.object(SHAPES.orders);
const StoredPart = z.object(SHAPES.parts);
const StoredPrint = z.object(SHAPES.prints);
const StoredJob = z.object(SHAPES.jobs);

const isOnPrinter = ({ outcome, collectedAt }: Print) => outcome === 'running' || collectedAt === null;
const partsOn = (print: Print) => (print.outcome === 'running' ? print.parts : goodPartsOn(print));
const printsOf = (shop: OrderShop, jobs: readonly string[]) =>
  [...shop.prints.values()].filter(({ job }) => jobs.includes(job ?? ''));

function checkItem(shop: OrderShop, order: Order, item: OrderItem): void {
  const lacks = neededParts(order, item);
  expect(lacks).toBeGreaterThanOrEqual(0);
  const jobs = item.jobs.map((id) => shop.job(id));
  const open = jobs.filter(({ completedAt }) => completedAt === null);
  if (lacks === 0) {
    expect(open.filter((job) => job.running === 0 || waitingParts(job) > 0)).toEqual([]);
    return;
  }
  // A second job stays open only for its running plate.
  const [job, ...others] = open;
  expect(others.filter((other) => other.running === 0 || waitingParts(other) > 0)).toEqual([]);
  if (job === undefined) {
    // The job of an earlier version is with another item.
    const all = order.items.flatMap((orderItem) => orderItem.jobs).map((id) => shop.job(id));
    expect(all.some(({ status }) => status === 'Cancelled')).toBe(true);
    return;
  }
  const own = printsOf(shop, [job.id]).filter((print) => isOnPrinter(print) && !print.substitute);
  const coming = sumBy(own, (print) => partsOn(print) - (print.outputs[0]?.gone ?? 0));
  if (own.every(({ outputs }) => outputs.length === 0))
    expect(waitingParts(job) + job.coveredParts).toBe(Math.max(0, lacks - coming));
  const shared = job.coveredBy.map((id) => shop.print(id));
  expect(shared.every(isOnPrinter)).toBe(true);
  expect(sumBy(shared, partsOn)).toBeGreaterThanOrEqual(job.coveredParts);
  const usable = covering(
    isColourUndecided(shop, item, false) ? lacks : 0,
    usableBy(shop, item, false, shop.products.values()),
  );
  const part = findPart(shop, item.part);
  if (job.askedColours.length === 0 && !awaitsVersionAnswer(part))
    expect(part?.stock.filter(usable)).toEqual([]);
}

function checkOrders(shop: OrderShop): void {
  for (const order of shop.orders.values()) {
    StoredOrder.parse(order);
    for (const item of order.items) checkItem(shop, order, item);
    const lacksParts =
      order.lines.some((line) => hasUnknownSku(line) && line.cancelled < line.quantity) ||
      order.items.some((item) => neededParts(order, item) > 0);
    if (order.state === 'quote') expect(order.items.flatMap(({ allocated }) => allocated)).toEqual([]);
    else if (order.state !== 'cancelled') expect(order.state === 'open').toBe(lacksParts);
  }
}

/** The plates on the printers are promised once, and nothing waits to be printed while one has a part for it. */
function checkPlates(shop: OrderShop): void {
  const started = [...shop.prints.values()].filter(isOnPrinter);
  const items = [...shop.orders.values()].flatMap((order) => order.items.map((item) => ({ order, item })));
  const openJobOf = ({ jobs }: OrderItem) =>
    jobs.map((id) => shop.job(id)).find((job) => job.completedAt === null);
  const promised = sumBy(items, ({ order, item }) => {
    const job = openJobOf(item);
    return job ? Math.max(0, neededParts(order, item) - waitingParts(job)) : 0;
  });
  expect(promised).toBeLessThanOrEqual(sumBy(started, partsOn));
  for (const print of started.filter(
    (candidate) => !candidate.substitute && candidate.outputs.length === 0,
  )) {
    const { part } = shop.job(print.job ?? '');
    if (awaitsVersionAnswer(findPart(shop, part))) continue;
    const suits = (item: OrderItem) =>
      item.part === part &&
      print.madeOf !== null &&
      usableBy(shop, item, false, shop.products.values())(print.madeOf);
    const takers = items.filter(({ item }) => suits(item) || item.jobs.includes(print.job ?? ''));
    const hasSpares = sumBy(takers, ({ order, item }) => neededParts(order, item)) <= partsOn(print);
    for (const job of hasSpares ? takers.flatMap(({ item }) => openJobOf(item) ?? []) : [])
      if (job.askedColours.length === 0) expect(waitingParts(job)).toBe(0);
  }
}

function checkStock(shop: OrderShop): void {
  for (const job of shop.jobs.values()) StoredJob.parse(job);
  for (const print of shop.prints.values()) StoredPrint.parse(print);
  for (const part of shop.parts.values()) {
    StoredPart.parse(part);
    if (part.mergedInto !== null) expect(part.stock).toEqual([]);
    const minimums = minimumsOf(shop, part.id, shop.products.values());
    const jobs = shop.openJobs().filter((job) => job.part === part.id && job.stockKey !== null);
    for (const key of distinct(jobs.map(({ stockKey }) => stockKey ?? ''))) {
      const { choice, quantity = 0 } = minimums.get(key) ?? {};
      const usable = choice
        ? countOf(part.stock, usableBy(shop, choice, settingsOf(shop).anyColour, shop.products.values()))
        : 0;
      const waiting = sumBy(jobs, (job) => (job.stockKey === key ? waitingParts(job) : 0));
      expect(waiting).toBeLessThanOrEqual(Math.max(0, quantity - usable));
    }
  }
}

/** Nothing asks for an earlier version, and no job waits to print one. */
function checkVersions(shop: OrderShop): void {
  const items = [...shop.orders.values()].filter(isActive).flatMap((order) => order.items);
  const asking = [
    ...items.filter(({ wanted }) => wanted > 0),
    ...[...shop.products.values()].flatMap(({ retired, parts }) => (retired ? [] : parts)),
    ...shop.openJobs().filter((job) => waitingParts(job) > 0),
  ];
  expect(asking.filter(({ part }) => shop.parts.get(part)?.supersededBy)).toEqual([]);
}

/** Once a part's old ones are no good, all that were on hand are scrapped. */
function checkGivenBack(shop: OrderShop, before: readonly Order[], old: Part | undefined): void {
  const allocated = before.flatMap(({ items }) =>
    items.flatMap((item) => (item.part === old?.id ? item.allocated : [])),
  );
  const { stock, lots, scrapped = [] } = shop.parts.get(old?.id) ?? {};
  expect([stock, lots, countOf(scrapped)]).toEqual([[], [], countOf([...(old?.stock ?? []), ...allocated])]);
}

function expectSettled(shop: OrderShop): void {
  const draft = new Draft(shop, shop.now);
  // A closed order follows its part only when it is next changed.
  for (const order of shop.orders.values().filter(isActive)) draft.put('orders', order);
  for (const table of ['parts', 'prints', 'printers'] as const)
    for (const record of shop[table].values()) draft.put(table, record);
  drain(settle(draft, new Set(), metaOf(1e6), false));
  for (const { table, id, entity } of draft.changes()) expect(entity).toEqual(shop[table].get(id));
}

/** A print's colour according to the spools that it was charged to, and not to what it says of itself. */
function realColourOf({ materials, madeOf }: Print): string {
  // A correction can leave a print without a spool.
  if (madeOf && materials.every(({ spool }) => spool === '')) return colourOf(madeOf);
  const names = materials.flatMap(({ earlier, spool }) =>
    distinct([...earlier.filter(({ usedMg }) => usedMg > 0), { spool }].map((share) => nameOf(share.spool))),
  );
  return inPlaces(names);
}
const nameOf = (spoolOrColour: string) => (/pink|#f48fb1/i.test(spoolOrColour) ? 'Pink' : 'Black');
/** Such as `Pink,Black`, with the body's first. */
const inPlaces = (names: readonly string[]) =>
  (distinct(names).length > 1 ? names : names.slice(0, 1)).join();
const colourOf = ({ colours }: MadeOf) => inPlaces(colours.map(({ colour }) => nameOf(colour)));
const THINGS: Record<string, string> = { [BOX]: 'box', 'PT-0002': 'box', [SIGN]: 'sign', sign: 'sign' };
const thingOf = (partOrFile: string | null, colour: string) =>
  `${colour} ${THINGS[partOrFile ?? ''] ?? 'lid'}`;
const entriesOf = (part: string, entries: readonly StockEntry[]) =>
  entries.map((entry) => [thingOf(part, colourOf(entry)), entry.quantity] as const);

/** For each thing, such as `Pink lid`: how many more are in orders, in stock or scrapped than were collected. */
function excessOf(shop: OrderShop): Map<string, number> {
  const excess = new Map<string, number>();
  const held = [...shop.orders.values()].flatMap(({ items, rejects, returns }) => [
    ...items.flatMap((item) => entriesOf(item.part, [...item.allocated, ...item.shipped])),
    ...returns
      .flatMap(({ restock, items: rows }) => (restock ? rows : []))
      .flatMap(({ part, parts }) => entriesOf(part, negated(parts))),
    ...rejects.flatMap(({ item, parts }) => entriesOf(items[item]?.part ?? '', parts)),
  ]);
  const stock = [...shop.parts.values()].flatMap((part) =>
    entriesOf(part.id, [...part.stock, ...part.scrapped]),
  );
  for (const [thing, quantity] of [...held, ...stock]) addTo(excess, thing, quantity);
  for (const print of shop.prints.values())
    if (!isOnPrinter(print)) addTo(excess, thingOf(print.fileId, realColourOf(print)), -goodPartsOn(print));
  return new Map([...excess].filter(([, count]) => count !== 0));
}

/** The parts that a correction has not taken back, because they had left the shop. */
const goneOf = (prints: Iterable<Print>) => sumBy([...prints], ({ outputs }) => outputs[0]?.gone ?? 0);

/** Whether the command has changed what a print's parts are. Those that have left the shop stay what they were. */
const isRecoloured = (shop: OrderShop, before: readonly Print[]) =>
  before.some(
    (print) => print.outputs.length > 0 && realColourOf(shop.print(print.id)) !== realColourOf(print),
  );

const isCondemnedPrintChanged = (shop: OrderShop, before: readonly Print[]) =>
  [...shop.prints.values()].some((print) => {
    const part = before.includes(print) ? undefined : findPart(shop, print.outputs[0]?.part);
    return part !== undefined && isScrappedVersion(part);
  });

/** The command of an activity, or the one that it undoes. */
function actionOf(shop: OrderShop, activity: string): string {
  const { action = '', undoes = null } = shop.archive.activity.get(activity) ?? {};
  return undoes === null ? action : actionOf(shop, undoes);
}

/** An item gets only what suits it, unless a person has accepted it. Only shipping changes what has been shipped. */
function checkAllocated(
  shop: OrderShop,
  before: readonly Order[],
  action: string,
  hasAccepted: boolean,
): void {
  for (const { id, shipments } of ['order.ship', 'order.deliver'].includes(action) ? [] : before)
    expect(shop.orders.get(id)?.shipments).toEqual(shipments);
  for (const { allocated, colours = [] } of hasAccepted
    ? []
    : [...shop.orders.values()].flatMap(({ items }) => items)) {
    const asked = inPlaces(colours.map((colour) => nameOf(colour ?? '')));
    if (!colours.includes(null))
      expect(allocated.map(colourOf).filter((colour) => colour !== asked)).toEqual([]);
  }
  // Nothing changes what an item was ordered in.
  for (const { id, items } of before)
    expect(shop.orders.get(id)?.items.slice(0, items.length)).toMatchObject(
      items.map(({ material, colours }) => ({ material, colours })),
    );
}

/** Prints whatever can start without a question, as automatic dispatch would. That must come to an end. */
function printEverything(shop: OrderShop): void {
  const finish = ({ id, job }: Print) => shop.finish(job ?? '', { print: id });
  const running = () => [...shop.prints.values()].filter(({ outcome }) => outcome === 'running');
  running().forEach(finish);
  shop.clear();
  const needed = [...shop.orders.values()].flatMap((order) =>
    order.items.map((item) => neededParts(order, item)),
  );
  const minimums = [...shop.parts.keys()].flatMap((id) => [
    ...minimumsOf(shop, id, shop.products.values()).values(),
  ]);
  let limit = sumBy(needed, Number) + sumBy(minimums, 'quantity');
  const places = [
    ...['S1', 'pink1', 'S2', 'pink2'].map((spool) => ({ printer: `P${spool.at(-1)}`, spool })),
    ...[false, true].map((isPink) => ({ printer: 'P3', spools: signSpools(isPink) })),
  ];
  const starts = ({ id }: Job) =>
    places.some((place) => shop.try({ type: 'job.start', id, ...place, cleared: true }).ok);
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
  ['job.cancel', 'activity.undo'].includes(command.type) ||
  (command.type === 'job.fail' && command.retry === false);

it('every part is in exactly one order or in the stock of its colour, and orders print what they lack and no more', async () => {
  const accepted = new Set<string>();
  await fc.assert(
    fc.property(orderLogs, fc.context(), (log, context) => {
      const shop = orderLogShop();
      let excess = new Map<string, number>();
      let hasCancelled = false;
      let hasAccepted = false;
      let hasCondemned = false;
      for (const step of log) {
        const command = step(shop);
        const prints = [...shop.prints.values()];
        const orders = [...shop.orders.values()];
        const revised = command.type === 'part.revise' ? latestVersion(shop, command.id) : undefined;
        if (!shop.advance(600_000).try(command).ok) continue;
        context.log(JSON.stringify(command));
        accepted.add(command.type);
        checkOrders(shop);
        checkStock(shop);
        checkPlates(shop);
        checkVersions(shop);
        expect(ledgerViolations(shop)).toEqual([]);
        if (command.type === 'part.revise' && !command.oldPartsGood) checkGivenBack(shop, orders, revised);
        expectSettled(shop);
        const now = excessOf(shop);
        const action = command.type === 'activity.undo' ? actionOf(shop, String(command.id)) : command.type;
        const gone = goneOf(shop.prints.values()) - goneOf(prints);
        // The parts of a condemned version are discarded when their plate is cleared, and forgotten if it is used again.
        const isScrapping = hasCondemned || [...shop.parts.values()].some(isScrappedVersion);
        hasCondemned = [...shop.parts.values()].some(isScrappedVersion);
        const mayDiscard = isScrapping && (action === 'part.revise' || isCondemnedPrintChanged(shop, prints));
        if (action !== 'part.count' && !mayDiscard) {
          expect(sum([...now.values()])).toBe(sum([...excess.values()]) + gone);
          if (gone === 0 && !isRecoloured(shop, prints)) expect(now).toEqual(excess);
        }
        hasAccepted ||=
          command.type === 'print.accept' || ('acceptParts' in command && command.acceptParts === true);
        checkAllocated(shop, orders, action, hasAccepted);
        excess = now;
        for (const { id, parts } of prints.filter(({ outcome }) => outcome === 'done'))
          if (shop.print(id).outcome === 'done') expect(shop.print(id).parts).toBe(parts);
        hasCancelled ||= mayLeaveMissing(command);
        if (!hasCancelled) expect(missingOf(shop)).toBe(0);
        if (command.type === 'order.requeue') expect(shop.order(command.id).missing).toBe(0);
      }
      const gone = goneOf(shop.prints.values());
      printEverything(shop);
      checkOrders(shop);
      if (gone === 0 && !hasCondemned) expect(excessOf(shop)).toEqual(excess);
    }),
    { numRuns: fuzzRuns(100, 25) },
  );
  const rare = [
    'order.deliver',
    'order.ship',
    'order.return',
    'job.reject',
    'order.reject',
    'job.changeSpool',
    'print.accept',
    'part.create',
    'part.revise',
    'activity.undo',
  ];
  expect([...accepted]).toEqual(expect.arrayContaining(rare));
});
