import { expect, it } from 'vitest';
import { DAY_MS } from '../../lib/time.ts';
import { allFiles } from '../state/archives.ts';
import { Draft } from '../state/draft.ts';
import { drain } from '../steps.ts';
import { fileId } from '../testing/files.ts';
import { LID, order, OrderShop } from '../testing/orders.ts';
import { PEOPLE, sentBy, SUBMITTER } from '../testing/people.ts';
import { measureOrderFiles } from './old-files.ts';

const named = (name: string) => ({ id: fileId(name), name });
const upload = (name: string) =>
  ({ type: 'file.attach', ...named(name), sizeBytes: 100, holder: 'node-1' }) as const;
const orderWith = (id: string | undefined, ...names: string[]) =>
  order('', [{ fileId: LID, quantity: 1 }], { id, attachments: names.map(named) });
const kept = (shop: OrderShop) => ['a.pdf', 'b.txt'].filter((name) => allFiles(shop).has(fileId(name)));
const newShop = () => new OrderShop().do(upload('a.pdf'), upload('b.txt'));
const aWeekAndMoreLater = (shop: OrderShop) => shop.advance(9 * DAY_MS).do(upload('later.pdf'));

it('keeps what an order has, even an archived one, and deletes what none has taken', () => {
  const shop = newShop().do(orderWith('O', 'a.pdf', 'a.pdf'), { type: 'order.cancel', id: 'O' });
  shop.archiveOrders();
  expect([shop.orders.has('O'), shop.order('O').attachments]).toEqual([false, [named('a.pdf')]]);
  expect(kept(shop.advance(7 * DAY_MS).do(upload('soon.pdf')))).toEqual(['a.pdf', 'b.txt']);
  expect(kept(aWeekAndMoreLater(shop))).toEqual(['a.pdf']);
});

it('makes no library file or part of one', () => {
  const before = new OrderShop();
  const after = newShop().do(orderWith('O', 'a.pdf'));
  expect([after.files.size, after.parts.size]).toEqual([before.files.size, before.parts.size]);
});

it('keeps a removed one for an undo, and then for as long as another order has it', () => {
  const shop = aWeekAndMoreLater(newShop().do(orderWith('O', 'a.pdf', 'b.txt'), orderWith('P', 'b.txt')));
  const remove = { type: 'order.edit' as const, id: 'O', attachments: [] };
  expect(shop.do(remove).undo().order('O').attachments).toHaveLength(2);
  expect(kept(aWeekAndMoreLater(shop))).toEqual(['a.pdf', 'b.txt']);
  expect(kept(aWeekAndMoreLater(shop.do(remove)))).toEqual(['b.txt']);
});

it("refuses contents that are not stored, and treats someone else's alike for a submitter", () => {
  const shop = sentBy(SUBMITTER, newShop().do(...PEOPLE)).as(SUBMITTER);
  for (const name of ['a.pdf', 'unknown.pdf'])
    expect(shop.refusal(orderWith(undefined, name))).toEqual({ code: 'attachmentGone', params: { name } });
  expect(shop.do(upload('a.pdf'), orderWith(undefined, 'a.pdf')).order('O-0001').attachments).toHaveLength(1);
});

it("goes with the files of old orders, but not an open order's", () => {
  const shop = newShop().do(orderWith('O', 'a.pdf', 'b.txt'), orderWith('P', 'b.txt'));
  const before = shop.do({ type: 'order.cancel', id: 'O' }).advance(DAY_MS).now;
  expect(drain(measureOrderFiles(new Draft(shop), before))).toEqual({
    parts: 0,
    orders: 1,
    files: 1,
    sizeBytes: 100,
  });
  shop.do({ type: 'settings.deleteOrderFiles', before });
  expect([kept(shop), shop.order('O').attachments, shop.order('P').attachments]).toEqual([
    ['b.txt'],
    [],
    [named('b.txt')],
  ]);
});
