import { expect, it } from 'vitest';
import { fileJob } from '#shared/domain/testing/connected.ts';
import { automaticShop, dispatch, endAs } from '#shared/domain/testing/dispatch.ts';
import { allOf, isWholeChange, plannedStart } from './direct-start.ts';

/** P1 has finished a print, and its button was drawn while dispatch proposed the job `shown`. */
function plateWithButton() {
  const shop = automaticShop('P1').do(fileJob('first'), fileJob('shown'));
  endAs(shop.do(dispatch(shop, 'first')), 'done');
  const printer = shop.printer('P1');
  const start = plannedStart(shop, printer, {
    job: 'shown',
    decision: 'waited',
    otherColour: false,
    chosen: [],
    lacks: [],
  });
  const after = printer.connection?.lastPrint;
  return { shop, click: allOf({ type: 'printer.clear', id: 'P1', after }, start?.command) };
}

it("starts the job that was shown, as dispatch's own, although a more urgent one has arrived", () => {
  const { shop, click } = plateWithButton();
  shop.do(fileJob('urgent', { dueAt: shop.now }), click);
  expect(shop.print(shop.printer('P1').print!)).toMatchObject({ job: 'shown', decision: 'waited' });
});

it('leaves the plate unconfirmed if the job that was shown can no longer start', () => {
  const { shop, click } = plateWithButton();
  shop.do(fileJob('other'), { type: 'job.hold', id: 'shown', held: true });
  expect(() => shop.do(click)).toThrow(/held/);
  expect(shop.printer('P1')).toMatchObject({ state: 'plate', print: null });
});

it('takes a spool change for the planned one only if it leaves nothing to load', () => {
  const red = { slot: 1, spool: 'red' };
  const blue = { slot: 2, spool: 'blue' };
  expect(isWholeChange([red], red)).toBe(true);
  expect(isWholeChange([red, blue], red)).toBe(false);
  expect(isWholeChange([red], { ...red, slot: 2 })).toBe(false);
  expect(isWholeChange([red], { ...red, spool: 'blue' })).toBe(false);
});
