/** Orders share plates, and have their parts once those have left the printer. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Draft } from '../state/draft.ts';
import type { CommandInput } from '../commands.ts';
import { waitingParts } from '../jobs/schema.ts';
import { clearPlate, connect, reportsOf } from '../testing/connected.ts';
import { dispatch } from '../testing/dispatch.ts';
import { LID, order, OrderShop, product } from '../testing/orders.ts';
import { sentBy, token } from '../testing/people.ts';
import { printer, spool } from '../testing/shop-fixture.ts';

const J1 = 'J-0001';
const J2 = 'J-0002';
const J3 = 'J-0003';
const J4 = 'J-0004';
const lids = (id: string, quantity: number, colour?: string) => order(id, [{ sku: 'LID', quantity, colour }]);
const finish = { type: 'job.finish', id: J1 } as const;
const deliver = (id: string) => ({ type: 'order.deliver', id }) as const;

/** A plate makes 24. */
const newShop = () =>
  new OrderShop().do({ type: 'part.setPlate', id: 'PT-0001', fileId: LID, quantity: 24 }, product());
const fourOrders = () => newShop().do(...['A', 'B', 'C', 'D'].map((id) => lids(id, 6)));
const toPrint = (shop: OrderShop) => shop.openJobs().map(waitingParts);
const held = (shop: OrderShop) => [...shop.orders.keys()].map((id) => shop.order(id).good);

describe('a started plate', () => {
  it('fills four orders of 6, whose jobs cannot start and end as done', () => {
    const shop = fourOrders();
    expect(toPrint(shop)).toEqual([6, 6, 6, 6]);
    expect(toPrint(shop.start(J1))).toEqual([0, 0, 0, 0]);
    expect(shop.job(J4)).toMatchObject({ status: 'Queued', coveredBy: ['P-0001'], coveredParts: 6 });
    expect(shop.do(printer('P2')).refusal({ type: 'job.start', id: J2, printer: 'P2' })).toEqual({
      code: 'covered',
      params: { job: J2, printer: 'P1' },
    });
    expect([held(shop.finish(J1)), shop.stock()]).toEqual([[6, 6, 6, 6], 0]);
    expect([...shop.jobs.values()].map(({ status }) => status)).toEqual(['Done', 'Done', 'Done', 'Done']);
  });

  it('serves its own job, and then the queue, as far as the colour suits', () => {
    const shop = newShop()
      .do(lids('A', 10), lids('B', 10, 'Red'), lids('C', 10), lids('D', 10))
      .start(J4);
    expect(toPrint(shop)).toEqual([0, 10, 6, 0]);
    expect(toPrint(shop.do({ type: 'order.edit', id: 'C', priority: 1 }))).toEqual([6, 10, 0, 0]);
  });

  it.each<[string, CommandInput, number[]]>([
    ['fails', { type: 'job.fail', id: J1 }, [6, 6, 6, 6]],
    ['has bad parts', { ...finish, badParts: 8 }, [0, 0, 2, 6]],
    ['is cancelled with its job', { type: 'job.cancel', id: J1 }, [6, 6, 6]],
  ])('leaves each order its shortfall if it %s', (_, command, expected) => {
    expect(toPrint(fourOrders().start(J1).do(command))).toEqual(expected);
  });

  it('is taken back from the orders when it is corrected, and their jobs keep their place', () => {
    const shop = fourOrders().printPlates(J1).do(deliver('B'));
    shop.do({ type: 'print.correct', id: 'P-0001', outcome: 'failed' });
    expect([held(shop), shop.openJobs().map(({ id }) => id)]).toEqual([
      [0, 6, 0, 0],
      [J1, J3, J4],
    ]);
    expect([held(shop.undo()), shop.stock(), shop.openJobs()]).toEqual([[6, 6, 6, 6], 0, []]);
  });

  it('goes on for the other orders when its own is cancelled', () => {
    const shop = fourOrders().start(J1).do({ type: 'order.cancel', id: 'A', stopPrints: true });
    expect([shop.print('P-0001').outcome, toPrint(shop)]).toEqual(['running', [0, 0, 0, 0]]);
    expect([held(shop.finish(J1)), shop.stock()]).toEqual([[0, 6, 6, 6], 6]);
  });

  it('stops once the last order that needs it is cancelled', () => {
    const shop = fourOrders().start(J1);
    const cancel = (id: string) =>
      shop.do({ type: 'order.cancel', id, stopPrints: true }).print('P-0001').outcome;
    expect(['A', 'B', 'C', 'D'].map(cancel)).toEqual(['running', 'running', 'running', 'cancelled']);
  });

  it('covers a job that is on hold, but none that is pending or cancelled', () => {
    const shop = newShop().do({ type: 'settings.edit', approvalRequired: true }, token('Web', 'submitter'));
    shop.do(lids('A', 1), lids('B', 1), lids('C', 1));
    sentBy({ id: 'T-0001' }, shop)
      .as({ kind: 'token', id: 'T-0001' })
      .do(order('D', [{ part: 'PT-0001', quantity: 1 }]));
    shop.as().do({ type: 'job.hold', id: J2, held: true }, { type: 'job.cancel', id: J3 }).printPlates(J1);
    expect(held(shop)).toEqual([1, 1, 0, 0]);
    expect(held(shop.do({ type: 'order.requeue', id: 'C' }, { type: 'job.approve', id: J4 }))).toEqual([
      1, 1, 1, 1,
    ]);
  });

  it('for stock goes to orders first', () => {
    const shop = newShop().do({ type: 'product.edit', id: 'PD', minimumStock: 20 }).start(J1);
    expect(toPrint(shop.do(lids('A', 6)))).toEqual([2, 0]);
  });

  it('releases the spool that a covered job had reserved', () => {
    const shop = fourOrders().do(spool('S2'), { type: 'job.edit', id: J2, spool: 'S2' }).start(J1);
    expect(shop.spool('S2').reservedMg).toBe(0);
    expect(shop.do({ type: 'job.fail', id: J1 }).spool('S2').reservedMg).toBe(100_000);
  });
});

describe('a plate on a connected printer', () => {
  function uploading(): OrderShop {
    const shop = fourOrders().do({ type: 'spool.move', id: 'S1', printer: 'P1', slot: 1 }, connect('P1'));
    shop.do({ type: 'printer.edit', id: 'P1', autoDispatch: true }).do(clearPlate(shop, 'P1'));
    return shop.do(dispatch(shop, J1));
  }

  it('is sent for as long as any order needs it', () => {
    const shop = uploading().do(...['A', 'B', 'C'].map((id) => ({ type: 'order.cancel', id }) as const));
    expect(shop.print('P-0001').outcome).toBe('running');
    expect(shop.do({ type: 'order.cancel', id: 'D' }).print('P-0001').outcome).toBe('cancelled');
  });

  it('covers no other job once it is being stopped', () => {
    const shop = uploading();
    shop.do(reportsOf(shop, 'P1').advance('starting'), { type: 'job.stop', id: J1 });
    expect(toPrint(shop)).toEqual([0, 6, 6, 6]);
  });
});

describe('a finished plate', () => {
  const finished = () => newShop().do(lids('A', 6)).start(J1).do(finish).advance(60_000);

  it('is neither counted nor printed again while it is on the printer', () => {
    const shop = finished().do(lids('B', 6));
    expect([held(shop), toPrint(shop), shop.stock()]).toEqual([[0, 0], [0, 0], 0]);
    expect(shop.refusal(deliver('A'))).toMatchObject({ code: 'orderState' });
  });

  it.each<CommandInput>([
    { type: 'printer.clear', id: 'P1' },
    { type: 'printer.maintain', id: 'P1', on: true },
    { type: 'printer.retire', id: 'P1' },
    { type: 'job.start', id: 'other', printer: 'P1', spool: 'S1', cleared: true },
  ])('counts after $type, and not once that is undone', (command) => {
    const shop = finished().do({ type: 'job.create', id: 'other', fileId: LID }, command);
    expect([shop.order('A').readyAt, shop.print('P-0001').collectedAt, shop.stock()]).toEqual([
      shop.now,
      shop.now,
      18,
    ]);
    expect(shop.undo().order('A')).toMatchObject({ state: 'open', good: 0, openJobs: [{ id: J1 }] });
    expect([shop.stock(), waitingParts(shop.job(J1))]).toEqual([0, 0]);
  });

  it('keeps its cancelled job out of the archive until it is cleared', () => {
    const shop = finished().do(order('B', [{ sku: 'LID', quantity: 1, colour: 'Red' }]));
    shop.do({ type: 'order.cancel', id: 'A' }).advance(1).do({ type: 'order.cancel', id: 'B' }).advance(1);
    expect(shop.archiveJobs().clear().stock()).toBe(24);
  });
});

describe('returned parts', () => {
  const command: CommandInput = { type: 'order.reject', id: 'A', parts: 5, reason: 'Cracked' };

  it('are all owed, whoever got the spares', () => {
    const shop = newShop().do(lids('A', 21), lids('B', 3)).printPlates(J1).do(deliver('A'), command);
    expect([held(shop), toPrint(shop), shop.order('A').state]).toEqual([[16, 3], [5], 'open']);
    expect([held(shop.undo()), toPrint(shop), shop.order('A').state]).toEqual([[21, 3], [], 'delivered']);
    expect([held(shop.undo()), toPrint(shop)]).toEqual([[16, 3], [5]]);
  });

  it('are replaced from stock, and delivered again by an undo', () => {
    const shop = newShop().do(lids('A', 6)).printPlates(J1).do(deliver('A'), command);
    expect([shop.order('A').state, shop.stock(), shop.openJobs()]).toEqual(['ready', 13, []]);
    expect([shop.undo().order('A').state, shop.stock()]).toEqual(['delivered', 18]);
  });

  it('can come from an order that printed nothing, but not be more than it has', () => {
    const shop = fourOrders().printPlates(J1);
    const reject = (parts: number) => ({ type: 'order.reject', id: 'C', parts, reason: 'Cracked' }) as const;
    expect(shop.refusal(reject(7))).toEqual({ code: 'notHeld', params: { order: 'C', held: 6 } });
    expect([held(shop.do(reject(2))), toPrint(shop)]).toEqual([[6, 6, 4, 6], [2]]);
  });
});

it('a failed print is charged only to the order that it was for', () => {
  const shop = newShop().do({ type: 'settings.edit', hourlyRateCents: 40, powerWatts: 0 });
  shop.do(lids('A', 6), lids('B', 6)).printPlates(J1).do(deliver('A'), lids('C', 13));
  const costs = () => ['A', 'B', 'C'].map((id) => shop.order(id).cost.cents);
  expect(costs()).toEqual([60, 60, 120]);
  shop.start(J3).do({ type: 'job.fail', id: J3, usedMg: 100_000 }).clear();
  expect(costs()).toEqual([60, 60, 360]);
});

it('reads as few records for the 200th order of a part as for the 20th', () => {
  const shop = fourOrders().start(J1);
  const get = vi.spyOn(Draft.prototype, 'get');
  onTestFinished(() => get.mockRestore());
  const reads = Array.from({ length: 200 }, (_, n) => {
    get.mockClear();
    // Each is more urgent than the last, and so takes its share of the running plate.
    shop.do({ ...lids(`O${n}`, 6), dueAt: 1e12 - n } as CommandInput);
    return get.mock.calls.length;
  });
  expect(reads[199]).toBe(reads[19]);
  expect(
    shop
      .openJobs()
      .filter(({ coveredBy }) => coveredBy.length > 0)
      .map(({ order }) => order),
  ).toEqual(['O197', 'O198', 'O199']);
});
