import { beforeEach, describe, expect, it, vi } from 'vitest';
import { create } from 'zustand';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { ShopTables } from '#shared/domain/state/tables.ts';
import { aJob, aPrinter } from '../../test/support/records.ts';
import { throttleTables, mayAffectQueue } from './queue-store.ts';
import { withChanges } from '../../store/replica/tables.ts';

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

const shopOf = (printer: Printer) =>
  withChanges(new ShopTables(), [{ table: 'printers', id: printer.id, entity: printer }]);

function setup(costMs: number) {
  const source = create<Readonly<{ tables: Shop }>>()(() => ({ tables: new ShopTables() }));
  const throttled = throttleTables(source, () => costMs);
  let updates = 0;
  throttled.subscribe(() => (updates += 1));
  let changes = 0;
  const change = () => source.setState({ tables: shopOf(aPrinter({ slots: 1 + (changes += 1) })) });
  return { source, throttled, change, updates: () => updates };
}

it('forwards every change while computing the queue is cheap', () => {
  const { source, throttled, change, updates } = setup(2);
  for (let n = 1; n <= 3; n++) {
    change();
    expect([updates(), throttled.getState().tables]).toEqual([n, source.getState().tables]);
  }
});

it('batches changes when it is expensive, and ends on the latest', () => {
  const { source, throttled, change, updates } = setup(100);
  for (let n = 0; n < 20; n++) {
    change();
    vi.advanceTimersByTime(50);
  }
  // One second of changes on a 20% time budget.
  expect(updates()).toBe(2);
  vi.runAllTimers();
  expect(throttled.getState().tables).toBe(source.getState().tables);
});

describe('mayAffectQueue', () => {
  const printer = aPrinter({ loaded: ['S-1'] });
  const before = shopOf(printer);
  const after = (entity: Printer | null) =>
    withChanges(before, [{ table: 'printers', id: printer.id, entity }]);

  it('is true for any field that the rules may read', () => {
    expect(mayAffectQueue(before, after(aPrinter({ loaded: ['S-2'] })))).toBe(true);
    expect(mayAffectQueue(before, after({ ...printer, retired: true }))).toBe(true);
    expect(mayAffectQueue(before, after(null))).toBe(true);
    const withJob = withChanges(before, [{ table: 'jobs', id: 'J-1', entity: aJob({ id: 'J-1' }) }]);
    expect(mayAffectQueue(before, withJob)).toBe(true);
  });

  it('is false for notes', () => {
    expect(mayAffectQueue(before, after(aPrinter({ loaded: ['S-1'], note: 'nozzle 215 °C' })))).toBe(false);
    expect(mayAffectQueue(before, before)).toBe(false);
  });
});
