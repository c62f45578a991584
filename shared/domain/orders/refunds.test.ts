import { describe, expect, it } from 'vitest';
import type { CommandInput } from '../commands.ts';
import { centsByKind } from '../testing/ledger.ts';
import { order, OrderShop, product } from '../testing/orders.ts';
import { suggestedRefund } from './returns.ts';

/** Two lines are ready: four lids at 10.00, and two at 5.00. */
const newShop = (fields: object = {}) =>
  new OrderShop().do(
    product(),
    { type: 'part.count', id: 'PT-0001', stock: 6 },
    order(
      'O',
      [
        { sku: 'LID', quantity: 4, priceCents: 1_000 },
        { sku: 'LID', quantity: 2 },
      ],
      fields,
    ),
  );
const deliver: CommandInput = { type: 'order.deliver', id: 'O' };
const refund = (fields: object): CommandInput => ({ type: 'order.refund', id: 'O', ...fields });
const tooHigh = (askedCents: number, mostCents: number) => ({
  code: 'refundTooHigh',
  params: { askedCents, mostCents },
});

describe('a refund of units', () => {
  it('counts their price in the amount that is too high', () => {
    const shop = newShop().do(refund({ cents: 4_500 }));
    expect(shop.refusal(refund({ line: 1, units: 1 }))).toEqual(tooHigh(1_000, 500));
  });

  it('pays back no more than was paid, even with the last of them', () => {
    const shop = newShop({ shippingCents: 400 }).do(refund({ line: 1, units: 4 }));
    expect(shop.refusal(refund({ line: 2, units: 2, cents: 401 }))).toEqual(tooHigh(1_401, 1_400));
    shop.do(refund({ line: 2, units: 2, cents: 400 }));
    expect(shop.refusal(refund({ cents: 1 }))).toEqual(tooHigh(1, 0));
  });
});

describe('cancelling the rest of an order', () => {
  const refundedAndCancelled = (fields: object) =>
    newShop().do({ type: 'order.ship', id: 'O', lines: [{ line: 1, units: 1 }] }, refund(fields), {
      type: 'order.cancel',
      id: 'O',
    });

  it.each([
    [{ cents: 4_000 }, 1_000],
    [{ line: 1, cents: 3_000 }, 1_000],
    [{ cents: 5_000 }, 0],
    [{ cents: 200 }, 800],
  ])('after a refund of %o leaves sales of %i', (fields, cents) => {
    const shop = refundedAndCancelled(fields);
    expect([shop.order('O').price.cents, centsByKind(shop).sales ?? 0]).toEqual([cents, cents]);
  });

  it('is undone and redone with its refund as it was', () => {
    const shop = refundedAndCancelled({ cents: 4_000 });
    expect(shop.undo().order('O')).toMatchObject({ state: 'ready', refunds: [{ cents: 4_000 }] });
    expect(centsByKind(shop.undo()).sales).toBe(1_000);
  });
});

describe('a price', () => {
  const edit = (fields: object): CommandInput => ({ type: 'order.edit', id: 'O', ...fields });
  const lines = (first: object) => [
    { id: 1, quantity: 4, ...first },
    { id: 2, quantity: 2 },
  ];
  const below = (priceCents: number, refundedCents: number) => ({
    code: 'belowRefunded',
    params: { priceCents, refundedCents },
  });

  it.each([
    { discountCents: 2_000 },
    { lines: lines({ priceCents: 500 }) },
    { lines: lines({ discountCents: 2_000 }) },
  ])('cannot fall below what was refunded with %o', (fields) => {
    const shop = newShop().do(deliver, refund({ cents: 4_000 }));
    expect(shop.refusal(edit(fields))).toEqual(below(3_000, 4_000));
    expect(centsByKind(shop).sales).toBe(1_000);
    expect(centsByKind(shop.do(edit({ ...fields, refundedCents: 2_500 }))).sales).toBe(500);
  });

  it('cannot fall below it by an undo', () => {
    const shop = newShop().do(edit({ shippingCents: 400 }));
    const raise = shop.lastActivity();
    shop.do(deliver, refund({ cents: 5_400 }));
    expect(shop.refusal({ type: 'activity.undo', id: raise })).toEqual(below(5_000, 5_400));
  });
});

describe('a refund on a line', () => {
  const tooHighForLid = (askedCents: number, mostCents: number) => ({
    code: 'refundTooHigh',
    params: { askedCents, mostCents, name: 'Lid' },
  });

  it('cannot be more than was paid for that line, in one step or several', () => {
    const shop = newShop().do(deliver);
    expect(shop.refusal(refund({ line: 2, cents: 1_001 }))).toEqual(tooHighForLid(1_001, 1_000));
    shop.do(refund({ line: 2, cents: 600 }));
    expect(
      shop.refusal({ type: 'order.return', id: 'O', items: [{ item: 1, parts: 2 }], refundCents: 1_000 }),
    ).toEqual(tooHighForLid(1_000, 400));
  });

  it('may include the shipping', () => {
    const shop = newShop({ shippingCents: 400 }).do(deliver, refund({ line: 2, cents: 1_400 }));
    expect(centsByKind(shop).sales).toBe(4_000);
  });
});

describe('the refund that is suggested for a returned lid of 10.00', () => {
  const items = [{ item: 0, parts: 1 }];
  const takeBack = (fields: object): CommandInput => ({ type: 'order.return', id: 'O', items, ...fields });

  it.each<[string, CommandInput[], number]>([
    ['nothing', [], 1_000],
    ['8.00 off its line of four', [refund({ line: 1, cents: 800 })], 800],
    ['half of the whole order', [refund({ cents: 2_500 })], 500],
    ['the other line', [refund({ line: 2, cents: 1_000 })], 1_000],
    ['its whole line', [refund({ line: 1, cents: 4_000 })], 0],
    ['another returned lid', [takeBack({ refundCents: 1_000 })], 1_000],
    ['8.00, and then another lid', [refund({ line: 1, cents: 800 }), takeBack({ refundCents: 800 })], 800],
    ['nothing for another lid', [takeBack({})], 1_000],
  ])('allows for a refund of %s', (_, earlier, cents) => {
    const shop = newShop().do(deliver, ...earlier);
    expect(suggestedRefund(shop.orders.get('O')!, items)).toBe(cents);
  });
});
