import { describe, expect, it } from 'vitest';
import { jobFields } from '../jobs/schema.ts';
import { BOX, LID, order, OrderShop, product } from '../testing/orders.ts';
import { sentBy, token } from '../testing/people.ts';

const J1 = 'J-0001';
const lids = (quantity: number) => order('O', [{ fileId: LID, quantity }]);
const setQuantity = (quantity: number) => ({
  type: 'order.edit' as const,
  id: 'O',
  lines: [{ id: 1, quantity }],
});

describe('an order', () => {
  it('goes from open to ready to delivered', () => {
    const lines = [
      { fileId: LID, quantity: 6, colour: 'Black' },
      { fileId: BOX, quantity: 1 },
    ];
    const shop = new OrderShop().do(order('O', lines, { dueAt: 5e12, priority: 2 }));
    expect(shop.openJobs()).toMatchObject([
      { order: 'O', parts: 6, copies: 2, customer: 'Ada', dueAt: 5e12, priority: 2 },
      { order: 'O', parts: 1, copies: 1 },
    ]);
    expect(shop.job(J1).materials).toMatchObject([{ colour: 'Black', colourRequired: true }]);
    shop.printPlates(J1, 2);
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 6, wanted: 7, missing: 0 });
    expect(shop.refusal({ type: 'order.deliver', id: 'O' })).toMatchObject({ code: 'orderState' });
    expect(shop.printPlates('J-0002').order('O')).toMatchObject({ state: 'ready', readyAt: shop.now });
    expect(shop.do({ type: 'order.deliver', id: 'O' }).order('O').state).toBe('delivered');
    expect(shop.refusal(setQuantity(9))).toMatchObject({ code: 'orderState' });
    expect(shop.refusal({ type: 'order.cancel', id: 'O' })).toMatchObject({ code: 'orderState' });
  });

  it('is refused as a whole if one line cannot be printed', () => {
    const shop = new OrderShop().do(product(), { type: 'part.count', id: 'PT-0001', stock: 3 });
    const first = { sku: 'LID', quantity: 5 };
    expect(shop.refusal(order('O', [first, { fileId: 'gone', quantity: 1 }]))).toMatchObject({
      code: 'notFound',
    });
    expect(shop.refusal(order('O', [first, { fileId: BOX, quantity: 20_000 }]))).toMatchObject({
      code: 'tooManyPlates',
    });
    expect(() => shop.try(order('O', [{ ...first, fileId: BOX }]))).toThrow('either part, fileId or sku');
    expect([shop.orders.size, shop.jobs.size, shop.stock()]).toEqual([0, 0, 3]);
  });

  it('is made once for an external id, in a batch and after it was cancelled', () => {
    const create = (quantity: number) => ({
      type: 'order.create' as const,
      customer: 'Ada',
      externalId: '#1',
      lines: [{ fileId: LID, quantity }],
    });
    const shop = new OrderShop();
    expect(shop.try({ type: 'batch', commands: [create(1), create(2)] })).toMatchObject({
      ids: ['O-0001', 'O-0001'],
    });
    shop.do({ type: 'order.cancel', id: 'O-0001' });
    expect(shop.try(create(3))).toEqual({ ok: true, id: 'O-0001' });
    expect([shop.orders.size, shop.jobs.size]).toEqual([1, 1]);
    expect(shop.do(lids(1)).refusal({ type: 'order.edit', id: 'O', externalId: '#1' })).toMatchObject({
      code: 'duplicateExternalId',
    });
  });

  it('keeps its files, and its jobs to itself', () => {
    const shop = new OrderShop().do(lids(4)).printPlates(J1);
    expect(shop.refusal({ type: 'file.delete', id: LID })).toMatchObject({ code: 'fileNeeded' });
    shop.do({ type: 'job.repeat', job: J1 }, { type: 'order.deliver', id: 'O' });
    expect(shop.job('J-0002')).toMatchObject({ order: null, stockKey: null });
    shop.do({ type: 'job.cancel', id: 'J-0002' }, { type: 'file.delete', id: LID });
    shop.do(
      { type: 'order.reject', id: 'O', parts: 4, reason: 'Cracked' },
      { type: 'settings.edit', v1Enabled: true },
    );
    expect(shop.as({ kind: 'v1' }).refusal({ type: 'job.cancel', id: J1 })).toMatchObject({
      code: 'closedToV1',
    });
  });

  const submitted = () =>
    sentBy({ id: 'T-0001' }, new OrderShop()).do(
      { type: 'settings.edit', approvalRequired: true },
      token('Shop', 'submitter'),
    );

  it('follows the approval rule for a submitter', () => {
    const lines = [{ fileId: BOX, quantity: 1 }];
    const shop = submitted()
      .as({ kind: 'token', id: 'T-0001' })
      .do(order('O', lines, { dueAt: 5e12 }));
    expect(shop.refusal(order('P', lines, { priority: 1 }))).toMatchObject({ code: 'forbidden' });
    expect(shop.openJobs()).toMatchObject([{ approval: 'pending', submittedBy: 'T-0001', orderDueAt: null }]);
    expect(shop.as().do({ type: 'job.decline', id: J1 }).order('O').missing).toBe(1);
  });

  it('takes nothing from stock until it is approved', () => {
    const shop = submitted().do(product(), { type: 'part.count', id: 'PT-0001', stock: 5 });
    shop.as({ kind: 'token', id: 'T-0001' }).do(order('O', [{ part: 'PT-0001', quantity: 3 }]));
    shop.as().do({ type: 'product.edit', id: 'PD', minimumStock: 5 });
    expect([shop.stock(), shop.order('O').state]).toEqual([5, 'open']);
    expect(shop.openJobs()).toMatchObject([{ id: J1, approval: 'pending' }]);
    shop.do({ type: 'job.approve', id: J1 });
    expect([shop.stock(), shop.order('O').state]).toEqual([2, 'ready']);
    expect(shop.openJobs()).toMatchObject([{ order: null, parts: 3 }]);
  });
});

describe('bad and missing parts', () => {
  it('prints failed and rejected parts again', () => {
    const shop = new OrderShop().do(lids(4)).start(J1).do({ type: 'job.fail', id: J1 });
    shop.start(J1).finish(J1, { badParts: 1 });
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 3, missing: 0 });
    shop.printPlates(J1).do({ type: 'job.reject', id: J1, parts: 3, reason: 'Warped' });
    expect(shop.order('O')).toMatchObject({ state: 'ready', good: 4 });
    shop.do({ type: 'job.reject', id: J1, parts: 1, reason: 'Warped' });
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 3, missing: 0, readyAt: null });
  });

  it('reopens a delivered order, unless the rejection is undone', () => {
    const shop = new OrderShop().do(lids(4)).printPlates(J1).do({ type: 'order.deliver', id: 'O' });
    shop.do({ type: 'order.reject', id: 'O', parts: 1, reason: 'Returned' });
    expect(shop.order('O').state).toBe('open');
    expect(shop.undo().order('O').state).toBe('delivered');
    expect(shop.undo().printPlates(J1).order('O').state).toBe('ready');
  });

  it('shows parts as missing when their job is cancelled, until they are queued again', () => {
    const shop = new OrderShop().do(lids(8)).start(J1).do({ type: 'job.cancel', id: J1 });
    expect(shop.do({ type: 'order.edit', id: 'O', note: 'Call' }).order('O').missing).toBe(8);
    expect(shop.do({ type: 'order.requeue', id: 'O' }).order('O').missing).toBe(0);
    expect(shop.openJobs()).toMatchObject([{ parts: 8 }]);
  });

  it('holds a job whose failed plate is not to be repeated, and lets nobody shrink it', () => {
    const shop = new OrderShop().do(lids(8)).start(J1).do({ type: 'job.fail', id: J1, retry: false });
    expect(shop.openJobs()).toMatchObject([{ parts: 8, copies: 2, held: true }]);
    expect(shop.refusal({ type: 'job.edit', id: J1, parts: 3 })).toMatchObject({ code: 'ownedJob' });
  });

  it('prints nothing twice if the cancellation is undone after that', () => {
    const shop = new OrderShop().do(lids(8), { type: 'job.cancel', id: J1 });
    const cancellation = String(shop.archive.activity.length);
    shop.do({ type: 'order.requeue', id: 'O' }).undo(cancellation);
    expect(shop.openJobs()).toMatchObject([{ id: J1, parts: 8 }]);
    expect(shop.refusal({ type: 'job.edit', id: J1, parts: 20 })).toMatchObject({ code: 'ownedJob' });
  });
});

describe('editing and cancelling in mid-print', () => {
  it('drops waiting plates, lets the running one finish, and uses its spares if more are wanted', () => {
    const shop = new OrderShop().do(lids(12)).start(J1).do(setQuantity(2));
    expect(shop.job(J1)).toMatchObject({ copies: 1, running: 1 });
    expect(shop.finish(J1).order('O')).toMatchObject({ state: 'ready', good: 2 });
    expect(shop.do(setQuantity(4)).order('O')).toMatchObject({ state: 'ready', good: 4 });
    expect(shop.do(setQuantity(5)).openJobs()).toMatchObject([{ order: 'O', parts: 1 }]);
  });

  it('grows the job that is printing', () => {
    const shop = new OrderShop().do(lids(2)).start(J1).do(setQuantity(9));
    expect(shop.openJobs()).toMatchObject([{ id: J1, parts: 9, copies: 3 }]);
  });

  it('replaces a line whose colour changes, and does not reprint the old plate if it fails', () => {
    const shop = new OrderShop().do(lids(8)).start(J1);
    shop.do({ type: 'order.edit', id: 'O', lines: [{ id: 1, quantity: 8, colour: 'Red' }] });
    shop.do({ type: 'job.fail', id: J1 });
    expect(shop.openJobs()).toMatchObject([{ id: 'J-0002', colour: 'Red', parts: 8 }]);
    expect(shop.order('O')).toMatchObject({ wanted: 8, lines: [{ line: { id: 2, fileId: LID } }] });
    expect(shop.refusal(setQuantity(1))).toMatchObject({ code: 'noSuchLine' });
  });

  it('passes on the customer, due date and priority', () => {
    const shop = new OrderShop().do(lids(4)).printPlates(J1).do(setQuantity(8));
    shop.do({ type: 'order.edit', id: 'O', customer: 'Grace', dueAt: 6e12, priority: 3 });
    expect(shop.job('J-0002')).toMatchObject({
      customer: 'Grace',
      dueAt: 6e12,
      orderDueAt: 6e12,
      priority: 3,
    });
    expect(shop.job(J1).customer).toBe('Grace');
    expect(shop.undo().job('J-0002')).toMatchObject({ customer: 'Ada', dueAt: null, priority: 0 });
  });

  it.each([
    [false, 7],
    [true, 3],
  ])('returns parts to stock when it is cancelled (stopPrints: %s)', (stopPrints, stock) => {
    const shop = new OrderShop().do(product(), { type: 'part.count', id: 'PT-0001', stock: 3 });
    shop.do(order('O', [{ sku: 'LID', quantity: 15 }])).start(J1);
    shop.do({ type: 'order.cancel', id: 'O', stopPrints });
    expect(shop.try({ type: 'job.finish', id: J1 }).ok).toBe(!stopPrints);
    expect([shop.clear().stock(), shop.openJobs(), shop.order('O').state]).toEqual([stock, [], 'cancelled']);
  });
});

describe('undo', () => {
  it('cancels a new order, and brings it back', () => {
    const shop = new OrderShop().do(product(), { type: 'part.count', id: 'PT-0001', stock: 3 });
    shop.do(order('O', [{ sku: 'LID', quantity: 5 }])).undo();
    expect([shop.order('O').state, shop.stock(), shop.openJobs()]).toEqual(['cancelled', 3, []]);
    expect(shop.undo().order('O')).toMatchObject({ state: 'open', good: 3, missing: 0, cancelledAt: null });
  });

  it('takes back a delivery', () => {
    const shop = new OrderShop().do(lids(4)).printPlates(J1).do({ type: 'order.deliver', id: 'O' });
    expect(shop.undo().order('O')).toMatchObject({ state: 'ready', deliveredAt: null });
    expect(shop.undo().order('O').state).toBe('delivered');
  });

  it('brings back a removed line with what was printed for it', () => {
    const shop = new OrderShop().do(lids(8)).printPlates(J1);
    shop.do({ type: 'order.edit', id: 'O', lines: [{ fileId: BOX, quantity: 1 }] }).undo();
    expect(shop.order('O')).toMatchObject({ good: 4, wanted: 8, missing: 0 });
    expect(shop.openJobs()).toMatchObject([{ fileId: LID, parts: 4 }]);
  });

  it('reopens an order whose last print was not finished after all', () => {
    const shop = new OrderShop().do(lids(3)).start(J1).do({ type: 'job.finish', id: J1 }).undo();
    expect(shop.order('O')).toMatchObject({ state: 'open', good: 0, missing: 0, cost: { cents: 0 } });
    expect(shop.jobs.size).toBe(1);
  });
});

it('stores only the fields of a job for an order or for stock', () => {
  const shop = new OrderShop().do(product({ minimumStock: 2 }), lids(4));
  const fields = Object.keys(jobFields).sort();
  expect([...shop.jobs.values()].map((job) => Object.keys(job).sort())).toEqual([fields, fields]);
});
