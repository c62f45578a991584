import { expect, it } from 'vitest';
import { OFFLINE_REPORT, type PrinterReport } from '#shared/contract/printer-status.ts';
import { isReading } from './readings.ts';

const bed = { heater: 'bed', actual: 60, target: 60 } as const;
const BEFORE: PrinterReport = { ...OFFLINE_REPORT, state: 'printing', progress: 0.5, temperatures: [bed] };

it.each<[string, Partial<PrinterReport>]>([
  ['figures that have moved on', { progress: 0.6, temperatures: [{ ...bed, actual: 59 }] }],
  ['an equal list', { faults: [] }],
  ['a field that is undefined', { progressBasis: undefined }],
])('takes %s for a reading', (_, fields) => {
  const after = { ...BEFORE, ...fields };
  expect([isReading(BEFORE, after), isReading(after, BEFORE)]).toEqual([true, true]);
});

it.each<[string, Partial<PrinterReport>]>([
  ['a state', { state: 'paused' }],
  ['a target', { temperatures: [{ ...bed, target: 0 }] }],
  ['a heater', { temperatures: [{ ...bed, heater: 'nozzle' }] }],
  ['the number of heaters', { temperatures: [] }],
  ['a field that comes or goes', { progressBasis: 'bytes' }],
])('takes a change of %s for an event', (_, fields) => {
  const after = { ...BEFORE, ...fields };
  expect([isReading(BEFORE, after), isReading(after, BEFORE)]).toEqual([false, false]);
});
