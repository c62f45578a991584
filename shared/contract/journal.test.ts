import { expect, it } from 'vitest';
import type { CommandInput } from '../domain/commands.ts';
import { job, printer, ShopFixture, spool } from '../domain/testing/shop-fixture.ts';
import { HOUR_MS } from '../lib/time.ts';
import { readJournal, readLedger } from './journal.ts';

const start = (id: string, spool: string): CommandInput[] => [
  job(id, { file: id, printer: 'P', spool, weightMg: 20_000, estimateSeconds: 7_200 }),
  { type: 'job.start', id },
];
const finish = (id: string): CommandInput[] => [
  { type: 'job.finish', id },
  { type: 'printer.clear', id: 'P' },
];
/** Each print takes 20 g. */
const print = (id: string, spool: string) => [...start(id, spool), ...finish(id)];
const change = (from: string, spool: string) =>
  ({ type: 'printer.changeSpool', id: 'P', from, spool }) as const;
const weigh = (remainingMg: number) => ({ type: 'spool.weigh', id: 'A', remainingMg }) as const;

const setUp = () =>
  new ShopFixture().do(printer('P'), spool('A'), spool('B'), {
    type: 'spool.move',
    id: 'A',
    printer: 'P',
    slot: 1,
  });
const ledgerOf = (shop: ShopFixture, id: string) => readLedger(shop, id)!;
const amounts = (shop: ShopFixture, id: string) =>
  ledgerOf(shop, id).lines.map(({ row, print, changeMg, balanceMg }) => [
    print?.name ?? row.kind,
    changeMg,
    balanceMg,
  ]);

it('has only an opening balance for an unused spool, and nothing for an unknown record', () => {
  const shop = setUp();
  expect(ledgerOf(shop, 'B')).toEqual({ openingMg: 1_000_000, lines: [], unwatchedSeconds: 0 });
  expect([readLedger(shop, 'X'), readJournal(shop, 'X')]).toEqual([null, null]);
});

it('charges only the rest of a print after a weighing in the middle of it', () => {
  const shop = setUp().do(...start('hook', 'A'));
  shop.advance(HOUR_MS).do(weigh(992_000), ...finish('hook'));
  expect(amounts(shop, 'A')).toEqual([
    ['load', 0, 1_000_000],
    ['weigh', -8_000, 992_000],
    ['hook', -12_000, 980_000],
  ]);
});

it('leaves out a print that was moved to another spool', () => {
  const shop = setUp().do(...print('hook', 'A'), {
    type: 'print.correct',
    id: 'P-0001',
    usage: [{ spool: 'B' }],
  });
  expect(amounts(shop, 'A')).toEqual([['load', 0, 1_000_000]]);
  expect(amounts(shop, 'B')).toEqual([['hook', -20_000, 980_000]]);
});

it('ends a journal with the running print, and joins prints that are archived', () => {
  const shop = setUp();
  for (let n = 0; shop.archive.prints.length === 0; n += 1)
    shop.do(...print(`part${n}`, 'A').with(0, job(`part${n}`, { file: 'pin', printer: 'P', weightMg: 1 })));
  shop.do({ type: 'print.correct', id: 'P-0001', usage: [{ spool: 'B' }] }, ...start('hook', 'A'));
  expect(ledgerOf(shop, 'B').lines).toMatchObject([{ print: { id: 'P-0001', name: 'pin' } }]);
  expect(readJournal(shop, 'P', 2)?.lines).toMatchObject([
    { print: { name: 'pin', usage: [{ spool: 'A', usedMg: 1 }] } },
    { row: { isRunning: true }, print: { name: 'hook' } },
  ]);
});

it('offers exactly the prints that a load can be dated back to', () => {
  const build = () =>
    setUp().do(
      ...print('first', 'A'),
      change('A', 'B'),
      ...print('second', 'B'),
      ...print('third', 'B'),
      change('B', 'A'),
      ...print('fourth', 'A'),
    );
  const { earlierPrints } = ledgerOf(build(), 'A').lines.findLast(({ row }) => row.kind === 'load')!;
  expect(earlierPrints.map(({ name }) => name)).toEqual(['third', 'second']);
  const isAccepted = (since: string) => build().try({ type: 'spool.backdate', id: 'A', since }).ok;
  expect(['P-0004', 'P-0003', 'P-0002', 'P-0001'].filter(isAccepted)).toEqual(
    earlierPrints.map(({ id }) => id),
  );
});

it('counts the part of a gap that came after the last weighing', () => {
  const shop = setUp().do(weigh(900_000));
  const ledger = shop.ledgers.get('A')!;
  const at = shop.advance(2 * HOUR_MS).now;
  const gap = {
    kind: 'gap',
    id: 'gap',
    position: (ledger.rows.at(-1)?.position ?? 0) + 0.5,
    from: 0,
    at,
    printer: null,
    spool: 'A',
    seconds: 50_000,
  } as const;
  shop.commit([{ table: 'ledgers', id: 'A', entity: { ...ledger, rows: [...ledger.rows, gap] } }], []);
  expect(ledgerOf(shop, 'A').unwatchedSeconds).toBe(7_200);
  expect(ledgerOf(shop.do(weigh(890_000)), 'A').unwatchedSeconds).toBe(0);
});

it('says who weighed a spool and what they noted, also once that is undone', () => {
  const shop = new ShopFixture().do(spool('A'), { ...weigh(400_000), note: 'Stocktake' });
  const weighing = { operator: 'Ada', note: 'Stocktake' };
  expect(ledgerOf(shop, 'A').lines).toMatchObject([{ weighing }]);
  shop.do({ type: 'activity.undo', id: '2' });
  expect(ledgerOf(shop, 'A').lines).toMatchObject([{ row: { isVoid: true }, weighing }]);
});
