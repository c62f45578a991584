import { beforeEach, describe, expect, it, vi } from 'vitest';
import { create } from 'zustand';
import type { Printer, Shop } from '../../shared/domain/model.ts';
import { ShopTables } from '../../shared/domain/tables.ts';
import { aJob, aPrinter } from '../testing/records.ts';
import { calmed, mayMatter } from './queue.ts';
import { withChanges } from './tables.ts';

beforeEach(() => {
  vi.useFakeTimers();
  return () => vi.useRealTimers();
});

const shopOf = (printer: Printer) =>
  withChanges(new ShopTables(), [{ table: 'printers', id: printer.id, entity: printer }]);

function followed(costMs: number) {
  const source = create<Readonly<{ tables: Shop }>>()(() => ({ tables: new ShopTables() }));
  const calm = calmed(source, () => costMs);
  let told = 0;
  calm.subscribe(() => (told += 1));
  let changes = 0;
  const change = () => source.setState({ tables: shopOf(aPrinter({ slots: 1 + (changes += 1) })) });
  return { source, calm, change, told: () => told };
}

it("forwards every change while computing the queue is cheap", () => {
  const { source, calm, change, told } = followed(2);
  for (let n = 1; n <= 3; n++) {
    change();
    expect([told(), calm.getState().tables]).toEqual([n, source.getState().tables]);
  }
});

it("batches changes when it is expensive, and ends on the latest", () => {
  const { source, calm, change, told } = followed(100);
  for (let n = 0; n < 20; n++) {
    change();
    vi.advanceTimersByTime(50);
  }
  // One second of changes on a 20% time budget.
  expect(told()).toBe(2);
  vi.runAllTimers();
  expect(calm.getState().tables).toBe(source.getState().tables);
});

describe("mayAffectQueue", () => {
  const printer = aPrinter({ loaded: ['S-1'] });
  const before = shopOf(printer);
  const after = (entity: Printer | null) =>
    withChanges(before, [{ table: 'printers', id: printer.id, entity }]);

  it("is true for any field that the rules may read", () => {
    expect(mayMatter(before, after(aPrinter({ loaded: ['S-2'] })))).toBe(true);
    expect(mayMatter(before, after({ ...printer, retired: true }))).toBe(true);
    expect(mayMatter(before, after(null))).toBe(true);
    const withJob = withChanges(before, [{ table: 'jobs', id: 'J-1', entity: aJob({ id: 'J-1' }) }]);
    expect(mayMatter(before, withJob)).toBe(true);
  });

  it("is false for notes", () => {
    expect(mayMatter(before, after(aPrinter({ loaded: ['S-1'], note: 'nozzle 215 °C' })))).toBe(false);
    expect(mayMatter(before, before)).toBe(false);
  });
});
