import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { shownTo } from '../access/ownership.ts';
import { Costs, totalOf } from '../costing/costs.ts';
import { Allocation } from '../jobs/allocation.ts';
import { objectsOf } from '../orders/plate-objects.ts';
import { returnedPlates } from '../parts/returned-plates.ts';
import { skippedObjectsOn } from '../prints/members.ts';
import { Draft } from '../state/draft.ts';
import { file, fileId, plate } from '../testing/files.ts';
import { ledgerViolations, readLedger } from '../testing/ledger-invariants.ts';
import { mixedFile, MixedShop, namesOf } from '../testing/mixed.ts';
import { order } from '../testing/orders.ts';
import { PEOPLE, SUBMITTER } from '../testing/people.ts';
import { printer, spool } from '../testing/shop-fixture.ts';
import { sumBy } from '../../lib/arrays.ts';
import type { Print } from '../model.ts';
import { destinationsOf } from './destinations.ts';

const ALL = ['Ann', 'Bob', 'Cy'];
let shop: MixedShop;

beforeEach(() => void (shop = new MixedShop().orderModels(ALL)));
afterEach(() => expect(ledgerViolations(shop)).toEqual([]));

const startAs = (id: string) => shop.start(shop.jobOf(id));
const end = (fields: object = {}) =>
  shop.do({ type: 'job.finish', id: shop.lastPrint().job ?? '', ...fields });
function reject(...ids: string[]) {
  const { job, id: print } = shop.lastPrint();
  const objects = ids.map((id) => shop.nameOf(id));
  return shop.do({ type: 'job.reject', id: job ?? '', print, objects, reason: 'Warped' });
}
const costOf = (id: string) => totalOf(new Costs(shop).costOfLots(shop.partOf(id)?.lots ?? [])) / 1_000;
const lossOf = (id: string) =>
  sumBy(readLedger(shop).entries, ({ chargedTo, millicents }) => (chargedTo?.order === id ? millicents : 0)) /
  1_000;
function problemsOf(name: string) {
  const returned = shop.files.get(fileId(name));
  return (returned ? returnedPlates(shop, returned) : []).flatMap(({ objects }) =>
    objects.map(({ problem }) => problem),
  );
}

describe('a plate that comes back', () => {
  test.each(ALL)('is one print for all its orders, whoever starts it: %s', (starter) => {
    expect(shop.returnPlate(ALL).states(ALL)).toEqual(['queued', 'queued', 'queued']);
    expect(startAs(starter).states(ALL)).toEqual(['printing', 'printing', 'printing']);
    expect(shop.lastPrint()).toMatchObject({ parts: 3, plannedMg: 30_000, estimateSeconds: 3_600 });
    end();
    expect(destinationsOf(shop, shop.lastPrint())?.orders.map(({ customer }) => customer)).toEqual(ALL);
    expect(shop.clear().states(ALL)).toEqual(['ready', 'ready', 'ready']);
    expect(ALL.map(costOf)).toEqual([20, 20, 20]);
    expect(ALL.map((id) => shop.job(shop.jobOf(id)).status)).toEqual(['Done', 'Done', 'Done']);
  });

  test("gives each order's number in its store, for sorting the parts", () => {
    shop.returnPlate(ALL).do({ type: 'order.edit', id: 'Bob', externalId: 'etsy:7' });
    startAs('Ann');
    end();
    const { orders = [] } = destinationsOf(shop, shop.lastPrint()) ?? {};
    expect(orders.map(({ externalId }) => externalId)).toEqual([null, 'etsy:7', null]);
  });

  test('claims its filament once', () => {
    shop.returnPlate(ALL);
    const [claimedMg = 0] = new Allocation(shop).byFilament().values();
    expect(claimedMg / 1_000).toBeCloseTo(30, 1);
  });

  test('gives jobs only to the objects that are still on it', () => {
    expect(shop.returnPlate(['Ann', 'Cy']).states(ALL)).toEqual(['queued', 'toSlice', 'queued']);
  });

  test('names unknown, doubled and outdated objects, and makes only what it printed ready', () => {
    shop.orderModels(['Di', 'Ed']);
    const old = shop.nameOf('Cy');
    shop.do({ type: 'part.slice', id: shop.partOf('Cy')?.id ?? '', settings: { down: 'top' } });
    const names = [...['Ann', 'Ann', 'Bob', 'Di'].map((id) => shop.nameOf(id)), old, 'Cube', 'PT9999BCDF1'];
    shop.do(
      mixedFile(
        'odd',
        names.map((name) => ({ name })),
      ),
    );
    expect(problemsOf('odd')).toEqual([null, 'doubled', null, null, 'outdated', 'unknown', 'unknown']);
    startAs('Ann');
    end();
    expect(objectsOf(shop, shop.lastPrint()).filter(({ use }) => use === 'discard')).toHaveLength(4);
    expect(shop.clear().states([...ALL, 'Di', 'Ed'])).toEqual([
      'ready',
      'ready',
      'toSlice',
      'ready',
      'toSlice',
    ]);
    expect(shop.stock(shop.partOf('Ann')?.id)).toBe(0);
  });

  test('is no job of its own', () => {
    const refusal = shop.returnPlate(ALL).refusal({ type: 'job.create', fileId: fileId('plate') });
    expect(refusal).toMatchObject({ code: 'mixedPlate' });
  });

  test('serves only the orders in the colour that most of it is wanted in', () => {
    const ids = [...ALL, 'Red'];
    shop.orderModels(['Red'], { colour: 'Red' }).returnPlate(ids);
    expect(
      shop.refusal({ type: 'job.start', id: shop.jobOf('Red'), printer: 'P1', spool: 'S1', anyway: true }),
    ).toMatchObject({ code: 'doesNotFit' });
    startAs('Ann');
    expect(end().clear().states(ids)).toEqual(['ready', 'ready', 'ready', 'toSlice']);
  });

  test('shares the copies of one model among its orders', () => {
    shop.do(order('Ann2', [{ part: shop.partOf('Ann')?.id, quantity: 2, material: 'PLA', colour: 'Black' }]));
    shop.do(
      mixedFile(
        'plate',
        [...namesOf(shop.partOf('Ann'), 3), shop.nameOf('Bob')].map((name) => ({ name })),
      ),
    );
    startAs('Bob');
    expect(end().clear().states(['Ann', 'Ann2', 'Bob'])).toEqual(['ready', 'ready', 'ready']);
  });

  test('without names makes the models that a person ticks', () => {
    const parts = ['Ann', 'Bob'].map((id) => ({ part: shop.partOf(id)?.id ?? '', quantity: 1 }));
    const count = shop.parts.size;
    shop.do(file('bare', { plates: [plate({ objectCount: null })] }), {
      type: 'file.mix',
      id: fileId('bare'),
      parts,
    });
    expect(shop.parts.size).toBe(count);
    startAs('Bob');
    expect(end().clear().states(ALL)).toEqual(['ready', 'ready', 'toSlice']);
  });

  test('without names holds at most 64 objects in all', () => {
    const mix = (quantity: number) => {
      const parts = ['Ann', 'Bob'].map((id) => ({ part: shop.partOf(id)?.id ?? '', quantity }));
      return shop.do({ type: 'file.mix', id: fileId('bare'), parts });
    };
    shop.do(file('bare', { plates: [plate({ objectCount: null })] }));
    expect(() => mix(33)).toThrow('at most 64 objects');
    expect(mix(32).partOf('Ann')?.plates[0]?.member?.objects).toHaveLength(32);
  });

  test('in a watched folder makes no further job, and is shown if it has strays', () => {
    shop.do({ type: 'folder.watch', workstation: 'node-1', path: '/plates', includeExisting: true });
    for (const [name, strays] of Object.entries({ clean: [], odd: [{ name: 'Cube' }] })) {
      shop.do(mixedFile(name, [...ALL.map((id) => ({ name: shop.nameOf(id) })), ...strays]));
      shop.do({
        type: 'folder.import',
        workstation: 'node-1',
        fileId: fileId(name),
        name,
        plates: [{ plateIndex: 1 }],
      });
      expect(shop.files.get(fileId(name))?.unqueuedPlates).toHaveLength(strays.length);
    }
    expect(shop.openJobs().map(({ order: id }) => id)).toEqual(ALL);
  });

  test('from a watched folder needs approval where submitters do', () => {
    shop.do({ type: 'settings.edit', approvalRequired: true });
    shop.do({
      ...mixedFile(
        'plate',
        ALL.map((id) => ({ name: shop.nameOf(id) })),
      ),
      isFromFolder: true,
    });
    expect(shop.openJobs().map(({ approval }) => approval)).toEqual(['pending', 'pending', 'pending']);
  });

  test('is hidden from a submitter who has a part on it', () => {
    shop.returnPlate(ALL);
    const draft = new Draft(shop);
    const part = shop.partOf('Ann');
    if (part) draft.put('parts', { ...part, submittedBy: 'ann' });
    expect(shownTo(draft, 'ann', 'files', shop.files.get(fileId('Ann.stl')))).toBeDefined();
    expect(shownTo(draft, 'ann', 'files', shop.files.get(fileId('plate')))).toBeUndefined();
  });

  test("leaves its name, which may be other people's, out of a submitter's finished job", () => {
    shop
      .do(...PEOPLE, { type: 'settings.edit', approvalRequired: false })
      .as(SUBMITTER)
      .orderModels(['Sam'])
      .as();
    shop.returnPlate([...ALL, 'Sam'], 'Ann, Bob, Cy and Sam');
    startAs('Sam');
    end().clear();
    const job = shownTo(new Draft(shop), SUBMITTER.id, 'jobs', shop.job(shop.jobOf('Sam')));
    expect(job).toMatchObject({ status: 'Done', figures: { file: 'Sam' } });
    expect(JSON.stringify(job)).not.toContain('Bob');
  });
});

describe('a waiting plate', () => {
  beforeEach(() => void shop.returnPlate(ALL));

  test('stays while over half of it is wanted', () => {
    expect(shop.do({ type: 'order.cancel', id: 'Ann' }).states(ALL)).toEqual([
      'cancelled',
      'queued',
      'queued',
    ]);
    expect(shop.do({ type: 'order.cancel', id: 'Bob' }).states(ALL)).toEqual([
      'cancelled',
      'cancelled',
      'toSlice',
    ]);
  });

  test.each(['Ann', 'Bob'])("comes back when the cancellation of %s's order is undone", (id) => {
    const cancel = (order: string) => shop.do({ type: 'order.cancel', id: order }).lastActivity();
    const cancellations = new Map(['Ann', 'Bob'].map((order) => [order, cancel(order)]));
    const ids = [id, 'Cy'];
    expect(shop.undo(cancellations.get(id)).states(ids)).toEqual(['queued', 'queued']);
    expect(shop.undo().states(ids)).toEqual(['cancelled', 'toSlice']);
    shop.undo();
    startAs('Cy');
    expect(end().clear().states(ids)).toEqual(['ready', 'ready']);
  });

  test('stays withdrawn if an undo leaves too little of it wanted', () => {
    for (const id of ALL) shop.do({ type: 'order.cancel', id });
    const jobs = shop.jobs.size;
    expect(shop.undo().states(ALL)).toEqual(['cancelled', 'cancelled', 'toSlice']);
    expect(shop.jobs.size).toBe(jobs);
  });

  test('stays withdrawn after an undo if one of its models has been sliced again', () => {
    shop.do({ type: 'order.cancel', id: 'Ann' }, { type: 'order.cancel', id: 'Bob' });
    const cancellation = shop.lastActivity();
    shop.returnPlate(['Cy'], 'alone').undo(cancellation);
    expect(shop.states(ALL)).toEqual(['cancelled', 'toSlice', 'queued']);
  });

  test('does not start while a member is held', () => {
    const held = shop.jobOf('Bob');
    const start = {
      type: 'job.start',
      id: shop.jobOf('Ann'),
      printer: 'P1',
      spool: 'S1',
      anyway: true,
    } as const;
    expect(shop.do({ type: 'job.hold', id: held, held: true }).refusal(start)).toMatchObject({
      params: { reasons: [{ code: 'mixedPlate', job: held }] },
    });
    expect(shop.do({ type: 'job.hold', id: held, held: false }).refusal(start)).toBe('accepted');
  });
});

describe('a started plate', () => {
  beforeEach(() => {
    const lengths = [1_000, 2_000, 3_000];
    shop.do(
      mixedFile(
        'plate',
        ALL.map((id, n) => ({ name: shop.nameOf(id), lengthMm: lengths[n] })),
        300,
      ),
    );
    startAs('Ann');
  });

  test('shares its cost by filament', () => {
    end().clear();
    expect(ALL.map((id) => Math.round(costOf(id)))).toEqual([100, 200, 300]);
  });

  test('shares a failure likewise, and is printed again for all', () => {
    shop.do({ type: 'job.fail', id: shop.jobOf('Ann'), usedMg: 30_000 }).clear();
    expect(ALL.map(lossOf)).toEqual([10, 20, 30]);
    startAs('Cy');
    expect(end().clear().states(ALL)).toEqual(['ready', 'ready', 'ready']);
  });

  test.each(['Ann', 'Bob'])('is not printed again for one bad part: %s', (bad) => {
    end();
    reject(bad).do(printer('P2'), spool('S2'));
    expect(
      shop.refusal({ type: 'job.start', id: shop.jobOf(bad), printer: 'P2', spool: 'S2', anyway: true }),
    ).toMatchObject({ code: 'doesNotFit' });
    expect(shop.clear().states(ALL)).toEqual(ALL.map((id) => (id === bad ? 'toSlice' : 'ready')));
    expect(shop.lastPrint().outcome).toBe('done');
    expect(Math.round(lossOf(bad))).toBe(bad === 'Ann' ? 100 : 200);
  });

  test('fails only if all its parts are bad', () => {
    end();
    expect(reject('Ann', 'Bob').lastPrint().outcome).toBe('done');
    expect(reject('Cy').lastPrint().outcome).toBe('failed');
  });

  test('takes no number of bad parts, which would not say whose they are', () => {
    const refusal = shop.refusal({ type: 'job.finish', id: shop.jobOf('Ann'), badParts: 1 });
    expect(refusal).toMatchObject({ code: 'whichParts' });
  });

  test('goes on if the order that started it is cancelled', () => {
    shop.do({ type: 'order.cancel', id: 'Ann', stopPrints: true });
    expect(shop.lastPrint().outcome).toBe('running');
    end();
    expect(reject('Bob').clear().states(ALL)).toEqual(['cancelled', 'toSlice', 'ready']);
  });

  test.each([[['Ann', 'Bob', 'Cy']], [['Bob', 'Ann', 'Cy']], [['Cy', 'Bob', 'Ann']]])(
    'stops when the last of its orders is cancelled: %j',
    (ids) => {
      const outcomes = ids.map(
        (id) => shop.do({ type: 'order.cancel', id, stopPrints: true }).lastPrint().outcome,
      );
      expect(outcomes).toEqual(['running', 'running', 'cancelled']);
      expect(shop.openJobs()).toEqual([]);
    },
  );

  test.each(['Bob', 'Cy'])("asks which objects of %s's job are bad", (id) => {
    end();
    const command = { type: 'job.reject', id: shop.jobOf(id), parts: 1, reason: 'Warped' } as const;
    const refusal = { code: 'whichParts', params: { print: shop.lastPrint().id } };
    expect(shop.refusal(command)).toMatchObject(refusal);
    expect(shop.clear().refusal(command)).toMatchObject(refusal);
  });

  test('goes on if the job that started it is cancelled', () => {
    shop.do({ type: 'job.cancel', id: shop.jobOf('Ann') });
    expect(end().clear().states(['Bob', 'Cy'])).toEqual(['ready', 'ready']);
  });

  test('follows an undo of its clearing, of a rejection, and a correction', () => {
    end().clear();
    expect(shop.undo().states(ALL)).toEqual(['printing', 'printing', 'printing']);
    shop.clear();
    expect(reject('Bob').states(ALL)).toEqual(['ready', 'toSlice', 'ready']);
    expect(shop.undo().states(ALL)).toEqual(['ready', 'ready', 'ready']);
    shop.do({ type: 'print.correct', id: shop.lastPrint().id, outcome: 'failed' });
    expect(shop.states(ALL)).toEqual(['toSlice', 'toSlice', 'toSlice']);
  });

  test('knows a skipped object by its name or its number, and otherwise trusts none', () => {
    const skipping = (...skipped: string[]) =>
      skippedObjectsOn(new Draft(shop), {
        ...shop.lastPrint(),
        reading: { track: { skipped } },
      } as unknown as Print);
    expect(skipping(`${shop.nameOf('Cy').toLowerCase()}_id_2_copy_0`)).toEqual([shop.nameOf('Cy')]);
    expect(skipping('1')).toEqual([shop.nameOf('Bob')]);
    expect(skipping('77')).toHaveLength(3);
  });
});
