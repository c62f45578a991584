/** Whatever happens to prints with alarms, their parts count once a person has looked, and Today asks until then. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CommandInput, InternalCommand } from '../domain/commands.ts';
import { goodPartsOn } from '../domain/jobs/parts.ts';
import { countOf } from '../domain/parts/stock.ts';
import { hasOpenAlarm } from '../domain/prints/alarm-schema.ts';
import { clearPlate, connect, reportsOf } from '../domain/testing/connected.ts';
import { ledgerViolations } from '../domain/testing/ledger-invariants.ts';
import { LID, order, OrderShop } from '../domain/testing/orders.ts';
import { sumBy } from '../lib/arrays.ts';
import { fuzzRuns } from '../testing/depth.ts';
import { printerItems } from './printers.ts';

/** @param id one of the latest prints */
type Step = (shop: OrderShop, id: string) => CommandInput | InternalCommand;

const runningPrint = (shop: OrderShop) => shop.prints.get(shop.printer('P1').print);

/** Takes the next print one step further. Each of them raises an alarm. */
const proceed =
  (outcome: 'done' | 'failed' | 'cancelled'): Step =>
  (shop) => {
    const print = runningPrint(shop);
    const id = shop.openJobs()[0]?.id ?? 'none';
    if (!print) return { type: 'job.start', id, printer: 'P1', spool: 'S1', cleared: true, anyway: true };
    if (print.attempt?.state === 'uploading') return reportsOf(shop, 'P1').advance('starting');
    if (print.alarm) return reportsOf(shop, 'P1').end(outcome);
    return { type: 'print.alarm', print: print.id, seenBy: 'detector', photoAt: null };
  };

const STEPS = {
  proceed: [12, proceed('done')],
  stop: [1, proceed('cancelled')],
  break: [1, proceed('failed')],
  clear: [3, (shop) => clearPlate(shop, 'P1')],
  dismiss: [1, (_, id) => ({ type: 'print.dismissAlarm', id })],
  fail: [1, (_, id) => ({ type: 'print.fail', id })],
  callFailed: [2, (_, id) => ({ type: 'print.correct', id, outcome: 'failed' })],
  callGood: [1, (_, id) => ({ type: 'print.correct', id, outcome: 'done' })],
  reject: [
    2,
    (shop, print) => ({
      type: 'job.reject',
      id: shop.prints.get(print)?.job ?? 'none',
      print,
      parts: 1,
      reason: 'Warped',
    }),
  ],
  undo: [4, (shop) => ({ type: 'activity.undo', id: shop.lastActivity() })],
  cancelOrder: [1, () => ({ type: 'order.cancel', id: 'A' })],
} satisfies Record<string, readonly [weight: number, step: Step]>;

const stepName = fc.oneof(
  ...Object.entries(STEPS).map(([name, [weight]]) => ({
    weight,
    arbitrary: fc.constant(name as keyof typeof STEPS),
  })),
);

const partsOnHand = (shop: OrderShop) =>
  shop.stock() + sumBy(['A', 'B'], (id) => countOf(shop.order(id).items[0]?.allocated ?? []));

/** @returns the prints whose parts wait for an answer */
function check(shop: OrderShop): string[] {
  const done = [...shop.prints.values()].filter(({ outcome }) => outcome === 'done');
  const waiting = done.filter(hasOpenAlarm).map(({ id }) => id);
  const counted = done.filter((print) => !hasOpenAlarm(print) && print.collectedAt !== null);
  const asked = printerItems(shop, new Map(), null, shop.now).flatMap((item) =>
    item.kind === 'alarm' && item.stage === 'finished' ? (item.print?.id ?? []) : [],
  );
  expect([asked, partsOnHand(shop), ledgerViolations(shop)]).toEqual([
    waiting,
    sumBy(counted, goodPartsOn),
    [],
  ]);
  return waiting;
}

it('counts the parts of a print with an alarm once, and only after an answer', async () => {
  let answered = 0;
  const logs = fc.array(fc.tuple(stepName, fc.nat(1)), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(logs, (steps) => {
      const lines = [{ fileId: LID, quantity: 10 }];
      const shop = new OrderShop().do(connect('P1'), order('A', lines), order('B', lines));
      for (const [name, back] of steps) {
        shop.try(STEPS[name][1](shop, [...shop.prints.keys()].at(-1 - back) ?? 'none'));
        check(shop);
      }
      if (runningPrint(shop)) return;
      shop.do({ type: 'printer.retire', id: 'P1' });
      for (const id of check(shop)) {
        shop.do({ type: 'print.dismissAlarm', id });
        answered += 1;
      }
      expect(check(shop)).toEqual([]);
      expect([...shop.prints.values()].filter(({ collectedAt }) => collectedAt === null)).toEqual([]);
    }),
    { numRuns: fuzzRuns(1_000) },
  );
  expect(answered).toBeGreaterThan(5);
});
