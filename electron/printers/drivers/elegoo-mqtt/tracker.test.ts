import { describe, expect, it } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { SimulatedPrinter } from '../../simulator/printer.ts';
import { readRecording } from '../testing/recordings.ts';
import { slotMap } from './canvas.ts';
import { Canvas, type Result } from './messages.ts';
import { runsOf } from './records.ts';
import { statusOf } from './simulator/status.ts';
import { Tracker } from './tracker.ts';
import { needsExternalFixtures } from '../../../test/support/external-fixtures.ts';

const status = (code: unknown, sub_status: unknown, print_status: object = {}, machine: object = {}) => ({
  machine_status: { status: code, sub_status, progress: 0, ...machine },
  print_status: { state: '', filename: '', uuid: '', ...print_status },
});
const PART = { filename: 'part.gcode', uuid: 'one', state: 'printing', current_layer: 9, print_duration: 60 };
const printing = () => status(2, 2075, PART, { progress: 40 });

/** Each step is a whole status, or a delta with its id. Returns the report after each. */
function reportsOf(...steps: (Result | [Result, number])[]): PrinterReport[] {
  const tracker = new Tracker();
  return steps.map((step) => {
    if (Array.isArray(step)) tracker.merge(...step);
    else tracker.replace(step);
    return PrinterReport.parse(tracker.report());
  });
}
const last = (...steps: Parameters<typeof reportsOf>) => reportsOf(...steps).at(-1);

describe('the status captured from a printer', needsExternalFixtures('printers/elegoo'), () => {
  const captured = () =>
    readRecording('elegoo').find(({ note }) => note?.includes('Carbon 2'))?.message as Result;
  const shapeOf = (value: unknown): unknown =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? typeof value
      : Object.fromEntries(Object.entries(value).map(([key, field]) => [key, shapeOf(field)]));

  it('is read as an idle printer', () => {
    expect(last(captured())).toMatchObject({
      state: 'idle',
      file: null,
      outcome: null,
      progress: null,
      faults: [],
      light: true,
      temperatures: [
        { heater: 'nozzle', actual: 27, target: 0 },
        { heater: 'bed', actual: 24, target: 0 },
        { heater: 'chamber', actual: 22, target: null },
      ],
    });
  });

  it('has the fields and the codes of the simulator', () => {
    const simulated = statusOf(new SimulatedPrinter(), { canvases: 1, camera: true });
    expect(shapeOf(simulated)).toEqual(shapeOf(captured()));
    expect(simulated.machine_status).toEqual(captured()['machine_status']);
  });
});

describe('states', () => {
  it.each([0, 3, 5, 9, 10, 11, 12, 15, 99, null, 'odd'])('takes the status %s for busy', (code) => {
    expect(last(status(code, 0))).toMatchObject({ state: 'busy', file: null });
  });

  it.each([
    [2075, 0, 'printing'],
    [1405, 0, 'busy'],
    [2901, 0, 'busy'],
    [1045, 9, 'printing'],
    [1066, 9, 'printing'],
    [2501, 9, 'busy'],
    [2502, 9, 'paused'],
    [2505, 9, 'paused'],
    [2503, 9, 'busy'],
  ])('takes the sub-status %i in layer %i for %s', (sub, current_layer, state) => {
    const report = last(status(2, sub, { ...PART, current_layer }));
    expect(report).toMatchObject({ state, file: 'part.gcode', outcome: null });
  });

  it('keeps a paused print while filament is loaded', () => {
    const loading = status(3, 1134, { ...PART, state: 'paused' });
    expect(last(loading)).toMatchObject({
      busyWith: { kind: 'filament' },
      file: 'part.gcode',
      outcome: null,
    });
  });

  it('reads numbers that are strings, and loses only a garbled field', () => {
    const odd = { extruder: { temperature: '210.5', target: {} }, heater_bed: 7, led: null };
    expect(
      last({ ...status('2', '2075', { ...PART, current_layer: -1 }, { progress: '40' }), ...odd }),
    ).toMatchObject({
      state: 'printing',
      progress: 0.4,
      layer: null,
      light: null,
      temperatures: [{ heater: 'nozzle', actual: 210.5, target: null }],
    });
  });

  it('shows the Canvas as run out only in a pause, and the most serious fault first', () => {
    const faults = (sub: number, ...exception_status: number[]) =>
      last(status(2, sub, PART, { exception_status }))?.faults.map(({ kind }) => kind);
    expect(faults(1066, 1211)).toEqual([]);
    expect(faults(2505, 4711, 1211, 104)).toEqual(['temperature', 'runout', 'other']);
  });
});

describe('runs', () => {
  it('does not take a start for the previous print, whose name and result no delta replaces', () => {
    const done = status(1, 0, { ...PART, state: 'complete' }, { progress: 100 });
    const next = { filename: 'next.gcode', uuid: 'two', state: 'complete', print_duration: 0 };
    expect(
      reportsOf(
        done,
        [{ machine_status: { status: 2, sub_status: 2075 } }, 1],
        status(2, 1405, next, { progress: 100 }),
      ),
    ).toMatchObject([
      { state: 'idle', file: 'part.gcode', outcome: 'done' },
      { state: 'busy', file: null, outcome: null },
      { state: 'busy', file: 'next.gcode', runId: 'two', outcome: null, progress: 0 },
    ]);
  });

  it.each([
    [2077, 'done', 1],
    [2503, 'cancelled', 0.4],
    [2504, 'cancelled', 0.4],
  ])(
    'remembers the code %i, the name and the progress when the printer forgets them',
    (sub_status, outcome, progress) => {
      const reports = reportsOf(
        printing(),
        [{ machine_status: { sub_status, progress: 0 } }, 1],
        status(1, 0),
        status(1, 0),
      );
      expect(reports.at(-1)).toMatchObject({
        state: 'idle',
        file: 'part.gcode',
        outcome,
        progress,
        layer: 9,
      });
    },
  );

  it('has a result, but is not idle, while the job lingers', () => {
    expect(last(printing(), status(2, 2077, PART))).toMatchObject({ state: 'busy', outcome: 'done' });
  });

  it('invents no ending for a print that vanishes at 100%, nor a name for a result', () => {
    const blank = { state: 'idle', file: null, outcome: null };
    expect(last(status(2, 2075, PART, { progress: 100 }), status(1, 0))).toMatchObject(blank);
    expect(last(status(1, 2077, { state: 'complete' }))).toMatchObject(blank);
  });

  it('does not carry an ending over to the next run of the file', () => {
    const ended: [Result, number] = [{ machine_status: { sub_status: 2077 } }, 1];
    expect(last(printing(), ended, status(1, 0), printing(), status(1, 0))?.outcome).toBeNull();
  });

  it.each([
    ['an emergency stop', status(14, 0), 'emergencyStop'],
    ['a stop because of a heater', status(2, 2504, PART, { exception_status: [103] }), 'temperature'],
    ['an error', status(1, 0, { state: 'error' }, { exception_status: [304] }), 'other'],
  ])('fails a print after %s', (_, ending, kind) => {
    expect(last(printing(), ending)).toMatchObject({
      file: 'part.gcode',
      outcome: 'failed',
      faults: [{ kind }],
    });
  });

  it('holds the run still after a gap in the ids, but not when they repeat or start again', () => {
    const at = (progress: number, id: number): [Result, number] => [{ machine_status: { progress } }, id];
    const reports = reportsOf(printing(), at(41, 7), at(42, 7), at(43, 0), at(44, 1), at(2, 3), at(3, 4));
    expect(reports.map(({ progress }) => progress)).toEqual([0.4, 0.41, 0.42, 0.43, 0.44, 0.44, 0.44]);
  });
});

it('numbers trays by their ids, whatever their order, and skips what it cannot read', () => {
  const tracker = new Tracker();
  const tray = (tray_id: unknown, code: number) => ({ tray_id, status: code, filament_color: '#FF00AA' });
  tracker.canvas = Canvas.parse({
    canvas_list: [
      { canvas_id: 0, connected: 0, tray_list: [tray(0, 1)] },
      { canvas_id: 1, connected: 1, tray_list: [tray('2', 1), tray('x', 1), tray(0, 7)] },
    ],
  });
  tracker.merge({ canvas_info: { active_canvas_id: 1, active_tray_id: 2, canvas_list: [{}] } }, 1);
  expect(tracker.report().trays).toMatchObject([
    { slot: 5, label: 'B1', loaded: null, feeding: false },
    { slot: 7, label: 'B3', loaded: true, colourHex: '#ff00aa', feeding: true },
  ]);
});

it('numbers a Canvas without an id by its place, and does not take an unreadable one for none', () => {
  const tray_list = [{ tray_id: 2, status: 1 }];
  const canvas = Canvas.parse({ canvas_list: [{ tray_list }, { tray_list }] });
  expect(slotMap(canvas, [{ tool: 0, slot: 7 }])).toEqual([{ t: 0, canvas_id: 1, tray_id: 2 }]);
  for (const unit of [
    { canvas_id: 'odd', tray_list },
    { canvas_id: 0, connected: 1, tray_list: 'odd' },
    'odd',
  ])
    expect(() => slotMap(Canvas.safeParse({ canvas_list: [unit] }).data ?? null, [])).toThrow('trayMissing');
});

it('takes only the two known codes in the history for endings', () => {
  const task = (task_status: number, end_time = 20) => ({
    task_name: 'a',
    task_status,
    begin_time: 5,
    end_time,
  });
  const history = { history_task_list: [task(1), task(2), task(3), 'odd', task(1, 0)] };
  const outcomes = (mayBePrinting: boolean) => runsOf(history, mayBePrinting).map(({ outcome }) => outcome);
  expect(outcomes(true)).toEqual(['done', 'cancelled', 'interrupted']);
  expect(outcomes(false)).toEqual(['done', 'cancelled', 'interrupted', 'interrupted']);
  expect(() => runsOf({}, false)).toThrow('badResponse');
});
