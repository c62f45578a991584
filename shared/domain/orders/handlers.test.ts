import { describe, expect, it } from 'vitest';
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
    shop.do({ type: 'job.reject', id: J1, reason: 'Cracked' }, { type: 'settings.edit', v1Enabled: true });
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
