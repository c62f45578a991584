import { describe, expect, it } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { latchingFaults } from '#shared/domain/machines/status.ts';
import { follow, NEW_TRACK } from '../../usage/track.ts';
import { modelOf } from './machine.ts';
import { Detail } from './messages.ts';
import { toReport } from './status.ts';

const FILE = 'a.gcode';
const PRINTING = {
  pid: 36,
  status: 'printing',
  errorCode: '',
  printFileName: FILE,
  printProgress: 0.25,
  printLayer: 75,
  targetPrintLayer: 552,
  printDuration: 1160,
  estimatedTime: 3000,
  rightTemp: 220.1,
  rightTargetTemp: 220,
  nozzleModel: '0.4mm',
  remainingDiskSpace: 5,
};
const reportOf = (fields: object) => PrinterReport.parse(toReport(Detail.parse({ ...PRINTING, ...fields })));

it.each([
  ['ready', { state: 'idle', file: null, outcome: null, progress: null }],
  ['heating', { state: 'busy', busyWith: { kind: 'heating' }, file: FILE, progress: null, layer: null }],
  ['calibrate_doing', { state: 'busy', busyWith: { kind: 'calibrating' } }],
  ['printing', { state: 'printing', progress: 0.25, elapsedSeconds: 1160, remainingSeconds: 3000 }],
  ['pausing', { state: 'printing' }],
  ['pause', { state: 'paused', faults: [] }],
  ['paused', { state: 'paused' }],
  ['canceling', { state: 'busy', outcome: 'cancelled', progress: 0.25 }],
  ['cancel', { state: 'idle', file: FILE, outcome: 'cancelled', progress: 0.25 }],
  ['cancelled', { state: 'idle', outcome: 'cancelled' }],
  ['completed', { state: 'idle', file: FILE, outcome: 'done', remainingSeconds: null }],
  ['unzipping', { state: 'busy', busyWith: { kind: 'other', text: 'unzipping' } }],
  [undefined, { state: 'busy' }],
  [7, { state: 'busy' }],
])('reads the state %s', (status, expected) => {
  expect(reportOf({ status })).toMatchObject(expected);
});

describe('errors', () => {
  it.each([
    ['error', 'E0007', { state: 'error', outcome: 'failed' }, 'temperature'],
    ['error', 'E0002', { state: 'error', outcome: 'failed' }, 'firmware'],
    ['error', 'E0104', { state: 'error', file: FILE, outcome: null }, 'other'],
    ['error', '', { state: 'error', outcome: null }, 'other'],
    ['cancel', 'E0009', { state: 'idle', outcome: 'failed' }, 'temperature'],
    ['ready', 'E0016', { state: 'idle', faults: [{ past: true }] }, 'temperature'],
    ['error', 'E0018', { state: 'paused', faults: [{ kind: 'runout' }] }, undefined],
    ['pause', 'E0163', { state: 'paused', faults: [{ code: 'E0163' }] }, undefined],
    ['cancel', 'E0018', { outcome: 'cancelled', faults: [] }, undefined],
  ])('%s with %s', (status, errorCode, expected, holdsWith) => {
    const report = reportOf({ status, errorCode });
    expect(report).toMatchObject(expected);
    expect(latchingFaults(report)[0]?.kind).toBe(holdsWith);
  });

  it('does not blame a print that was already complete', () => {
    expect(reportOf({ status: 'error', errorCode: 'E0007', printProgress: 1 }).outcome).toBeNull();
  });
});

it('reads numbers in strings, and loses only the field that is odd', () => {
  const odd = [null, -1, 'x', '', {}, [], 'y'.repeat(10_000)];
  for (const field of Object.keys(Detail.shape).filter((name) => name !== 'status' && name !== 'pid'))
    for (const value of odd) expect(reportOf({ [field]: value }).state).toBe('printing');
  expect(reportOf({ printProgress: '0.5', printLayer: '', rightTemp: '21.5' })).toMatchObject({
    progress: 0.5,
    layer: null,
    temperatures: [{ actual: 21.5 }],
  });
  expect(reportOf({ printProgress: 45, remainingDiskSpace: -1 })).toMatchObject({
    progress: null,
    storage: { freeBytes: null },
  });
});

it('keeps the slots in place if one is garbled or they come in another order', () => {
  const slotInfos = [{ slotId: '4', hasFilament: 1, materialName: 'PLA', materialColor: 'F72224' }, 'x'];
  const { trays } = reportOf({ pid: '0026', hasMatlStation: 1, matlStationInfo: { slotInfos } });
  expect(trays.map(({ loaded }) => loaded)).toEqual([null, null, null, true]);
  expect(trays[3]).toMatchObject({ slot: 4, colourHex: '#f72224', feeding: null });
});

it('is busy while it loads filament', () => {
  const stateAt = (stateStep: number) =>
    reportOf({ pid: 38, status: 'ready', matlStationInfo: { stateAction: 1, stateStep } }).state;
  expect([2, 6].map(stateAt)).toEqual(['busy', 'idle']);
});

it('places a print by its progress, which counts bytes, and not by its layer', () => {
  const sample = {
    report: reportOf({ status: 'cancel' }),
    ending: 'stopped',
    at: 0,
    previous: null,
  } as const;
  expect(follow(NEW_TRACK, sample).mark?.fileShare).toBe(0.25);
});

it('tells the model from the product id', () => {
  const model = (pid: unknown) => modelOf(Detail.parse({ pid }));
  expect([35, '0024', '0026', undefined].map(model)).toEqual([
    'Adventurer 5M',
    'Adventurer 5M Pro',
    'AD5X',
    null,
  ]);
  expect(() => model(0x25)).toThrow('unsupportedModel');
});
