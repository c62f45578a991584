import { expect, it } from 'vitest';
import type { TimelineEntry } from '#shared/dispatch/schedule.ts';
import { job, printer, ShopFixture, spool } from '#shared/domain/testing/shop-fixture.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { runsOf } from './runs.ts';

const WHITE = '#ffffff';
const TEAL = '#008080';
const shop = new ShopFixture().do(
  printer('A'),
  spool('White', {}, { material: 'PLA', colour: 'White', hex: WHITE }),
  spool('Teal', {}, { material: 'PLA', colour: 'Teal', hex: TEAL }),
  { type: 'spool.move', id: 'White', printer: 'A' },
  job('One'),
  job('Two'),
);
const loads = [{ spool: 'Teal', slot: 1, replaces: 'White' }];
const plate = (id: string, hour: number, more: Partial<TimelineEntry> = {}): TimelineEntry => ({
  job: id,
  print: null,
  startAt: hour * HOUR_MS,
  endAt: (hour + 0.9) * HOUR_MS,
  late: false,
  estimated: true,
  automatic: true,
  byHand: false,
  loads: [],
  ...more,
});

it('joins the plates of a job that follow each other', () => {
  expect(runsOf(shop, 'A', [plate('One', 0), plate('One', 1), plate('One', 2)])).toMatchObject([
    { startAt: 0, endAt: 2.9 * HOUR_MS, plates: 3 },
  ]);
});

it.each([
  ['another job', plate('One', 0), plate('Two', 1)],
  ['a wait', plate('One', 0), plate('One', 2)],
  ['a spool change', plate('One', 0), plate('One', 1, { loads })],
  ['the first late plate', plate('One', 0), plate('One', 1, { late: true })],
  ['the end of the running print', plate('One', 0, { print: 'P-1' }), plate('One', 1)],
])('begins a new bar at %s', (_, ...entries) => {
  expect(runsOf(shop, 'A', entries)).toHaveLength(2);
});

it('gives a job in any colour that of the spool that will be loaded by then', () => {
  const runs = runsOf(shop, 'A', [plate('One', 0), plate('Two', 1, { loads }), plate('One', 2)]);
  expect(runs.map(({ hex }) => hex)).toEqual([WHITE, TEAL, TEAL]);
});
