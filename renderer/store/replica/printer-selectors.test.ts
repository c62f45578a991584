import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '#shared/lib/time.ts';
import { aPrint, aPrinter, table } from '../../test/support/records.ts';
import { freeSince, lastPrintOn, printersInOrder, slotsOf, getPrinterState } from './printer-selectors.ts';

it('derives the display state of a printer', () => {
  expect(getPrinterState(aPrinter())).toBe('free');
  expect(getPrinterState(aPrinter({ print: 'P-0001' }))).toBe('printing');
  expect(getPrinterState(aPrinter({ state: 'plate' }))).toBe('plate');
  expect(getPrinterState(aPrinter({ state: 'maintenance' }))).toBe('maintenance');
  expect(getPrinterState(aPrinter({ state: 'maintenance', print: 'P-0001' }))).toBe('printing');
  expect(getPrinterState(aPrinter({ retired: true, state: 'plate' }))).toBe('retired');
});

it('sorts printers in natural order, with retired ones last', () => {
  const printers = table(
    aPrinter({ id: 'P-10' }),
    aPrinter({ id: 'P-1', retired: true }),
    aPrinter({ id: 'P-2', print: 'P-0001' }),
  );
  expect(printersInOrder(printers).map(({ id }) => id)).toEqual(['P-2', 'P-10', 'P-1']);
});

describe('freeSince', () => {
  const printer = aPrinter({ createdAt: 100 });

  it('returns the end of the last print, regardless of table order', () => {
    const prints = table(
      aPrint({ id: '2', endedAt: 500, startedAt: 400 }),
      aPrint({ id: '1', endedAt: 300 }),
      aPrint({ id: '3', endedAt: 900, printer: 'XL-1' }),
    );
    expect(freeSince(prints, printer)).toBe(500);
  });

  it('returns the creation time if the printer never printed', () => {
    expect(freeSince(table(aPrint({ endedAt: null })), printer)).toBe(100);
  });
});

it('finds the last print that has ended', () => {
  const printer = aPrinter({ state: 'plate' });
  const done = aPrint({ id: '1', endedAt: 300, outcome: 'done' });
  const failed = aPrint({ id: '2', endedAt: 500, outcome: 'failed' });
  expect(lastPrintOn(table(failed, done), printer.id)).toBe(failed);
  expect(lastPrintOn(table(aPrint()), printer.id)).toBeUndefined();
});

it('finds the last print by id, even if the clock was set back', () => {
  const before = aPrint({ id: 'PR-0009', startedAt: 3 * HOUR_MS, endedAt: 4 * HOUR_MS, outcome: 'done' });
  const after = aPrint({
    id: 'PR-0010',
    startedAt: 3.1 * HOUR_MS,
    endedAt: 3.2 * HOUR_MS,
    outcome: 'failed',
  });
  expect(lastPrintOn(table(after, before), before.printer)).toBe(after);
});

it('lists every slot, including empty ones', () => {
  expect(slotsOf(aPrinter({ slots: 2, loaded: [null, 'S-1'] }))).toEqual([
    { slot: 1, spool: null },
    { slot: 2, spool: 'S-1' },
  ]);
  expect(slotsOf(aPrinter({ slots: 1 }))).toEqual([{ slot: 1, spool: null }]);
});
