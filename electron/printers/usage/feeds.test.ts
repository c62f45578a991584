import { expect, it } from 'vitest';
import { OFFLINE_REPORT } from '#shared/contract/printer-status.ts';
import { CONNECTED_SETUP, reportsOf, tray } from '#shared/domain/testing/connected.ts';
import { ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { EMPTY, feedsOf, slotsOf } from './feeds.ts';
import { NO_PLAN } from './plan.ts';
import { follow, NEW_TRACK } from './track.ts';

it('only guesses the one loaded slot for a tool, if another has run empty during the run', () => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP, spool('S3'));
  shop.do({ type: 'spool.move', id: 'S3', printer: 'P1', slot: 2 });
  shop.do(reportsOf(shop, 'P1').machine({ trays: [tray(1, { loaded: false }), tray(2, { loaded: true })] }));
  const plan = {
    ...NO_PLAN,
    filaments: [{ tool: 0, material: null, colourHex: null, weightMg: 1, lengthMm: 1 }],
  };
  const report = { ...OFFLINE_REPORT, state: 'printing', progress: 0 } as const;
  const isGuessed = (first: string) => {
    const sample = { report, ending: null, at: 0, previous: { report, secondsAgo: 1, share: 0 } };
    const begun = follow(NEW_TRACK, { ...sample, spools: [first, 'S3'] });
    const track = follow(begun, { ...sample, spools: [EMPTY, 'S3'] });
    return feedsOf(track, plan, [0, 0], slotsOf(shop, shop.printer('P1')), 'mapped').guessed.has(0);
  };
  expect([isGuessed(EMPTY), isGuessed('S1')]).toEqual([false, true]);
});

it.each([
  ['nobody records the change', 'A', ['A', 'B']],
  ['the change is recorded', 'B', ['A', 'B']],
  ['the slot comes into doubt', null, ['A', 'B']],
  ['a spool that the print does not list is loaded', 'C', ['C', 'C']],
])('gives each colour that is changed by hand its spool, if %s', (_, later, expected) => {
  const shop = new ShopFixture().do(...CONNECTED_SETUP);
  const inTurn = ['A', 'B'];
  const sliced = { material: null, colourHex: null, weightMg: 1, lengthMm: 1, slot: 1 };
  const plan = { ...NO_PLAN, inTurn, filaments: inTurn.map((id, tool) => ({ ...sliced, tool, spool: id })) };
  const report = { ...OFFLINE_REPORT, state: 'printing', progress: 0 } as const;
  const sample = { report, ending: null, at: 0, previous: { report, secondsAgo: 1, share: 0 } };
  const track = follow(follow(NEW_TRACK, { ...sample, spools: ['A'] }), { ...sample, spools: [later] });
  const { feeds } = feedsOf(track, plan, [0, 0.5], slotsOf(shop, shop.printer('P1')), 'fixed');
  expect([0, 1].map((tool) => feeds.at(-1)?.get(tool)?.spool)).toEqual(expected);
});
