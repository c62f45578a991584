import { beforeEach, describe, expect, it } from 'vitest';
import type { FileMetadata, Plate } from '../files/schema.ts';
import { CONNECTED_SETUP, reportsOf } from '../testing/connected.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { order, product } from '../testing/orders.ts';
import { PEOPLE } from '../testing/people.ts';
import { printer, ShopFixture } from '../testing/shop-fixture.ts';

let shop: ShopFixture;
const watch = (workstation: string) =>
  ({ type: 'folder.watch', workstation, path: '/plates', includeExisting: false }) as const;
beforeEach(
  () => void (shop = new ShopFixture().do(...CONNECTED_SETUP, printer('Manual'), watch('a'), watch('b'))),
);

type Options = Partial<FileMetadata> & Readonly<{ name?: string; on?: string; plate?: Partial<Plate> }>;

/**
 * Exports the contents `id`.
 * @param things a letter for each plate. Equal letters have equal digests, `?` has none, and `-` is not sliced.
 */
function save(
  id: string,
  things: string,
  { name = 'bracket', on = 'a', plate: fields, ...metadata }: Options = {},
) {
  const plates = things.split('').flatMap((thing, n) => {
    const scan = { heightMm: null, repeats: 1, ...(thing !== '?' && { digest: fileId(thing) }) };
    return thing === '-' ? [] : plate({ index: n + 1, scan, ...fields });
  });
  shop.do(file(id, { plates, ...metadata }), {
    type: 'folder.import',
    workstation: on,
    fileId: fileId(id),
    name,
    plates: plates.map(({ index }) => ({ plateIndex: index })),
  });
}

const openJobs = () => shop.liveJobs().filter(({ completedAt }) => completedAt === null);
const queue = () => openJobs().map((job) => job.file + (job.held ? ' (held)' : ''));
/** Not counting the one in `CONNECTED_SETUP`. */
const partCount = () => [...shop.parts.values()].filter(({ mergedInto }) => mergedInto === null).length - 1;
const start = (on = 'Manual') =>
  shop.do({ type: 'job.start', id: 'J-0001', printer: on, spool: on === 'P1' ? 'S1' : 'S2', anyway: true });
const finish = () => shop.do({ type: 'job.finish', id: 'J-0001' });
const undo = () => shop.do({ type: 'activity.undo', id: String(shop.archive.activity.length) });
const useForOrderAndStock = () =>
  shop.do(
    order('O', [{ fileId: fileId('v1'), quantity: 2 }]),
    product({ minimumStock: 1, parts: [{ fileId: fileId('v1'), quantity: 1 }] }),
  );
const PETG = { filaments: [{ tool: 0, material: 'PETG', colourHex: null, weightMg: 9, lengthMm: null }] };

describe('an unchanged plate', () => {
  it.each([
    ['waits', () => shop],
    ['runs', () => start()],
    ['is done', () => start().do({ type: 'job.finish', id: 'J-0001' })],
  ])('makes no job and no part while its job %s', (_, proceed) => {
    save('v1', 'AB');
    proceed();
    const before = shop.liveJobs();
    save('v2', 'AB');
    save('v3', 'AB');
    expect([shop.liveJobs(), partCount()]).toEqual([before, 2]);
  });

  it('is queued under another name only once its job is over', () => {
    save('v1', 'A');
    save('v2', 'A', { name: 'copy' });
    expect([queue(), partCount()]).toEqual([['v1'], 1]);
    start();
    finish();
    save('v3', 'A', { name: 'again' });
    expect(queue()).toEqual(['v3']);
  });

  it('is queued twice if one file has it twice', () => {
    save('v1', 'AA');
    expect(queue()).toEqual(['v1 #1', 'v1 #2']);
  });

  it('keeps its approval, and prints the bytes that were approved', () => {
    shop.do({ type: 'settings.edit', approvalRequired: true });
    save('v1', 'A');
    shop.do({ type: 'job.approve', id: 'J-0001' });
    save('v2', 'A');
    expect(shop.job('J-0001')).toMatchObject({ approval: 'approved', fileId: fileId('v1') });
  });

  it('can still be printed after its first export has been deleted', () => {
    save('v1', 'A');
    save('v2', 'A');
    shop.do({ type: 'job.cancel', id: 'J-0001' }, { type: 'file.delete', id: fileId('v1') });
    shop.do({ type: 'job.create', fileId: fileId('v2') });
    expect(queue()).toEqual(['v2']);
  });
});

describe('an overwritten file', () => {
  it.each([
    ['a changed plate', ['AB', 'AC'], ['v1 #1', 'v2 #2']],
    ['a plate without a digest', ['?', '?'], ['v2']],
    ['a new plate', ['A', 'AB'], ['v1', 'v2 #2']],
    ['a removed plate', ['AB', 'A'], ['v1 #1', 'v1 #2']],
    ['a renumbered plate', ['AB', 'B'], ['v1 #1', 'v1 #2']],
    ['a plate in the place of a renumbered one', ['A', 'BA'], ['v1', 'v2 #1']],
    ['one plate at a time', ['A', '-B', 'C', '-B'], ['v3', 'v2']],
    ['a change after an unchanged export', ['A', 'A', 'B'], ['v3']],
    ['a change to a renumbered plate', ['AB', 'B', 'C'], ['v1 #1', 'v3']],
    ['the first version again', ['A', 'B', 'A'], ['v3']],
  ])('with %s', (_, exports, expected) => {
    exports.forEach((things, n) => save(`v${n + 1}`, things));
    expect([queue(), partCount()]).toEqual([expected, expected.length]);
  });

  it('replaces the copies that wait, also of orders and stock, with undo and redo', () => {
    save('v1', 'A');
    useForOrderAndStock().do({ type: 'job.edit', id: 'J-0001', copies: 3 });
    const before = openJobs();
    save('v2', 'B');
    expect([queue(), shop.job('J-0001').copies]).toEqual([['v2', 'v2', 'v2'], 3]);
    undo();
    expect(openJobs()).toEqual(before);
    undo();
    expect(queue()).toEqual(['v2', 'v2', 'v2']);
  });

  it('is new work if the last copy is printing', () => {
    save('v1', 'A');
    start();
    save('v2', 'B');
    expect([shop.print('P-0001').fileId, finish().job('J-0001').status, queue()]).toEqual([
      fileId('v1'),
      'Done',
      ['v2'],
    ]);
  });

  it('calls off an upload, and takes its place', () => {
    save('v1', 'A');
    start('P1');
    const starting = reportsOf(shop, 'P1').advance('starting');
    save('v2', 'B');
    expect([shop.try(starting).ok, queue()]).toEqual([false, ['v2']]);
  });

  it.each([[{ nozzleUm: 600 }], [{ plate: PETG }]])(
    "with %j corrects the folder's job, but not an order's",
    (change) => {
      save('v1', 'A');
      save('v2', 'B', change);
      expect(queue()).toEqual(['v2']);
      shop.do(order('O', [{ fileId: fileId('v2'), quantity: 1 }]));
      save('v3', 'C');
      expect(queue()).toEqual(['v2 (held)', 'v2', 'v3']);
    },
  );

  it.each(['A', 'B'])(
    'for another printer model holds the old job, since it may be a correction (%s)',
    (thing) => {
      save('v1', 'A');
      save('v2', thing, { printerModel: 'XL' });
      expect([queue(), partCount()]).toEqual([['v1 (held)', 'v2'], 2]);
    },
  );

  it('is not one under another name, or in the folder of another workstation', () => {
    save('v1', 'A');
    save('v2', 'B', { name: 'bracket_1h5m' });
    save('v3', 'C', { on: 'b' });
    expect(queue()).toEqual(['v1', 'v2', 'v3']);
  });

  it('counts once if two workstations report it, in either order', () => {
    const report = (id: string, thing: string, ...workstations: string[]) => {
      for (const on of workstations) save(id, thing, { on });
    };
    report('v1', 'A', 'a', 'b');
    report('v2', 'B', 'b');
    report('v3', 'C', 'b');
    report('v2', 'B', 'a');
    expect(queue()).toEqual(['v3']);
    report('v3', 'C', 'a');
    start();
    finish();
    report('v1', 'A', 'a', 'b');
    expect(queue()).toEqual(['v1']);
  });

  it('needs approval again, even for a replacement of a finished job', () => {
    shop.do({ type: 'settings.edit', approvalRequired: true });
    save('v1', 'AB');
    shop.do({ type: 'job.approve', id: 'J-0001' }, { type: 'job.approve', id: 'J-0002' });
    start();
    finish();
    save('v2', 'CD');
    shop.do({ type: 'job.reject', id: 'J-0001', reason: 'Warped' });
    expect(openJobs().map(({ approval }) => approval)).toEqual(['pending', 'pending', 'pending']);
  });

  it('also replaces the copies of orders and stock in a shop that has people', () => {
    save('v1', 'A');
    useForOrderAndStock().do(...PEOPLE, { type: 'settings.edit', approvalRequired: false });
    save('v2', 'B');
    expect(queue()).toEqual(['v2', 'v2', 'v2']);
  });

  it('leaves orders and products to an operator in a shop that requires approval', () => {
    save('v1', 'A');
    useForOrderAndStock().do({ type: 'settings.edit', approvalRequired: true });
    save('v2', 'B');
    expect(queue()).toEqual(['v1 (held)', 'v1', 'v1', 'v2']);
  });

  it.each(['failed', 'cancelled'] as const)(
    'is not printed twice if the faulty copy has %s since',
    (outcome) => {
      save('v1', 'A');
      start('P1').do(reportsOf(shop, 'P1').advance('starting'));
      save('v2', 'B');
      shop.do(reportsOf(shop, 'P1').end(outcome, { progress: 0.3 }));
      expect(queue()).toEqual(['v2 (held)', 'v2']);
    },
  );

  it("does not take in a plate that is another product's", () => {
    save('v1', 'A');
    shop.do(file('v2'), product({ parts: [{ fileId: fileId('v2'), quantity: 1 }] }));
    save('v2', 'B');
    expect(partCount()).toBe(2);
  });
});
