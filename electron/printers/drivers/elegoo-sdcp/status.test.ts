import { describe, expect, it } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { latchingFaults, standingFault } from '#shared/domain/machines/status.ts';
import { elegooSdcp } from '#shared/drivers/elegoo-sdcp.ts';
import { webPageOf } from '#shared/drivers/web-page.ts';
import { SimulatedPrinter } from '../../simulator/printer.ts';
import { readRecording } from '../testing/recordings.ts';
import { traysOf } from './canvas.ts';
import { elegooSdcpDiscovery } from './discovery.ts';
import { JobFlag, STUCK_MS } from './job-flag.ts';
import { Canvas, EXTRUSION, Status } from './messages.ts';
import { Firmware } from './simulator/firmware.ts';
import { Tracker } from './tracker.ts';
import { needsExternalFixtures } from '../../../test/support/external-fixtures.ts';

const status = (CurrentStatus: unknown, info: object, rest = {}) =>
  Status.parse({ CurrentStatus, PrintInfo: info, ...rest });
const NAMED = { Filename: 'a.gcode', TaskId: 'A' };
const CLEARED = { Filename: '', TaskId: '', Progress: 0 };
const PRINTING = status([1], { ...NAMED, Status: 13, Progress: 40, CurrentTicks: 50, TotalTicks: 100 });

/** The report after these statuses. `latest` is what the history says. */
function after(statuses: readonly Status[], latest: Parameters<Tracker['name']>[1] = null) {
  const tracker = new Tracker();
  for (const reported of statuses) tracker.observe(reported);
  const last = statuses.at(-1)!;
  tracker.name(last, latest);
  return PrinterReport.parse(tracker.report(last));
}

describe('the captured status', needsExternalFixtures('printers/elegoo'), () => {
  const captured = () => readRecording('elegoo')[0]!.message;

  it('is read', () => {
    expect(after([Status.parse(captured())])).toMatchObject({
      state: 'printing',
      file: 'tower.gcode',
      runId: '00000000-0000-4000-8000-000000000001',
      progress: 0.09,
      layer: 34,
      layers: 438,
      elapsedSeconds: 365,
      remainingSeconds: 4139,
      outcome: null,
      faults: [],
      filamentUsedMm: null,
      speedPercent: 100,
      temperatures: [
        { heater: 'nozzle', actual: 255.01, target: 255 },
        { heater: 'bed', actual: 50.04, target: 50 },
        { heater: 'chamber', actual: 29.2, target: null },
      ],
    });
  });

  it('has the same fields, types and codes as the simulated one', () => {
    const printer = new SimulatedPrinter();
    printer.store('tower.gcode');
    printer.start('tower.gcode');
    const simulated = new Firmware(
      printer,
      { port: 0, secret: '', identity: 'A', name: '' },
      () => 0,
    ).status();
    const shape = (value: unknown): unknown =>
      JSON.parse(JSON.stringify(value), (_, field: unknown) =>
        typeof field === 'object' ? field : typeof field,
      );
    expect(shape(simulated)).toEqual(shape(captured()));
    const { CurrentStatus, PrintInfo } = simulated;
    expect(captured()).toMatchObject({ CurrentStatus, PrintInfo: { Status: PrintInfo.Status } });
  });
});

describe('states', () => {
  it.each([1, 5, 7, 10, 11, 12, 15, 16, 17, 18, 19, 20, 21, 22, 25, 99])(
    'takes %i for part of a print',
    (code) => {
      for (const activity of [0, 1]) {
        const report = after([status([activity], { ...NAMED, Status: code })]);
        expect(report).toMatchObject({ state: 'busy', file: 'a.gcode', outcome: null });
      }
    },
  );

  it.each([
    [[0], 99, 'other', '99'],
    [[0], 'soon', 'other', ''],
    [[1], 0, 'other', ''],
    [[0, 2], 0, 'other', ''],
    [[5], 9, 'calibrating', ''],
    [[10], 0, 'filament', ''],
    [[42], 0, 'other', '42'],
    ['idle', 0, 'other', ''],
  ])('is busy with the activity %j and the code %j', (activity, code, kind, text) => {
    const report = after([status(activity, { ...CLEARED, Status: code })]);
    expect(report).toMatchObject({ state: 'busy', busyWith: { kind, text }, file: null });
  });

  describe('with the code for a print at rest', () => {
    const RESTING = status([1], { ...CLEARED, Status: 9 });
    function stateAfter(...statuses: Status[]) {
      const flag = new JobFlag();
      return after(statuses.map((reported, index) => flag.correct(reported, index * STUCK_MS))).state;
    }

    it('is idle after a while if the printer never clears it', () => {
      expect([stateAfter(RESTING), stateAfter(RESTING, RESTING)]).toEqual(['busy', 'idle']);
      expect(stateAfter(RESTING, RESTING, PRINTING, status([1], { ...NAMED, Status: 8 }))).toBe('idle');
    });

    it('is busy if the printer has cleared it before, or names a new file', () => {
      expect(stateAfter(status([0], { Status: 0 }), RESTING, RESTING)).toBe('busy');
      expect(stateAfter(RESTING, RESTING, status([1], { ...NAMED, Status: 9 }))).toBe('busy');
    });
  });

  it('is idle after preheating without a print', () => {
    expect(after([status([0], { ...CLEARED, Status: 20 })])).toMatchObject({ state: 'idle', outcome: null });
  });

  it('keeps the rest of a status that has odd fields', () => {
    const info = { Status: '13', Filename: 'a.gcode', Progress: '250', CurrentLayer: -4, [EXTRUSION]: 12.5 };
    expect(after([status(1, info, { TempOfNozzle: '210.5', TempOfHotbed: {} })])).toMatchObject({
      state: 'printing',
      progress: 1,
      layer: null,
      filamentUsedMm: 12.5,
      temperatures: [{ heater: 'nozzle', actual: 210.5, target: null }],
    });
  });

  it('holds the printer after an error, and lets a person release it once the print is over', () => {
    const over = after([PRINTING, status([0], { ...CLEARED, Status: 14 })]);
    expect(over).toMatchObject({ state: 'idle', file: 'a.gcode', outcome: 'failed' });
    expect([latchingFaults(over).length, standingFault(over)]).toEqual([1, undefined]);
    expect(after([PRINTING, status([1], { ...NAMED, Status: 14 })]).state).toBe('error');
  });
});

describe('results', () => {
  const DONE = status([0], { ...CLEARED, Status: 9, CurrentTicks: 99, TotalTicks: 100 });
  const STOPPED = status([0], { ...CLEARED, Status: 8, CurrentTicks: 30, TotalTicks: 100 });
  const EARLIER = { file: 'old.gcode', runId: 'O', outcome: 'done' };

  it('names the print that it saw, with its last progress', () => {
    expect(after([PRINTING, DONE, DONE])).toMatchObject({ file: 'a.gcode', runId: 'A', progress: 1 });
    expect(after([PRINTING, STOPPED], EARLIER)).toMatchObject({ file: 'a.gcode', progress: 0.4 });
  });

  it('does not give that name to a later result', () => {
    expect(after([PRINTING, DONE, STOPPED])).toMatchObject({
      file: null,
      outcome: 'cancelled',
      progress: 0.3,
    });
    expect(after([PRINTING, status([0], { Status: 0 }), DONE])).toMatchObject({
      file: null,
      outcome: 'done',
    });
  });

  it('takes a name from the history only if that has the same ending', () => {
    expect(after([DONE], EARLIER)).toMatchObject({ file: 'old.gcode', runId: 'O', outcome: 'done' });
    expect(after([STOPPED], EARLIER)).toMatchObject({ file: null, outcome: 'cancelled' });
    expect(after([STOPPED], { ...EARLIER, outcome: 'interrupted' }).file).toBeNull();
  });

  it('gives a print that is starting neither the last result nor the last figures', () => {
    const next = { Filename: 'b.gcode', TaskId: 'B', Progress: 100, CurrentTicks: 99, TotalTicks: 100 };
    for (const latest of [null, { file: 'b.gcode', runId: 'B', outcome: 'interrupted' }]) {
      const report = after([PRINTING, DONE, status([1], { ...next, Status: 9 })], latest);
      expect(report).toMatchObject({ state: 'busy', outcome: null });
    }
    expect(after([PRINTING, DONE, status([1], { ...next, Status: 16 })])).toMatchObject({
      file: 'b.gcode',
      outcome: null,
      progress: null,
      elapsedSeconds: null,
    });
  });

  it('keeps the figures of a print that heats up again after a pause', () => {
    expect(after([PRINTING, status([1], { ...NAMED, Status: 16, Progress: 41 })]).progress).toBe(0.41);
  });
});

it('reads the trays of a Canvas, and leaves out what cannot be printed from', () => {
  const tray = (tray_id: unknown, state: number, filament_type = 'PLA') => ({
    tray_id,
    status: state,
    filament_type,
    filament_color: '#2850DF',
  });
  const canvas_list = [
    { canvas_id: 1, connected: 1, tray_list: [tray(0, 2), tray(1, 7)] },
    { canvas_id: 0, connected: 1, tray_list: [tray(0, 0), tray(1, 1, '?'), tray('x', 1), tray(4, 1)] },
    { canvas_id: 2, connected: 0, tray_list: [tray(0, 1)] },
  ];
  expect(traysOf(Canvas.parse({ active_canvas_id: 0, active_tray_id: 0, canvas_list }))).toMatchObject([
    { slot: 1, label: 'A1', loaded: false, material: null, colourHex: null, feeding: false },
    { slot: 2, label: 'A2', loaded: true, material: null, colourHex: null },
    { slot: 5, label: 'B1', loaded: true, material: 'PLA', colourHex: '#2850df', feeding: true },
    { slot: 6, label: 'B2', loaded: null },
  ]);
});

it('finds a Centauri Carbon, but no resin printer and no garbage', () => {
  const read = (text: string) => elegooSdcpDiscovery.udp![0]!.read(Buffer.from(text), '192.0.2.7');
  const answer = (MachineName: string, MainboardID = '0a1b') =>
    read(
      JSON.stringify({ Id: '', Data: { Name: 'Left', MachineName, MainboardID, MainboardIP: '10.0.0.1' } }),
    );
  expect(answer('Centauri Carbon')).toEqual({ url: 'ws://192.0.2.7', name: 'Left', serial: '0a1b' });
  expect([answer('Saturn 4 Ultra'), answer('Centauri Carbon', '../'), read('M99999')]).toEqual([
    null,
    null,
    null,
  ]);
});

it('links to the printer’s web page', () => {
  expect(webPageOf(elegooSdcp, 'ws://carbon.local:4040?camera=1')).toBe('http://carbon.local');
});
