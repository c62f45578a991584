import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../lib/time.ts';
import { connect } from '../testing/connected.ts';
import { printer, ShopFixture, spool } from '../testing/shop-fixture.ts';
import type { Row } from './schema.ts';

/** Printer `P` has spool `S`. Spool `T` is on the shelf. */
function setUp() {
  const shop = new ShopFixture().do(
    printer('P'),
    spool('S'),
    spool('T'),
    connect('P', { kind: 'prusalink' }),
  );
  shop.do({ type: 'spool.move', id: 'S', printer: 'P' }).advance(HOUR_MS);
  const generation = shop.printer('P').connection?.generation ?? 0;
  const gap = (from: number, to = shop.now) =>
    ({ type: 'printer.gap', printer: 'P', generation, from, to }) as const;
  const summarise = (rows: readonly Row[] = []) =>
    rows.map((row) => (row.kind === 'gap' ? `${Math.round(row.seconds / 360) / 10} h` : row.kind));
  const journal = () => summarise(shop.journals.get('P')?.rows);
  const ledger = (id: string) => summarise(shop.ledgers.get(id)?.rows);
  const pass = (hours: number) => shop.advance(hours * HOUR_MS);
  return { shop, from: shop.now, gap, journal, ledger, pass };
}

it('enters a gap once, for the printer and its spool, without changing a weight or the activity', () => {
  const { shop, from, gap, journal, ledger, pass } = setUp();
  const activities = shop.archive.activity.length;
  pass(14);
  const command = gap(from);
  shop.do(command, command).advance(DAY_MS).do(command);
  expect([journal(), ledger('S'), ledger('T')]).toEqual([['load', '14 h'], ['load', '14 h'], []]);
  expect(shop.journals.get('P')?.rows[1]).toMatchObject({ at: command.to, seconds: 50_400, spool: null });
  expect(shop.spool('S').remainingMg).toBe(1_000_000);
  expect(shop.archive.activity.length).toBe(activities);
});

it('adds up consecutive gaps, until something comes between them', () => {
  const { shop, gap, journal, ledger, pass } = setUp();
  const night = () => pass(24).do(gap(shop.now - 14 * HOUR_MS));
  night();
  night();
  shop.do({ type: 'spool.weigh', id: 'S', remainingMg: 900_000 });
  night();
  expect(journal()).toEqual(['load', '28 h', 'weigh', '14 h']);
  expect(ledger('S')).toEqual(journal());
});

it('marks a spool that was weighed since the printer was read, whatever the clock says', () => {
  const { shop, from, gap, pass } = setUp();
  pass(14);
  const command = gap(from);
  pass(1).do({ type: 'spool.weigh', id: 'S', remainingMg: 900_000 }, command);
  expect(shop.spool('S').weightDoubts).toEqual(['unwatched', 'order']);
  expect(shop.do({ type: 'spool.weigh', id: 'S', remainingMg: 900_000 }).spool('S').weightDoubts).toEqual([]);
});

it.each([
  [false, [['unwatched'], ['unwatched']]],
  [true, [[], ['unwatched']]],
])('marks every spool that was in the printer since it was read (after the swap: %s)', (isRead, expected) => {
  const { shop, from, gap, pass } = setUp();
  pass(10).do({ type: 'spool.move', id: 'T', printer: 'P', slot: 1, replace: true });
  const { generation } = gap(from);
  const readUpTo = shop.journals.get('P')?.rows.at(-1)?.position;
  if (isRead) shop.do({ type: 'printer.markHistory', printer: 'P', generation, readUpTo });
  pass(4).do(gap(from));
  expect(['S', 'T'].map((id) => shop.spool(id).weightDoubts)).toEqual(expected);
});

it('limits the time that it shows to the life of the printer and to a year', () => {
  const { shop, gap, journal } = setUp();
  shop.do(gap(-1e300, 1e300));
  expect(journal()).toEqual(['load', '1 h']);
  shop.advance(3_650 * DAY_MS).do(gap(0));
  expect(journal()).toEqual(['load', `${1 + 365 * 24} h`]);
});

it('refuses the gap of a former owner', () => {
  const { shop, gap } = setUp();
  const command = gap(0);
  const assignments = [{ printer: 'P', generation: command.generation, owner: 'b' }];
  expect(shop.do({ type: 'printer.assign', assignments }).refusal(command)).toMatchObject({
    code: 'staleReport',
  });
});
