/** Import planning must take linear time and yield often. */
import { expect, it, vi } from 'vitest';
import { startStopwatch } from '../testing/stopwatch.ts';
import type { SheetName } from '../contract/import-export.ts';
import { Tables } from '../domain/state/tables.ts';
import { parseCsv } from './csv.ts';
import { planSteps } from './plan.ts';
import { SHEETS } from './sheets/index.ts';
import { spoolmanSteps } from './spoolman.ts';
import { drain } from '../domain/steps.ts';
import { shopOf } from './testing/shops.ts';

const numbers = (count: number) => Array.from({ length: count }, (_, n) => n);
const csv = (header: string, count: number, row: (n: number) => string) =>
  `${header}\n${numbers(count).map(row).join('\n')}\n`;

const table = (name: SheetName, text: string, shop = new Tables()) =>
  planSteps(SHEETS[name], parseCsv(text), shop);

const spoolman = (count: number) =>
  spoolmanSteps(
    {
      filaments: numbers(count).map((id) => ({ id, name: `Colour ${id}`, material: 'PLA', diameter: 1.75 })),
      spools: numbers(count).map((id) => ({ id, filament_id: id, initial_weight: 1_000 })),
    },
    new Tables(),
  );

const stocked = () =>
  shopOf([
    { type: 'filament.create', id: 'F1', material: 'PLA', colour: 'Red' },
    { type: 'spool.create', filament: { id: 'F1' }, totalMg: 90_000_000, remainingMg: 90_000_000 },
  ]);

type Steps = Generator<undefined, Readonly<{ errors: readonly unknown[] }>>;
const FILES: Readonly<Record<string, (count: number) => Steps>> = {
  'new products': (count: number) =>
    table(
      'filament',
      csv('Maker,Material,Colour', count, (n) => `a,PLA,Colour ${n}`),
    ),
  'spools of new products': (count: number) =>
    table(
      'spools',
      csv('Material,Colour,Total', count, (n) => `PLA,Colour ${n},1000`),
    ),
  'equal spools': (count: number) =>
    table(
      'spools',
      csv('Material,Colour,Total', count, () => 'PLA,Red,1000'),
    ),
  jobs: (count: number) => {
    const text = csv('File,Weight,Material,Colour', count, (n) => `${n}.gcode,1,PLA,Red`);
    return table('jobs', text, stocked());
  },
  'Spoolman’s records': spoolman,
};
const files = Object.entries(FILES);
/** Half the election timeout: a longer step could cost the workstation its leadership. */
const MAX_STEP_MS = 250;

/** Counts Map lookups, which any per-row scan of a table or index would multiply. */
function countLookups(plan: () => void): number {
  const get = vi.spyOn(Map.prototype, 'get');
  const has = vi.spyOn(Map.prototype, 'has');
  plan();
  const count = get.mock.calls.length + has.mock.calls.length;
  get.mockRestore();
  has.mockRestore();
  return count;
}

it.each(files)('%s: lookups grow linearly with the row count', (_name, steps) => {
  const lookupsFor = (count: number) => countLookups(() => expect(drain(steps(count)).errors).toEqual([]));
  const baseline = lookupsFor(100);
  expect(lookupsFor(800) / baseline).toBeLessThan(8.5);
});

/** The duration of each step in ms. */
function timesOf(steps: Generator): readonly number[] {
  const times: number[] = [];
  for (;;) {
    const spentMs = startStopwatch();
    const { done } = steps.next();
    times.push(spentMs());
    if (done === true) return times;
  }
}

/** Uses each step's best of three runs, to filter out noise from other processes. */
function longestStep(steps: () => Generator): number {
  const [first = [], ...others] = numbers(3).map(() => timesOf(steps()));
  return Math.max(...first.map((time, index) => Math.min(time, ...others.map((times) => times[index] ?? 0))));
}

it.each(files)('%s: no step blocks the event loop', (_name, steps) => {
  expect(longestStep(() => steps(2_500))).toBeLessThan(MAX_STEP_MS);
});

it('the largest possible header does not block the event loop', () => {
  const header = numbers(198).map((n) => `${'a '.repeat(150)}${n}`);
  expect(longestStep(() => table('printers', `Maker,Model,${header.join()}\na,b\n`))).toBeLessThan(
    MAX_STEP_MS,
  );
});
