import { describe, expect, it } from 'vitest';
import { itemBase } from '#shared/attention/item.ts';
import { attentionItems } from '#shared/attention/items.ts';
import { NO_CONNECTION_STATUS, OFFLINE_REPORT, type PrinterStatus } from '#shared/contract/printer-status.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { connect } from '#shared/domain/testing/connected.ts';
import { printer, ShopFixture } from '#shared/domain/testing/shop-fixture.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { livePrinter } from '../../store/live/live-state.ts';
import { aJob, aPrint, aPrinter, table } from '../../test/support/records.ts';
import { conditionOf, countTones, formatCondition, rankPrinters } from './condition.ts';
import { findPrinters, groupNames } from './group-selectors.ts';

const NOW = 20_000;
const { connection } = new ShopFixture().do(printer('P'), connect('P')).printer('P');
const RUNAWAY = { kind: 'temperature', code: '', text: 'Thermal runaway' } as const;

const tables = Object.assign(new ShopTables(), {
  printers: table(
    aPrinter({ id: 'A-mends', state: 'maintenance', group: 'Hall 10', note: 'New belt' }),
    aPrinter({ id: 'B-free', group: 'Hall 2' }),
    aPrinter({ id: 'C-prints', print: 'P-1', group: 'Hall 2' }),
    aPrinter({ id: 'D-is-over', print: 'P-2' }),
    aPrinter({ id: 'E-plate', state: 'plate' }),
    aPrinter({ id: 'F-failed', state: 'plate', group: 'Hall 10' }),
    aPrinter({ id: 'G-gone', retired: true }),
    aPrinter({ id: 'H-runout', connection }),
    aPrinter({ id: 'I-runaway', connection }),
    aPrinter({ id: 'J-unplugged', connection }),
  ),
  jobs: table(
    aJob({ id: 'J-1', file: 'lid.gcode', estimateSeconds: 100 }),
    aJob({ id: 'J-2', estimateSeconds: 10 }),
  ),
  prints: table(
    aPrint({ id: 'P-1', job: 'J-1', printer: 'C-prints', startedAt: 0 }),
    aPrint({ id: 'P-2', job: 'J-2', printer: 'D-is-over', startedAt: 0 }),
    aPrint({ id: 'P-3', job: 'J-1', printer: 'F-failed', endedAt: 5, outcome: 'failed' }),
  ),
});

const status = (id: string, report: Partial<PrinterStatus>): [string, PrinterStatus] => [
  id,
  {
    ...OFFLINE_REPORT,
    ...NO_CONNECTION_STATUS,
    printer: id,
    owner: null,
    updatedAt: 0,
    stale: false,
    ...report,
  },
];
const statuses = new Map([
  status('H-runout', { state: 'paused', faults: [{ kind: 'runout', code: '', text: '' }] }),
  status('I-runaway', { state: 'error', faults: [RUNAWAY] }),
  status('J-unplugged', { problem: { code: 'unreachable', detail: '' } }),
]);
const shop = { tables, statuses };
const items = attentionItems({ shop: tables, statuses, health: null, now: NOW });
const ALL = { retired: false, group: null, search: '' } as const;

function describePrinter(id: string, own = items.filter(({ subject }) => subject.id === id)) {
  const live = livePrinter(shop, tables.printers.get(id)!);
  const condition = conditionOf(live, own);
  return { tone: condition.tone, ...formatCondition(ENGLISH, condition, live, tables) };
}

it('puts trouble first whatever its group, then tasks, prints and the rest', () => {
  const ranked = rankPrinters(shop, findPrinters(tables.printers, ALL), items);
  expect(ranked.map(({ id }) => id)).toEqual([
    'I-runaway',
    'H-runout',
    'E-plate',
    'F-failed',
    'D-is-over',
    'C-prints',
    'B-free',
    'J-unplugged',
    'A-mends',
  ]);
  expect(countTones(ranked).slice(0, 3)).toEqual([
    { tone: 'trouble', count: 2 },
    { tone: 'task', count: 2 },
    { tone: 'printing', count: 2 },
  ]);
});

it.each([
  ['I-runaway', { tone: 'trouble', title: 'Temperature fault', detail: 'Thermal runaway' }],
  ['H-runout', { tone: 'trouble', title: 'Out of filament' }],
  ['F-failed', { tone: 'task', detail: 'Failed', file: 'lid.gcode' }],
  ['E-plate', { tone: 'task', title: 'Plate to clear' }],
  ['C-prints', { tone: 'printing', title: 'Printing', file: 'lid.gcode' }],
  ['J-unplugged', { tone: 'offline', title: 'Offline' }],
  ['A-mends', { tone: 'maintenance', detail: 'New belt' }],
])('describes %s', (id, expected) => {
  expect(describePrinter(id)).toMatchObject(expected);
});

it('lets a question about the records colour only an idle printer', () => {
  const subject = { type: 'printer', id: '', name: '' } as const;
  const doubt = { id: 'slots', kind: 'slots', severity: 'task', action: 'linkSpool', subject } as const;
  expect(describePrinter('C-prints', [{ ...doubt, slots: [] }]).tone).toBe('printing');
  expect(describePrinter('B-free', [{ ...doubt, slots: [] }]).tone).toBe('task');
  expect(describePrinter('B-free', [{ ...doubt, slots: [], severity: 'notice' }]).tone).toBe('free');
});

it('mentions the plate while a spool change comes first', () => {
  const change = {
    ...itemBase('spoolChange', 'task', { type: 'printer', id: '', name: '' }),
    ...({ action: 'changeSpool', job: { id: 'J-1', name: 'lid.gcode' } } as const),
    loads: [{ spool: 'S1', name: 'PLA Red', slot: 1, replaces: null }],
    otherColour: false,
    jobs: 1,
    workMs: 0,
  };
  expect(describePrinter('E-plate', [change])).toMatchObject({
    title: 'Spool to change',
    detail: 'Plate to clear · PLA Red for lid.gcode',
  });
  expect(describePrinter('B-free', [change]).detail).toBe('PLA Red for lid.gcode');
});

it('mentions the plate while an empty stack comes first', () => {
  const empty = {
    ...itemBase('stack', 'task', { type: 'printer', id: '', name: '' }),
    ...({ action: 'refill', platesLeft: 0 } as const),
  };
  expect(describePrinter('E-plate', [empty])).toMatchObject({
    title: 'No spare plates',
    detail: 'Plate to clear',
  });
});

it('does not count a printer that is switched off as offline', () => {
  const off = { tables, statuses: new Map([status('J-unplugged', { state: 'off' })]) };
  const ranked = rankPrinters(off, [tables.printers.get('J-unplugged')!], []);
  expect(countTones(ranked)).toEqual([{ tone: 'off', count: 1 }]);
});

describe('findPrinters', () => {
  const ids = (scope: object) => findPrinters(tables.printers, { ...ALL, ...scope }).map(({ id }) => id);

  it('filters by group and by every word, and includes retired printers on request', () => {
    expect(groupNames(tables.printers)).toEqual(['Hall 2', 'Hall 10', '']);
    expect(ids({ group: 'Hall 2' })).toEqual(['B-free', 'C-prints']);
    expect(ids({ search: ' BELT hall' })).toEqual(['A-mends']);
    expect(ids({ search: 'gone' })).toEqual([]);
    expect(ids({ search: 'gone', retired: true })).toEqual(['G-gone']);
  });

  it('ignores a group that no longer exists', () => {
    expect(ids({ group: 'Cellar' })).toHaveLength(9);
  });
});
