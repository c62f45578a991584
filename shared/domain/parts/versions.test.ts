import { describe, expect, it } from 'vitest';
import { waitingParts } from '../jobs/schema.ts';
import { demandsOf, slicingState, tasksOf } from '../slicing/tasks.ts';
import { connect } from '../testing/connected.ts';
import { fileId, model } from '../testing/files.ts';
import { LID, order, OrderShop, product } from '../testing/orders.ts';
import { plateFile } from '../testing/parts.ts';
import { OPERATOR, PEOPLE, SUBMITTER } from '../testing/people.ts';
import { CLIP, CLIP_PART, ModelShop } from '../testing/slicing.ts';
import { platesOf } from './plates.ts';
import { scaleOf } from './schema.ts';

const OLD = 'PT-0001';
const NEW = 'PT-0003';
const FIXED = fileId('fixed');

const lidShop = () => new OrderShop().do(plateFile('fixed', { quantity: 4 }), product());
const revise = (oldPartsGood: boolean, file = FIXED) => ({
  type: 'part.revise' as const,
  id: OLD,
  plates: [{ fileId: file }],
  oldPartsGood,
});
const lids = (id: string, quantity: number) => order(id, [{ sku: 'LID', quantity }]);
const count = (stock: number) => ({ type: 'part.count', id: OLD, stock }) as const;
const waiting = (shop: OrderShop) =>
  shop.openJobs().flatMap((job) => (waitingParts(job) > 0 ? [[job.part, waitingParts(job)]] : []));
const printable = (shop: OrderShop, id: string) =>
  platesOf(shop, shop.parts.get(id)).map((plate) => plate.fileId);

describe.each([true, false])('a new version (old parts good: %s)', (isGood) => {
  it('takes the name, the product, the order and its waiting job, and stops every old plate', () => {
    const shop = lidShop().do(
      plateFile('xl', { model: 'XL' }),
      { type: 'part.setPlate', id: OLD, fileId: fileId('xl') },
      lids('O', 6),
    );
    const [job] = shop.openJobs();
    shop.do(revise(isGood));
    expect([printable(shop, OLD), printable(shop, NEW)]).toEqual([[], [FIXED]]);
    expect(shop.parts.get(NEW)?.name).toBe('lid');
    expect(shop.products.get('PD')?.parts).toMatchObject([{ part: NEW }]);
    expect(shop.openJobs()).toMatchObject([{ id: job?.id, part: NEW, parts: 6 }]);
    expect(shop.printPlates(job?.id ?? '', 2).order('O').state).toBe('ready');
    expect([...shop.prints.values()].map((print) => print.fileId)).toEqual([FIXED, FIXED]);
  });

  it('gets the requests that name the old part or its file, and the jobs without an order', () => {
    const shop = lidShop().do({ type: 'job.create', id: 'before', fileId: LID }, revise(isGood));
    shop.do({ type: 'job.create', id: 'after', fileId: LID }, order('O', [{ part: OLD, quantity: 1 }]));
    expect(shop.openJobs().map(({ part }) => part)).toEqual([NEW, NEW, NEW]);
  });

  it('is undone and redone', () => {
    const shop = lidShop().do(count(2), order('O', [{ part: OLD, quantity: 6 }]), {
      type: 'job.create',
      fileId: LID,
    });
    const before = waiting(shop);
    const after = waiting(shop.do(revise(isGood)));
    expect(waiting(shop.undo())).toEqual(before);
    expect(shop.products.get('PD')?.parts).toMatchObject([{ part: OLD }]);
    expect(waiting(shop.undo())).toEqual(after);
  });

  it('can be replaced by the old version again', () => {
    const shop = lidShop().do(lids('O', 6), revise(isGood), revise(false, LID));
    expect([printable(shop, OLD), printable(shop, NEW), waiting(shop)]).toEqual([[LID], [], [[OLD, 6]]]);
  });

  it('keeps the minimum stock in the new version', () => {
    const shop = lidShop().do(count(1), { type: 'product.edit', id: 'PD', minimumStock: 4 }, revise(isGood));
    expect(waiting(shop)).toEqual([[NEW, isGood ? 3 : 4]]);
  });

  it('is not mistaken for the old one if that file is deleted and added again', () => {
    const shop = lidShop().do(
      lids('O', 6),
      revise(isGood),
      { type: 'file.delete', id: LID },
      plateFile('lid'),
    );
    expect(waiting(shop.do(lids('B', 1)))).toEqual([
      [NEW, 6],
      [NEW, 1],
    ]);
  });
});

describe('if the old parts are good', () => {
  it('the stock and a running plate count for the new version', () => {
    const shop = lidShop().do(count(2), lids('O', 5));
    const id = shop.openJobs()[0]?.id ?? '';
    shop.start(id).do(revise(true)).finish(id);
    expect([shop.order('O').state, shop.stock(OLD), shop.stock(NEW)]).toEqual(['ready', 0, 1]);
  });
});

describe('if the old parts are no good', () => {
  it('they are scrapped, also those set aside for a ready order', () => {
    const shop = lidShop().do(count(8), lids('O', 4), revise(false), lids('B', 4));
    expect([shop.order('O').state, shop.order('B').state, shop.stock(OLD)]).toEqual(['open', 'open', 0]);
    expect(waiting(shop)).toEqual([
      [NEW, 4],
      [NEW, 4],
    ]);
  });

  it('a running plate is discarded, and the order keeps its place in the queue', () => {
    const shop = lidShop().do(lids('O', 6));
    const { id = '', rank } = shop.openJobs()[0] ?? {};
    shop.start(id).do(revise(false));
    expect(waiting(shop)).toEqual([[NEW, 6]]);
    expect(shop.finish(id).openJobs()).toMatchObject([{ part: NEW, parts: 6, rank }]);
    expect([shop.stock(OLD), shop.stock(NEW)]).toEqual([0, 0]);
  });

  it('a delivered order keeps them, and is owed the new version for those that come back', () => {
    const shop = lidShop().do(lids('O', 4));
    shop.printPlates(shop.openJobs()[0]?.id ?? '').do({ type: 'order.deliver', id: 'O' }, revise(false));
    expect(shop.order('O')).toMatchObject({ state: 'delivered', items: [{ part: OLD }] });
    expect(waiting(shop.do({ type: 'order.reject', id: 'O', parts: 1, reason: 'Loose' }))).toEqual([
      [NEW, 1],
    ]);
  });

  it('an order that is brought back does not take them', () => {
    const shop = lidShop().do(count(4), lids('O', 4), { type: 'order.cancel', id: 'O' });
    const cancelled = shop.lastActivity();
    expect(waiting(shop.do(revise(false)).undo(cancelled))).toEqual([[NEW, 4]]);
  });

  it('it cannot be undone once the new version is printing', () => {
    const shop = lidShop().do(lids('O', 4), revise(false));
    const id = shop.lastActivity();
    shop.start(shop.openJobs()[0]?.id ?? '');
    expect(shop.refusal({ type: 'activity.undo', id })).toMatchObject({ code: 'changedSince' });
  });
});

describe('a plate that replaces another', () => {
  const replace = { type: 'part.setPlate', id: OLD, fileId: FIXED, replaces: { fileId: LID } } as const;
  const doubts = (shop: OrderShop) =>
    [...shop.parts.values()].flatMap(({ plates }) => plates.filter((plate) => plate.mayBeNewVersion));

  it('is in doubt only while old parts exist and nobody has said that the shape is the same', () => {
    expect(doubts(lidShop().do(replace))).toEqual([]);
    expect(doubts(lidShop().do(count(4), { ...replace, sameShape: true }))).toEqual([]);
    const shop = lidShop().do(count(4), replace);
    expect(doubts(shop)).toMatchObject([{ fileId: FIXED }]);
    expect(doubts(shop.do({ type: 'part.setPlate', id: OLD, fileId: FIXED, sameShape: true }))).toEqual([]);
  });

  it('can become a new version afterwards', () => {
    const shop = lidShop().do(count(4), replace, lids('O', 4), revise(false));
    expect([doubts(shop), shop.stock(OLD), waiting(shop)]).toEqual([[], 0, [['PT-0004', 4]]]);
    expect(printable(shop, 'PT-0004')).toEqual([FIXED]);
    expect([waiting(shop.undo()), doubts(shop).length]).toEqual([[[OLD, 4]], 1]);
  });

  it('keeps the old parts from orders until a person has answered', () => {
    const shop = lidShop().do(count(4), replace, lids('O', 4));
    expect([shop.order('O').good, shop.stock(OLD), waiting(shop)]).toEqual([0, 4, [[OLD, 4]]]);
    shop.do({ type: 'part.setPlate', id: OLD, fileId: FIXED, sameShape: true });
    expect([shop.order('O').state, shop.stock(OLD), waiting(shop)]).toEqual(['ready', 0, []]);
  });

  it('is shared between orders meanwhile', () => {
    const shop = lidShop().do(count(4), replace, lids('A', 1), lids('B', 2), lids('C', 3));
    shop.printPlates(shop.openJobs()[0]?.id ?? '');
    expect([shop.order('B').state, shop.stock(OLD), waiting(shop)]).toEqual(['ready', 4, [[OLD, 2]]]);
  });

  it('leaves the spares of an old plate that is running to no other order', () => {
    const shop = lidShop().do(lids('A', 1), lids('B', 2));
    const { id = '' } = shop.openJobs()[0] ?? {};
    expect(waiting(shop.start(id).do(replace))).toEqual([[OLD, 2]]);
    expect(shop.finish(id).order('B').good).toBe(0);
  });
});

describe('a corrected model', () => {
  const CORRECTED = fileId('clip2.stl');
  const correct = { type: 'part.revise', id: CLIP_PART, model: CORRECTED, oldPartsGood: false } as const;
  const clipShop = () =>
    new ModelShop()
      .addProfile('automatic')
      .do(model('clip2.stl'), order('O', [{ fileId: CLIP, quantity: 5 }]));

  it('is sliced as the old one was, for the waiting order', () => {
    const shop = clipShop().do({ type: 'part.slice', id: CLIP_PART, settings: { supports: true } });
    shop.sliceAll();
    expect(shop.do(correct).openJobs()).toEqual([]);
    expect(tasksOf(shop)).toMatchObject([
      { part: { name: 'clip', model: { fileId: CORRECTED, settings: { supports: true } } } },
    ]);
    shop.sliceAll();
    expect(waiting(shop)).toEqual([['PT-0005', 5]]);
  });

  it('replaces the other scales too, each at its own', () => {
    const shop = clipShop().do(
      { type: 'part.slice', id: CLIP_PART, settings: { scalePercent: 200 } },
      order('B', [{ part: 'PT-0006', quantity: 1 }]),
    );
    const asked = () => tasksOf(shop).map(({ part }) => [part.name, part.model.fileId, scaleOf(part)]);
    const before = asked();
    shop.do(correct);
    expect(asked()).toEqual([
      ['clip', CORRECTED, 100],
      ['clip 200%', CORRECTED, 200],
    ]);
    shop.undo();
    expect(asked()).toEqual(before);
  });

  it.each([true, false])("keeps the hold, the printer and the place of the order's job (%s)", (isGood) => {
    const shop = clipShop();
    shop.sliceAll();
    const { id = '', rank } = shop.openJobs()[0] ?? {};
    const [printer = ''] = shop.printers.keys();
    shop.do({ type: 'job.edit', id, printer }, { type: 'job.hold', id, held: true });
    shop.do({ ...correct, oldPartsGood: isGood }).sliceAll();
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0005', held: true, printer, rank }]);
  });

  it('keeps them for a job that has started', () => {
    const shop = clipShop();
    shop.sliceAll(2);
    const { id = '' } = shop.openJobs()[0] ?? {};
    shop.start(id).do({ type: 'job.hold', id, held: true }, correct).finish(id).sliceAll();
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0005', held: true }]);
  });

  describe.each([true, false])('after a version with only plates (old parts good: %s)', (oldPartsGood) => {
    function revised() {
      const shop = clipShop().do(
        { type: 'part.slice', id: CLIP_PART, settings: { scalePercent: 200 } },
        order('B', [{ part: 'PT-0006', quantity: 1 }]),
      );
      shop.sliceAll();
      const plates = [{ fileId: FIXED }];
      return shop.do(plateFile('fixed'), { type: 'part.revise', id: CLIP_PART, plates, oldPartsGood });
    }
    const asked = (shop: ModelShop) => tasksOf(shop).map(({ part }) => [part.name, part.model.fileId]);
    const ordersOf = (shop: ModelShop) => shop.openJobs().map((job) => job.order);

    it('is awaited by the other scales, which print and slice nothing', () => {
      const shop = revised().do(order('C', [{ part: 'PT-0006', quantity: 1 }]));
      expect([ordersOf(shop), asked(shop)]).toEqual([['O'], []]);
      const [demand] = demandsOf(shop);
      expect(demand && slicingState(shop, demand, () => true)).toMatchObject({
        problem: { code: 'oldModel' },
      });
    });

    it('lets them print again if that is undone', () => {
      expect(ordersOf(revised().undo())).toEqual(['O', 'B']);
    });

    it.each([CORRECTED, CLIP])('gives each scale the model %s', (file) => {
      const shop = revised().do({ ...correct, model: file });
      shop.sliceAll();
      const parts = shop.openJobs().flatMap(({ part }) => shop.parts.get(part) ?? []);
      expect(parts.map((part) => [part.name, part.model?.fileId, scaleOf(part)]).sort()).toEqual([
        ['clip 200%', file, 200],
        ['clip', file, 100],
      ]);
    });
  });

  it('must be another one', () => {
    expect(clipShop().refusal({ ...correct, model: CLIP })).toMatchObject({ code: 'sameVersion' });
  });
});

describe("a submitter's part", () => {
  const MINE = 'PT-0003';
  function submitted() {
    const shop = new OrderShop().do(...PEOPLE, { type: 'settings.edit', approvalRequired: true });
    shop
      .as(SUBMITTER)
      .do(
        plateFile('mine'),
        plateFile('fixed'),
        order('O', [{ part: MINE, quantity: 1 }], { id: undefined }),
      );
    return shop.as(OPERATOR).do({ type: 'job.approve', id: shop.openJobs()[0]?.id ?? '' });
  }

  it.each([true, false])('needs approval again in its new version', (isGood) => {
    const shop = submitted()
      .as(SUBMITTER)
      .do({ ...revise(isGood), id: MINE });
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0004', approval: 'pending' }]);
  });

  it("is no version of someone else's, and nobody else's is theirs to revise", () => {
    expect(submitted().refusal(revise(true))).toMatchObject({ code: 'otherPart' });
    expect(submitted().as(SUBMITTER).refusal(revise(true))).toMatchObject({ code: 'notYours' });
  });

  it('stays theirs if the shop corrects it', () => {
    const shop = submitted().do(plateFile('better'), { ...revise(false, fileId('better')), id: MINE });
    const owners = shop.openJobs().map(({ part }) => shop.parts.get(part)?.submittedBy);
    expect(owners).toEqual([shop.parts.get(MINE)?.submittedBy]);
  });
});

it('returns orders and products to the second version when the third is undone, though the first was no good', () => {
  const shop = lidShop().do(plateFile('third'), lids('O', 1), revise(false)).printPlates('J-0001');
  shop.do(revise(true, fileId('third'))).undo();
  expect(shop.order('O')).toMatchObject({ state: 'ready', items: [{ part: NEW }] });
  expect(shop.products.get('PD')?.parts[0]?.part).toBe(NEW);
});

describe('printing a finished job of a condemned version again', () => {
  it.each([
    ['an order', lids('O', 4)],
    ['stock', { type: 'product.edit', id: 'PD', minimumStock: 4 } as const],
  ])('queues the new version, if it printed for %s', (_, command) => {
    const shop = lidShop().do(command).printPlates('J-0001').do(revise(false));
    shop.do({ type: 'job.repeat', job: 'J-0001', id: 'again' });
    expect(shop.job('again')).toMatchObject({ part: NEW, fileId: FIXED, order: null, stockKey: null });
    shop.archiveJobs().do({ type: 'job.repeat', job: 'J-0001', id: 'later' });
    expect(shop.job('later')).toMatchObject({ part: NEW, fileId: FIXED });
  });

  it('starts nothing on a connected printer until the new model is sliced', () => {
    const shop = lidShop().do(lids('O', 4)).printPlates('J-0001').do(model('drawn'), connect('P1'));
    shop.do(
      { type: 'part.revise', id: OLD, model: fileId('drawn'), oldPartsGood: false },
      { type: 'job.repeat', job: 'J-0001', id: 'again' },
    );
    const start = { type: 'job.start', id: 'again', printer: 'P1', cleared: true, anyway: true } as const;
    expect(shop.try(start)).toMatchObject({ refusal: { code: 'notSlicedYet' } });
  });
});

it('does not count a print of an undone version for the old one, if it turns out good after all', () => {
  const shop = lidShop().do(lids('O', 4), revise(false));
  const revised = shop.lastActivity();
  shop.start('J-0001').do({ type: 'job.fail', id: 'J-0001', usedMg: 1_000 }).clear().undo(revised);
  shop.do({ type: 'print.correct', id: 'P-0001', outcome: 'done' });
  expect([shop.order('O').state, shop.stock(OLD), shop.stock(NEW)]).toEqual(['open', 0, 4]);
});

it.each([
  ['a new version', revise(true)],
  ['a merge', { type: 'part.merge' as const, id: NEW, parts: [OLD] }],
])('undoes and redoes the repricing of a cancelled order after %s', (_, change) => {
  const box = { part: 'PT-0002', quantity: 1, priceCents: 100 };
  // Its lids come from stock, so no job makes it follow the part.
  const shop = lidShop().do(count(2), order('O', [box, { part: OLD, quantity: 2 }]), {
    type: 'order.cancel',
    id: 'O',
  });
  const lines = [
    { id: 1, quantity: 1, priceCents: 900 },
    { id: 2, quantity: 2 },
  ];
  shop.do(change, { type: 'order.edit', id: 'O', lines });
  expect(shop.undo().order('O').lines[0]?.totalCents).toBe(100);
  expect(shop.undo().order('O').lines[0]?.totalCents).toBe(900);
});
