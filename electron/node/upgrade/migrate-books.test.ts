import { expect, it } from 'vitest';
import { statementOf } from '#shared/domain/journal/statement.ts';
import { load, migrate, oldRecord, snapshotRecords } from './testing/snapshot-records.ts';

const G = 1_000;
const place = (position: number) => ({
  id: String(position),
  position,
  at: position,
  printer: null,
  spool: 'S',
});
const run = (id: string, position: number, grams: number, isRunning = false) =>
  ({ ...place(position), id, kind: 'run', mg: grams * G, isRunning }) as const;
const weigh = (position: number, grams: number, ...shares: object[]) => {
  const includes = shares.map((share) => ({ print: 'P', mg: 0, fraction: 0, isOpen: false, ...share }));
  return { ...place(position), kind: 'weigh', mg: grams * G, includes, isVoid: false };
};
const gap = (position: number) => ({ ...place(position), kind: 'gap', seconds: 3_600 });
const report = (position: number, grams: number) => {
  const sum = { mg: grams * G, firstMg: G, spanMs: 0, isCount: true, isRetired: false, claims: [] };
  return { ...place(position), kind: 'use', printer: 'K', mg: grams * G, report: sum };
};

function oldPrint(id: string, fields: object) {
  const print = { id, job: null, printer: 'K', spool: 'S', materials: [], startedAt: 1 };
  return oldRecord('prints', { ...print, endedAt: 5, outcome: 'done', ...fields });
}
const usage = [
  { tool: 0, slot: 1, spool: 'S', usedMg: 0, source: 'estimated', centsPerKg: null, material: '' },
];

/** Migrates spool S, which held 1 kg before its rows. Print E is an archived estimate. */
async function migrated(
  rows: readonly Readonly<{ printer: string | null }>[],
  grams: number,
  prints: object[] = [],
) {
  const weight = { totalMg: 1_000 * G, remainingMg: grams * G };
  const spool = oldRecord('spools', {
    id: 'S',
    filament: 'F',
    ...weight,
    createdAt: 1,
  });
  const printer = oldRecord('printers', {
    id: 'K',
    maker: 'Voron',
    model: '2',
    createdAt: 1,
  });
  const tables = {
    spools: [spool],
    printers: [printer],
    prints,
    ledgers: [{ id: 'S', openingMg: 1_000 * G, openingWeighing: null, rows }],
    journals: [{ id: 'K', rows: rows.filter((row) => row.printer === 'K'), readUpTo: 0, counts: null }],
    counters: ['position', 'positionLead'].map((id) => ({ id, next: 99 })),
  };
  const { shop } = await load(await migrate(snapshotRecords(tables, { prints: [oldPrint('E', { usage })] })));
  const ledger = shop.ledgers.get('S')!;
  expect([statementOf(ledger).balanceMg, shop.spools.get('S')?.remainingMg]).toEqual([grams * G, grams * G]);
  expect(ledger.rows).toHaveLength(rows.length);
  return shop;
}

it.each([
  ['a watched print', [weigh(1, 900), run('P', 2, 100)], 800, []],
  ['a gap', [weigh(1, 900), gap(2)], 900, ['unwatched']],
  ['an estimate', [weigh(1, 900), run('E', 2, 100)], 800, ['estimated']],
  ['both before a weighing', [gap(1), run('E', 2, 100), weigh(3, 880)], 880, []],
  ['a fraction of a print', [weigh(1, 900, { fraction: 0.25 }), run('P', 2, 100)], 825, ['order']],
  ['a share by the scale', [weigh(1, 940, { byScale: true }), run('P', 2, 100)], 900, ['order']],
  ['a share of a report', [weigh(1, 970, { print: '2', byScale: true }), report(2, 50)], 950, []],
  [
    'a share in an earlier weighing only',
    [weigh(1, 900, { mg: G }), weigh(3, 900), { ...run('P', 4, 100), at: 2 }],
    800,
    ['order'],
  ],
])('keeps the weight and the rows of a ledger with %s', async (_, rows, grams, doubts) => {
  const shop = await migrated(rows, grams);
  expect(shop.spools.get('S')?.weightDoubts).toEqual(doubts);
  expect(shop.archive.prints.get('E')).not.toHaveProperty('reports');
  expect([...shop.counters.values()]).toEqual([{ id: 'position', next: 1e13 }]);
});

it('leaves an unconnected printer that reports, and its running print, to its reports', async () => {
  const material = { tool: 0, spool: 'S', slot: 1, weightMg: 100 * G, usedMg: 0, earlier: [], next: [] };
  const running = oldPrint('P', {
    endedAt: null,
    outcome: 'running',
    materials: [{ ...material, plannedMg: 70 * G }],
    reports: { spools: [{ spool: 'S', usedMg: 30 * G }], own: [] },
  });
  const shop = await migrated([report(2, 0), run('P', 1, 30, true)], 970, [running]);
  expect(shop.printers.get('K')?.usageFrom).toBe('reports');
  expect(shop.prints.get('P')).toMatchObject({ chargedByReports: true, usedMg: 30 * G });
  expect(shop.ledgers.get('S')?.rows.at(-1)).toMatchObject({ kind: 'use', mg: 30 * G });
});
