import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { RECENT_ORDERS } from '../state/archive-append.ts';
import { ShopOverlay } from '../state/overlay.ts';
import { BOX, LID, order, OrderShop } from '../testing/orders.ts';
import { findByExternalId } from './lookup.ts';

const J1 = 'J-0001';
const lids = (id = 'O') => order(id, [{ fileId: LID, quantity: 4 }], { externalId: '#1' });
const delivered = () => new OrderShop().do(lids()).printPlates(J1).do({ type: 'order.deliver', id: 'O' });

function archived(shop = delivered()): OrderShop {
  expect(shop.archiveOrders().orders.has('O')).toBe(false);
  return shop;
}

it('a batch leaves only the latest closed orders live, and every open one', () => {
  const ids = Array.from({ length: RECENT_ORDERS + 50 }, (_, n) => `O${n}`);
  const commands = ids.flatMap((id) => [
    order(id, [{ sku: 'NONE', quantity: 1 }]),
    { type: 'order.cancel', id },
  ]);
  const shop = new OrderShop().do(lids(), { type: 'batch', commands } as CommandInput);
  expect([shop.orders.size, shop.archive.orders.length]).toEqual([RECENT_ORDERS + 1, 50]);
  expect(shop.orders.has('O')).toBe(true);
});

describe('an archived order', () => {
  it('keeps its id and its external id taken', () => {
    const shop = archived().do(order('P', [{ fileId: BOX, quantity: 1 }]));
    expect(findByExternalId(new ShopOverlay(shop), '#1')?.id).toBe('O');
    expect(shop.try(lids('Q'))).toEqual({ ok: true, id: 'O' });
    expect(shop.refusal(order('O', [{ fileId: BOX, quantity: 1 }]))).toMatchObject({ code: 'duplicateId' });
    const takeOver = { type: 'order.edit', id: 'P', externalId: '#1' } as const;
    expect(shop.refusal(takeOver)).toMatchObject({ code: 'duplicateExternalId' });
    shop.do({ type: 'order.edit', id: 'O', externalId: '#2' }, takeOver);
    expect(['#1', '#2'].map((id) => findByExternalId(shop, id)?.id)).toEqual(['P', 'O']);
  });

  it('is reopened by rejected parts, and delivered again by an undo', () => {
    const shop = archived(delivered().archiveJobs()).do({
      type: 'order.reject',
      id: 'O',
      parts: 1,
      reason: 'Warped',
    });
    expect(shop.orders.get('O')).toMatchObject({ state: 'open' });
    expect(shop.openJobs()).toMatchObject([{ order: 'O', parts: 1 }]);
    expect(shop.undo().order('O').state).toBe('delivered');
  });

  it('books a print that was still running when it was cancelled', () => {
    const shop = archived(new OrderShop().do(lids()).start(J1).do({ type: 'order.cancel', id: 'O' }));
    expect(shop.finish(J1).stock()).toBe(4);
    expect(shop.order('O').items).toMatchObject([{ allocated: [] }]);
  });

  it("follows a corrected print's cost while that lacks a rate", () => {
    const shop = archived().do({ type: 'print.correct', id: 'P-0001', usage: [{ tool: 0, usedMg: 50_000 }] });
    expect(shop.order('O').cost.cents).toBe(100);
  });

  it('is renamed with its jobs, and the log has the difference', () => {
    const shop = archived().do({ type: 'order.edit', id: 'O', customer: 'Bob' });
    expect([shop.order('O').customer, shop.job(J1).customer]).toEqual(['Bob', 'Bob']);
    expect(shop.orders.has('O')).toBe(false);
    expect(shop.undo().order('O').customer).toBe('Ada');
  });

  it('comes back when its cancellation is undone, with the part that its own was merged into', () => {
    const shop = new OrderShop().do(lids(), { type: 'order.cancel', id: 'O' });
    const cancellation = shop.lastActivity();
    archived(shop)
      .do({ type: 'part.merge', id: 'PT-0002', parts: ['PT-0001'] })
      .undo(cancellation);
    expect(shop.orders.get('O')).toMatchObject({ state: 'open', items: [{ part: 'PT-0002' }] });
    expect(shop.openJobs()).toMatchObject([{ part: 'PT-0002', parts: 4 }]);
  });

  it('is refused for its state, not as unknown', () => {
    for (const type of ['order.cancel', 'order.deliver', 'order.requeue'] as const)
      expect(archived().refusal({ type, id: 'O' })).toMatchObject({ code: 'orderState' });
  });
});
