/** Generates the life of a shop from `orderLogShop`. Steps pick their records from the shop as it is. */
import * as fc from 'fast-check';
import type { CommandInput } from '../commands.ts';
import type { Job, Order, State } from '../model.ts';
import { fileId } from './files.ts';
import { BOX, colouredFile, LID, OrderShop, product } from './orders.ts';
import { partOfFiles, plateFile } from './parts.ts';
import { printer, spool } from './shop-fixture.ts';

/** Plates of lids, which steps merge, split and revise. Each begins as a part of its own. */
const LIDS = [LID, fileId('six'), fileId('three')] as const;

/** Three black signs with pink lettering. Its part is `sign`. */
export const SIGN = fileId('sign');
const SIGN_COLOURS = [null, 'Black/Pink', 'Pink/Black'];

/** For `P3`, which prints the signs. */
export const signSpools = (isPink: boolean) =>
  (isPink ? ['pink3', 'S3'] : ['S3', 'pink3']).map((spool, tool) => ({
    tool,
    spool,
    slot: spool === 'S3' ? 1 : 2,
  }));

/** Printers of two models, each with a black and a pink spool: `P1` has `S1` and `pink1`, and so on. */
export function orderLogShop(): OrderShop {
  const plenty = { totalMg: 50_000_000, remainingMg: 50_000_000 };
  return new OrderShop({ ...plenty, priceCents: 20_000 }).do(
    plateFile('six', { quantity: 6, model: 'K1C' }),
    plateFile('three', { quantity: 3 }),
    printer('P2', { maker: 'Creality', model: 'K1C' }),
    spool('S2', plenty),
    colouredFile('sign', '#000000', '#f48fb1'),
    partOfFiles('sign', 'sign'),
    { type: 'part.setPlate', id: 'sign', fileId: SIGN, quantity: 3 },
    printer('P3', { slots: 2 }),
    spool('S3', plenty),
    ...['pink1', 'pink2', 'pink3'].map((id) => spool(id, plenty, { colour: 'Pink' })),
  );
}

type Step = (shop: State) => CommandInput;

const pick = (records: Iterable<Readonly<{ id: string }>>, n: number) => {
  const all = [...records];
  return all[n % all.length]?.id ?? 'none';
};
const jobWhere = (shop: State, n: number, test: (job: Job) => boolean) =>
  pick([...shop.jobs.values()].filter(test), n);
const orderWhere = (shop: State, n: number, test: (order: Order) => boolean) =>
  pick(shop.orders.values().filter(test), n);
const openJob = (shop: State, n: number) => jobWhere(shop, n, ({ completedAt }) => completedAt === null);

function runningPrint(shop: State, n: number) {
  const print = pick(
    [...shop.prints.values()].filter(({ outcome }) => outcome === 'running'),
    n,
  );
  return { print, id: shop.prints.get(print)?.job ?? 'none' };
}

const lidPlate = (n: number) => LIDS[n % LIDS.length] ?? LID;
const partWith = (shop: State, file: string) =>
  [...shop.parts.values()].find(({ plates }) => plates.some((plate) => plate.fileId === file))?.id ?? 'none';
const spoolOn = (printerId: string | undefined, isPink: boolean) =>
  `${isPink ? 'pink' : 'S'}${printerId?.slice(1) ?? 1}`;

function lineOf(shop: State, n: number, quantity: number) {
  const sources = [
    { sku: 'LID' },
    { sku: 'kit' },
    { sku: 'LID', colour: 'Pink' },
    { fileId: LID, colour: 'Black' },
    { fileId: fileId('six') },
    { part: partWith(shop, LID) },
  ];
  return { ...sources[n % sources.length], quantity };
}
const KIT = [
  { fileId: LID, quantity: 2 },
  { fileId: BOX, quantity: 1 },
];

/**
 * Each step has a weight, and is given two small numbers: `n` to choose a record, and an `amount` of at least
 * 1.
 */
const STEPS: readonly (readonly [number, (shop: State, n: number, amount: number) => CommandInput])[] = [
  [4, (shop, n, amount) => ({ type: 'order.create', customer: 'Ada', lines: [lineOf(shop, n, amount)] })],
  [
    1,
    (shop, n, amount) => ({
      type: 'order.create',
      customer: 'Bo',
      lines: [lineOf(shop, n, 1), lineOf(shop, amount, 2)],
    }),
  ],
  [
    3,
    (shop, n, quantity) => ({
      type: 'order.edit',
      id: pick(shop.orders.values(), n),
      lines: [{ id: 1, quantity }],
    }),
  ],
  [
    1,
    (shop, n, amount) => ({
      type: 'order.edit',
      id: pick(shop.orders.values(), n),
      lines: [lineOf(shop, amount, 3)],
    }),
  ],
  [
    1,
    (shop, n, amount) => ({
      type: 'order.cancel',
      id: pick(shop.orders.values(), n),
      stopPrints: amount > 4,
    }),
  ],
  [
    6,
    (shop, n) => ({
      type: 'order.deliver',
      id: pick(
        shop.orders.values().filter(({ state }) => state === 'ready'),
        n,
      ),
    }),
  ],
  [
    1,
    (shop, n, amount) => ({
      type: 'order.create',
      customer: 'Cy',
      quote: true,
      lines: [lineOf(shop, n, amount)],
    }),
  ],
  [
    1,
    (shop, n) => ({
      type: 'order.accept',
      id: pick(
        shop.orders.values().filter(({ state }) => state === 'quote'),
        n,
      ),
    }),
  ],
  [1, (shop, n) => ({ type: 'order.requeue', id: pick(shop.orders.values(), n) })],
  [
    4,
    (shop, n, amount) => ({
      type: 'order.reject',
      id: pick(
        shop.orders.values().filter(({ items }) => items[0]?.allocated[0] ?? items[0]?.shipped[0]),
        n,
      ),
      parts: Math.ceil(amount / 3),
      reason: 'Returned',
    }),
  ],
  [
    6,
    (shop, n) => ({
      type: 'order.ship',
      id: orderWhere(shop, n, ({ items }) => items.some(({ allocated }) => allocated.length > 0)),
    }),
  ],
  [
    6,
    (shop, n, amount) => ({
      type: 'order.return',
      id: orderWhere(shop, n, ({ shipments }) => shipments.length > 0),
      items: [{ item: 0, parts: Math.ceil(amount / 4) }],
      restock: n % 2 === 0,
      replace: amount % 2 === 0,
    }),
  ],
  [1, (shop, n) => ({ type: 'order.refund', id: pick(shop.orders.values(), n), line: 1, units: 1 })],
  [8, (_, n) => ({ type: 'printer.clear', id: n % 3 === 0 ? 'P2' : 'P1' })],
  [1, (shop, n, amount) => ({ type: 'job.move', id: openJob(shop, n), before: openJob(shop, amount) })],
  [
    3,
    (_, n, quantity) => ({
      type: 'order.create',
      customer: 'Cy',
      lines: [{ part: 'sign', colour: SIGN_COLOURS[n % 3], quantity: Math.ceil(quantity / 2) }],
    }),
  ],
  [1, (_, n, stock) => ({ type: 'part.count', id: 'sign', stock, colour: SIGN_COLOURS[n % 3] })],
  [
    4,
    (shop, n, amount) => ({
      type: 'job.start',
      id: jobWhere(shop, n, (job) => job.part === 'sign' && job.completedAt === null),
      printer: 'P3',
      spools: signSpools(amount > 5),
      cleared: true,
      anyway: true,
    }),
  ],
  [2, () => ({ type: 'printer.clear', id: 'P3' })],
  [1, (_, n) => ({ type: 'settings.edit', anyColour: n > 7 })],
  [1, () => product({ id: 'KIT', sku: 'KIT', parts: KIT })],
  [
    2,
    (shop, n, amount) => ({
      type: 'product.edit',
      id: pick(shop.products.values(), n),
      minimumStock: amount - 1,
      colours: n > 5 ? ['Black', 'Pink'] : [],
    }),
  ],
  [
    1,
    (shop, n, amount) => ({
      type: amount > 3 ? 'product.restore' : 'product.retire',
      id: pick(shop.products.values(), n),
    }),
  ],
  [
    2,
    (shop, n, amount) => ({
      type: 'part.count',
      id: pick(shop.parts.values(), n),
      stock: amount - 1,
      colour: n % 3 === 0 ? 'Pink' : 'Black',
    }),
  ],
  [
    1,
    (shop, n, quantity) => ({
      type: 'order.edit',
      id: pick(shop.orders.values(), n),
      lines: [{ id: 1, quantity, colour: 'Pink' }],
    }),
  ],
  [
    2,
    (shop, n, amount) => ({
      type: 'part.merge',
      id: partWith(shop, lidPlate(n)),
      parts: [partWith(shop, lidPlate(amount))],
    }),
  ],
  [1, (_, n) => ({ type: 'part.create', name: 'Lid', plates: [{ fileId: lidPlate(n) }] })],
  [
    1,
    (shop, n, quantity) => ({
      type: 'part.setPlate',
      id: partWith(shop, lidPlate(n)),
      fileId: lidPlate(n),
      quantity,
    }),
  ],
  [
    1,
    (shop, n) => {
      const [old, revision] = n % 2 === 0 ? [LID, fileId('three')] : [fileId('three'), LID];
      return { type: 'part.setPlate', id: partWith(shop, old), fileId: revision, replaces: { fileId: old } };
    },
  ],
  [
    3,
    (shop, n, amount) => ({
      type: 'part.revise',
      id: partWith(shop, lidPlate(n)),
      plates: [{ fileId: lidPlate(amount) }],
      oldPartsGood: n > 7,
    }),
  ],
  [
    16,
    (shop, n, amount) => {
      const printerId = amount % 3 === 0 ? 'P2' : 'P1';
      return {
        type: 'job.start',
        id: jobWhere(shop, n, (job) => job.part !== 'sign' && job.completedAt === null),
        printer: printerId,
        spool: spoolOn(printerId, amount > 5),
        cleared: true,
        anyway: true,
        acceptParts: amount === 8,
      };
    },
  ],
  [
    3,
    (shop, n) => ({
      type: 'print.accept',
      id: pick(
        [...shop.prints.values()].filter(({ substitute }) => substitute),
        n,
      ),
    }),
  ],
  [
    3,
    (shop, n, amount) => {
      const running = runningPrint(shop, n);
      const to = spoolOn(shop.prints.get(running.print)?.printer, amount > 4);
      return { type: 'job.changeSpool', ...running, spool: to, usedMg: (amount % 2) * 1_000 };
    },
  ],
  [
    3,
    (shop, n, amount) => ({
      type: 'print.correct',
      id: pick(shop.prints.values(), n),
      usage:
        shop.prints.get(pick(shop.prints.values(), n))?.fileId === SIGN
          ? signSpools(amount > 4).map(({ tool, spool }) => ({ tool, spool }))
          : [{ spool: spoolOn('P1', amount > 4) }],
    }),
  ],
  [
    11,
    (shop, n, amount) => ({
      type: 'job.finish',
      ...runningPrint(shop, n),
      badParts: Math.max(0, amount - 5),
    }),
  ],
  [2, (shop, n, amount) => ({ type: 'job.fail', ...runningPrint(shop, n), usedMg: 500, retry: amount > 1 })],
  [
    5,
    (shop, n, amount) => ({
      type: 'job.reject',
      id: jobWhere(shop, n, (job) => job.goodParts > 0),
      parts: Math.ceil(amount / 2),
      reason: 'Bad',
    }),
  ],
  [1, (shop, n) => ({ type: 'print.correct', id: pick(shop.prints.values(), n), outcome: 'done' })],
  [1, (shop, n) => ({ type: 'print.correct', id: pick(shop.prints.values(), n), outcome: 'failed' })],
  [
    1,
    (shop, n, usedMg) => ({
      type: 'print.correct',
      id: pick(
        shop.prints.values().filter(({ materials }) => materials.length === 1),
        n,
      ),
      usage: [{ usedMg }],
    }),
  ],
];

const INTERFERENCE: typeof STEPS = [
  [1, (shop, n) => ({ type: 'job.cancel', id: openJob(shop, n) })],
  [1, (shop, n, parts) => ({ type: 'job.edit', id: openJob(shop, n), parts })],
  [8, (shop, n) => ({ type: 'activity.undo', id: String(shop.archive.activity.length - (n % 2) * n) })],
];

function logsOf(steps: typeof STEPS): fc.Arbitrary<Step[]> {
  const numbers = fc.tuple(fc.nat(11), fc.integer({ min: 1, max: 9 }));
  const weighted = steps.map(([weight, build]) => ({
    weight,
    arbitrary: numbers.map(
      ([n, amount]): Step =>
        (shop) =>
          build(shop, n, amount),
    ),
  }));
  return fc
    .array(fc.oneof(...weighted), { maxLength: 80, size: 'max' })
    .map((log) => [() => product(), ...log]);
}

export const orderLogs = fc.oneof(logsOf(STEPS), logsOf([...STEPS, ...INTERFERENCE]));
