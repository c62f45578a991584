import { beforeEach, describe, expect, test } from 'vitest';
import { MINUTE_MS } from '../../lib/time.ts';
import { waitingParts } from '../jobs/schema.ts';
import { fileId, model } from '../testing/files.ts';
import { ledgerViolations } from '../testing/ledger-invariants.ts';
import { mixedFile, MixedShop, namesOf } from '../testing/mixed.ts';
import { order } from '../testing/orders.ts';
import { printer, spool } from '../testing/shop-fixture.ts';
import { ofTask } from '../testing/slicing.ts';
import { plateToDownload } from './downloads.ts';
import { fillPlate, type Limits, mixableOf } from './mixing.ts';
import { arrangeModels } from './packing.ts';
import { tasksOf } from './tasks.ts';

const ALL = ['Ann', 'Bob', 'Cy'];
const PROFILE = fileId('MK4S-PLA');
let shop: MixedShop;

const mixable = (id: string) => {
  const job = shop.job(shop.jobOf(id));
  return mixableOf(shop, job, waitingParts(job), PROFILE);
};

describe('filling a plate', () => {
  const OPEN: Limits = {
    bed: { width: 250, depth: 210 },
    startAt: 0,
    endBy: Infinity,
    readyAt: (at) => at,
    mg: Infinity,
  };
  const TWELVE = Array.from({ length: 12 }, (_, n) => `T${n}`);
  function fill(ids: readonly string[], limits: Partial<Limits> = {}) {
    shop.sliceAll(12);
    const [lead, ...queue] = ids
      .flatMap((id) => mixable(id) ?? [])
      .map((tag) => ({ ...tag, ms: 7 * MINUTE_MS }));
    return lead ? fillPlate(lead, queue, { ...OPEN, ...limits }).map(({ job }) => job.order) : [];
  }
  beforeEach(() => void (shop = new MixedShop().addProfile('automatic')));

  test('stops at closing time, with the bed, and with the spool', () => {
    shop.orderModels(TWELVE);
    expect(fill(TWELVE)).toEqual(TWELVE);
    expect(fill(TWELVE, { endBy: 60 * MINUTE_MS })).toHaveLength(8);
    expect(fill(TWELVE, { bed: { width: 110, depth: 70 } })).toHaveLength(4);
    expect(fill(TWELVE, { mg: 55_000 })).toHaveLength(5);
  });

  test('stops before a member becomes late, unless it is late in any case', () => {
    const startAt = shop.now;
    shop.orderModels(['Late'], {}, { dueAt: startAt + MINUTE_MS });
    shop.orderModels(['Due'], {}, { dueAt: startAt + 30 * MINUTE_MS }).orderModels(TWELVE);
    expect(fill(['Late', 'Due', ...TWELVE], { startAt })).toHaveLength(4);
  });

  test('leaves out other colours, priorities and settings, and held work', () => {
    shop
      .orderModels(['Ann', 'Held', 'Solid', 'Bob'])
      .orderModels(['Red'], { colour: 'Red' })
      .orderModels(['Rush'], {}, { priority: 1 });
    shop
      .do({ type: 'part.slice', id: shop.partOf('Solid')?.id ?? '', settings: { infillPercent: 100 } })
      .sliceAll();
    shop.do({ type: 'job.hold', id: shop.jobOf('Held'), held: true });
    expect(fill(['Ann', 'Held', 'Solid', 'Red', 'Rush', 'Bob'])).toEqual(['Ann', 'Bob']);
  });

  test('takes only what is left beyond full plates', () => {
    shop.orderModels(['Clips'], { quantity: 30 }).sliceAll(12);
    expect(mixable('Clips')?.quantity).toBe(6);
  });
});

describe('an automatic plate', () => {
  function request(ids: readonly string[]) {
    const members = ids.map((id) => ({ job: shop.jobOf(id), quantity: 1 }));
    const [task] = tasksOf(shop.do({ type: 'mix.request', profile: PROFILE, members }));
    if (task === undefined) throw new Error('nothing is to be sliced');
    const claim = { ...ofTask(task), isMix: true } as const;
    shop.do({ type: 'slice.claim', ...claim, percent: 0, replaces: null });
    return claim;
  }
  function mix(ids: readonly string[], name = 'mixed') {
    const file = mixedFile(
      name,
      ids.map((id) => ({ name: shop.nameOf(id) })),
    );
    shop.do({ type: 'mix.finish', ...request(ids), file });
  }
  const partsOnNextPrint = (id: string) => shop.start(shop.jobOf(id)).lastPrint().parts;

  beforeEach(() => {
    shop = new MixedShop().addProfile('automatic').orderModels(ALL);
    shop.sliceAll();
  });

  test('is printed instead of the single plates, and a bad part alone', () => {
    mix(ALL);
    expect(tasksOf(shop)).toEqual([]);
    expect(partsOnNextPrint('Bob')).toBe(3);
    const id = shop.jobOf('Bob');
    shop.do({ type: 'job.finish', id });
    shop.do({
      type: 'job.reject',
      id,
      print: shop.lastPrint().id,
      objects: [shop.nameOf('Cy')],
      reason: 'Warped',
    });
    expect(shop.clear().states(ALL)).toEqual(['ready', 'ready', 'queued']);
    expect(partsOnNextPrint('Cy')).toBe(1);
    expect(shop.finish(shop.jobOf('Cy')).states(ALL)).toEqual(['ready', 'ready', 'ready']);
    expect(ledgerViolations(shop)).toEqual([]);
  });

  test.each([
    ['a cancellation', () => shop.do({ type: 'order.cancel', id: 'Cy' })],
    ['a hold', () => shop.do({ type: 'job.hold', id: shop.jobOf('Cy'), held: true })],
    ['another priority', () => shop.do({ type: 'order.edit', id: 'Cy', priority: 1 })],
    [
      'other settings',
      () =>
        shop
          .do({ type: 'part.slice', id: shop.partOf('Cy')?.id ?? '', settings: { down: 'top' } })
          .sliceAll(),
    ],
  ])('is withdrawn by %s, and the others mix again', (_, change) => {
    mix(ALL);
    change();
    mix(['Ann', 'Bob'], 'again');
    expect(shop.files.has(fileId('mixed'))).toBe(false);
    expect(partsOnNextPrint('Ann')).toBe(2);
  });

  test('is withdrawn if a member starts on another printer model', () => {
    shop
      .do(printer('P2', { model: 'MINI' }), spool('S2'))
      .addProfile('automatic', 'MINI')
      .sliceAll();
    mix(ALL);
    shop.do({ type: 'job.start', id: shop.jobOf('Cy'), printer: 'P2', spool: 'S2', anyway: true });
    expect(partsOnNextPrint('Ann')).toBe(1);
  });

  test('that cannot be sliced leaves its members their own plates', () => {
    shop.do({ type: 'slice.fail', ...request(ALL), problem: { code: 'offBed', detail: '' } });
    expect(tasksOf(shop)).toEqual([]);
    expect(partsOnNextPrint('Ann')).toBe(1);
  });
});

describe('a download', () => {
  const namesOn = (id: string) =>
    plateToDownload(shop, shop.partOf(id)?.id ?? '').flatMap(({ copies }) => copies.map(({ name }) => name));

  test('has the waiting models of one colour, under names without any text', () => {
    shop = new MixedShop()
      .orderModels(['Ann'])
      .orderModels(['Bob'], { quantity: 2 })
      .orderModels(['Red'], { colour: 'Red' });
    expect(namesOn('Ann')).toEqual([shop.nameOf('Ann'), ...namesOf(shop.partOf('Bob'), 2)]);
    expect(namesOn('Red')).toEqual([expect.stringMatching(/^PT\d{4}[A-Z]{4}1$/)]);
  });

  test('is empty for a model that no bed holds', () => {
    shop = new MixedShop().do(
      model('big.stl', [900, 20, 5]),
      order('Big', [{ fileId: fileId('big.stl'), quantity: 1 }]),
    );
    expect(namesOn('Big')).toEqual([]);
  });
});

test('boxes of any sizes lie apart and within the room', () => {
  const sizes = Array.from({ length: 30 }, (_, n) => ({
    width: 8 + ((n * 37) % 70),
    depth: 8 + ((n * 53) % 45),
  }));
  const placed = arrangeModels(
    sizes.map((size) => ({ size, names: ['a'] })),
    { width: 230, depth: 190 },
    [115, 95],
  );
  const boxes = sizes.flatMap(({ width, depth }, n) =>
    (placed[n] ?? []).map(({ x, y, isTurned }) =>
      isTurned
        ? { left: x - depth, right: x, front: y, back: y + width }
        : { left: x, right: x + width, front: y, back: y + depth },
    ),
  );
  expect(boxes.length).toBeGreaterThan(12);
  for (const [n, a] of boxes.entries()) {
    expect(Math.min(a.left, a.front, 230 - a.right, 190 - a.back)).toBeGreaterThanOrEqual(0);
    for (const b of boxes.slice(0, n))
      expect(
        Math.max(a.left - b.right, b.left - a.right, a.front - b.back, b.front - a.back),
      ).toBeGreaterThanOrEqual(6);
  }
});
