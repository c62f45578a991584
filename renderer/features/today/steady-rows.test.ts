import { expect, it } from 'vitest';
import { itemBase, type AttentionItem } from '#shared/attention/item.ts';
import { countRows } from '#shared/attention/rows.ts';
import { buriesTrouble, type Row, rowsOf, updateInPlace } from './steady-rows.ts';

const printer = (id: string) => ({ type: 'printer', id, name: id }) as const;
const plate = (id: string): AttentionItem => ({
  ...itemBase('plate', 'task', printer(id)),
  action: 'clearPlate',
  print: null,
  customers: [],
  destinations: null,
  after: null,
  unconfirmed: null,
  stopped: null,
  substitute: false,
  obstacle: null,
  reason: '',
  noFilament: false,
  spoolFirst: false,
  next: null,
});
const start = (id: string): AttentionItem => ({
  ...itemBase('start', 'task', printer(id)),
  action: 'start',
  job: { id: 'J', name: 'J' },
});
const doubt = (id: string): AttentionItem => ({
  ...itemBase('identity', 'trouble', printer(id)),
  action: 'recognise',
});

const labels = (rows: readonly Row[]) => rows.map(({ item, done }) => (done ? 'done' : item.id));
const ROWS = rowsOf([plate('A'), plate('B'), plate('C')]);

it('keeps every other printer in its place when an item goes or comes', () => {
  const rows = updateInPlace(ROWS, [doubt('D'), plate('B'), plate('C')]);
  expect(labels(rows)).toEqual(['done', 'plate/B', 'plate/C', 'identity/D']);
  expect([ROWS, rows].map(buriesTrouble)).toEqual([false, true]);
});

it("puts a printer's next step where its last one was, even if it comes later", () => {
  const cleared = updateInPlace(ROWS, [plate('A'), plate('C')]);
  const rows = updateInPlace(cleared, [plate('A'), plate('C'), start('B')]);
  expect(labels(rows)).toEqual(['plate/A', 'start/B', 'plate/C']);
});

it('gives a printer one row, and counts rows', () => {
  const items = [doubt('A'), plate('A'), plate('B'), start('B')];
  expect(labels(rowsOf(items))).toEqual(['identity/A', 'plate/B']);
  expect(labels(updateInPlace(ROWS, items))).toEqual(['identity/A', 'plate/B', 'done']);
  expect(countRows(items)).toEqual({ trouble: 1, task: 1, notice: 0 });
});
