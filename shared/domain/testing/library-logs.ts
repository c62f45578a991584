/** Random logs in which parts are merged, split, revised and deleted while jobs, orders and a product use them. */
import * as fc from 'fast-check';
import { type CommandInput, CommandSchema, InternalCommand, isInternalCommand } from '../commands.ts';
import { maybe } from './commands.ts';
import { clearPlate, CONNECTED_SETUP, reportsOf } from './connected.ts';
import { fileId } from './files.ts';
import { plateFile } from './parts.ts';
import { printer, ShopFixture, spool } from './shop-fixture.ts';

type Step = (shop: ShopFixture) => CommandInput | InternalCommand;

const FILES = [
  plateFile('a', { quantity: 2, grams: 20 }),
  plateFile('b', { quantity: 3, grams: 30 }),
  plateFile('c', { model: 'XL', quantity: 5, grams: 45 }),
  plateFile('d', { model: 'XL', grams: 10 }),
  plateFile('e', { material: 'PETG', grams: 15 }),
];
const file = fc.constantFrom(...FILES.map(({ name }) => fileId(name)));
const small = fc.integer({ min: 1, max: 6 });
const anyPrinter = fc.constantFrom('P1', 'XL', 'Manual');

/** Picks one of the newest records of a table. */
const pick = (table: ReadonlyMap<string, unknown>, back: number) => [...table.keys()].at(-back) ?? 'none';
const partWith = ({ parts }: ShopFixture, id: string) =>
  [...parts.values()].find(({ plates }) => plates.some((plate) => plate.fileId === id))?.id ?? 'none';

function step<T extends unknown[]>(
  weight: number,
  values: { [K in keyof T]: fc.Arbitrary<T[K]> },
  build: (shop: ShopFixture, ...values: T) => ReturnType<Step>,
): fc.WeightedArbitrary<Step> {
  return { weight, arbitrary: fc.tuple<T>(...values).map((given) => (shop) => build(shop, ...given)) };
}

const steps = fc.oneof(
  step(3, [fc.array(file, { minLength: 1, maxLength: 3 }), maybe(small)], (_, files, quantity) => ({
    type: 'part.create',
    name: 'New',
    plates: files.map((id) => ({ fileId: id, quantity })),
  })),
  step(3, [file, small], (shop, id, back) => ({
    type: 'part.merge',
    id: partWith(shop, id),
    parts: [pick(shop.parts, back)],
  })),
  step(1, [small], (shop, back) => ({ type: 'part.edit', id: pick(shop.parts, back), name: `Part ${back}` })),
  step(2, [file, file, maybe(small)], (shop, of, id, quantity) => ({
    type: 'part.setPlate',
    id: partWith(shop, of),
    fileId: id,
    quantity,
  })),
  step(4, [file, file], (shop, old, id) => ({
    type: 'part.setPlate',
    id: partWith(shop, old),
    fileId: id,
    replaces: { fileId: old },
  })),
  step(2, [file], (_, id) => ({ type: 'file.delete', id })),
  step(2, [fc.constantFrom(...FILES)], (_, command) => command),
  step(
    4,
    [file, fc.boolean(), fc.option(small), fc.constantFrom(null, 'XL'), fc.constantFrom(null, 'S3')],
    (shop, id, byPart, parts, on, from) => ({
      type: 'job.create',
      ...(byPart ? { part: partWith(shop, id) } : { fileId: id }),
      parts,
      printer: on,
      spool: from,
    }),
  ),
  step(1, [small, file], (shop, back, id) => ({ type: 'job.edit', id: pick(shop.jobs, back), fileId: id })),
  step(1, [small, fc.option(anyPrinter)], (shop, back, on) => ({
    type: 'job.edit',
    id: pick(shop.jobs, back),
    printer: on,
  })),
  step(1, [small], (shop, back) => ({ type: 'job.repeat', job: pick(shop.jobs, back) })),
  step(2, [file, small], (shop, id, quantity) => ({
    type: 'order.create',
    customer: 'Ada',
    lines: [{ part: partWith(shop, id), quantity }],
  })),
  step(1, [file, small], (_, id, minimumStock) => ({
    type: 'product.create',
    sku: 'A',
    name: 'A',
    minimumStock,
    parts: [{ fileId: id, quantity: 1 }],
  })),
  step(8, [small, anyPrinter], (shop, back, on) => ({
    type: 'job.start',
    id: pick(shop.jobs, back),
    printer: on,
    spool: on === 'P1' ? 'S1' : 'S3',
    cleared: true,
    anyway: true,
  })),
  step(8, [small, fc.constantFrom('job.finish', 'job.finish', 'job.cancel')], (shop, back, type) => ({
    type,
    id: pick(shop.jobs, back),
  })),
  step(2, [small], (shop, back) => ({ type: 'job.reject', id: pick(shop.jobs, back), reason: 'Warped' })),
  step(4, [fc.constant('P1')], (shop, id) => {
    const state = shop.prints.get(shop.printer(id).print)?.attempt?.state;
    if (state === undefined) return clearPlate(shop, id);
    const { advance, end } = reportsOf(shop, id);
    return state === 'uploading' ? advance('starting') : end('done');
  }),
  step(8, [fc.constantFrom(0, 0, 0, 1, 2, 5)], (shop, back) => ({
    type: 'activity.undo',
    id: String(shop.archive.activity.length - back),
  })),
);

export const libraryLogs = fc.array(steps, { maxLength: 80, size: 'max' }).map((builders) => {
  const log = [...CONNECTED_SETUP, printer('XL', { model: 'XL' }), printer('Manual'), spool('S3'), ...FILES];
  const shop = new ShopFixture().do(...log);
  for (const build of builders) {
    const input = build(shop);
    shop.try(input);
    log.push(input);
  }
  return log.map((input) => (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input));
});
