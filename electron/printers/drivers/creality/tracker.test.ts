import { describe, expect, it } from 'vitest';
import { PrinterReport } from '#shared/contract/printer-status.ts';
import { type Run, trackRun } from '../../print-loop/runs.ts';
import { readRecording } from '../testing/recordings.ts';
import { Frame } from './messages.ts';
import { reportOf } from './report.ts';
import { RENAME_MS, Tracker } from './tracker.ts';
import { needsExternalFixtures } from '../../../test/support/external-fixtures.ts';

/** Settles each ending at once, which is the worst case. A number lets that many ms pass. */
function replay(frames: readonly (Frame | number)[]) {
  const tracker = new Tracker();
  const runs: Run[] = [];
  let now = 0;
  const reports = frames.map((frame) => {
    if (typeof frame === 'number') now += frame;
    tracker.receive(typeof frame === 'number' ? {} : frame, now);
    if (tracker.isEnding(now)) tracker.settle();
    const report = PrinterReport.parse(reportOf(tracker));
    const run = trackRun(runs.at(-1) ?? null, report);
    if (run) runs[run.number - 1] = run;
    return report;
  });
  return { reports, last: reports.at(-1), runs: runs.map(({ file, outcome }) => `${file} ${outcome}`) };
}

const permutations = <T>(items: readonly T[]): T[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, index) => permutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest]));

const path = (name: string) => `/usr/data/printer_data/gcodes/${name}`;
const DONE = {
  state: 2,
  deviceState: 0,
  printFileName: path('old'),
  printStartTime: 100,
  printProgress: 100,
  usedMaterialLength: 900,
};
const PRINTING = { ...DONE, state: 1, deviceState: 1, printProgress: 40 };
const history = (id: number, name: string, printfinish: number, usagetime = 0) => ({
  historyList: [{ id, filename: path(name), printfinish, usagetime }],
});

describe('the capture of a K2 Pro', needsExternalFixtures('printers/creality'), () => {
  const frames = () =>
    readRecording('creality').flatMap(({ ws, message }) => (ws === 'received' ? [Frame.parse(message)] : []));

  it('shows the earlier result, and then one new print without an ending', () => {
    const { reports, runs, last } = replay(frames());
    expect(runs).toEqual(['earlier.gcode done', 'benchy.gcode null']);
    expect(reports[2]).toMatchObject({
      state: 'idle',
      filamentUsedMm: 70265.07870904868,
      elapsedSeconds: 29455,
    });
    for (const report of reports.slice(3)) {
      expect(report).toMatchObject({
        outcome: null,
        file: expect.toBeOneOf([null, 'benchy.gcode']) as string,
      });
      expect(report.state).not.toBe('idle');
      expect(report.progress ?? 0).toBeLessThan(0.02);
    }
    expect(last).toMatchObject({
      state: 'printing',
      runId: '1786160387',
      progress: 0.01,
      remainingSeconds: 1247,
    });
  });

  it('has four slots and a holder, and says that the print has no filament', () => {
    const { last } = replay(frames());
    expect(last?.trays.map(({ colourHex }) => colourHex).join()).toBe('#ffffff,#72a530,#9ea7ae,#fff014,');
    expect(last).toMatchObject({ units: [{ humidityPercent: 55 }], faults: [{ kind: 'filament' }] });
  });

  const FINISHED = [
    { printProgress: 60 },
    { materialStatus: 0 },
    { printProgress: 100 },
    { state: 2, deviceState: 0 },
  ];

  it('takes the success of that print for a failure that used next to nothing', () => {
    const { historyList } = history(1786160387, 'benchy.gcode', 1, 1300);
    const { last, runs } = replay([
      ...frames(),
      { printProgress: 30, usedMaterialLength: 1500, layer: 40 },
      ...FINISHED,
      { historyList: historyList.map((entry) => ({ ...entry, usagematerial: 5000 })) },
    ]);
    expect(runs.at(-1)).toBe('benchy.gcode failed');
    expect(last).toMatchObject({
      progress: 0.01,
      layer: null,
      filamentUsedMm: null,
      faults: [{ past: true }],
    });
  });

  it('believes that success if filament arrives at once', () => {
    expect(replay([...frames(), { materialStatus: 0 }, ...FINISHED]).runs.at(-1)).toBe('benchy.gcode done');
  });

  it('invents no ending for a connection that opens after any frame', () => {
    const all = frames();
    for (let count = 1; count <= all.length; count++) {
      const greeting = Object.assign({}, ...all.slice(0, count)) as Frame;
      const { runs } = replay([greeting, ...all.slice(count), RENAME_MS]);
      expect(runs.filter((run) => run !== 'earlier.gcode done')).toEqual(['benchy.gcode null']);
    }
  });
});

describe('a start', () => {
  const steps = [{ state: 1 }, { deviceState: 1 }, { printProgress: 0 }, { printStartTime: 200 }];

  it.each([0, 2, 4])('is one new run after state %i, whatever the order of its frames', (state) => {
    for (const order of permutations<Frame>([...steps, { printFileName: path('new') }])) {
      const { runs, reports, last } = replay([{ ...DONE, state }, ...order]);
      expect(runs.slice(1)).toEqual(['new null']);
      expect(last).toMatchObject({ state: 'printing', runId: '200' });
      for (const report of reports.filter(({ file }) => file === 'new'))
        expect([report.progress ?? 0, report.filamentUsedMm, report.runId ?? '200']).toEqual([
          0,
          null,
          '200',
        ]);
    }
  });

  it.each([[history(200, 'old', 0)], [RENAME_MS]])(
    'of the same file is a run once that is sure: %j',
    (proof) => {
      expect(replay([DONE, ...steps]).last).toMatchObject({ state: 'busy', file: null });
      expect(replay([DONE, ...steps, proof]).last).toMatchObject({
        state: 'printing',
        file: 'old',
        runId: '200',
      });
    },
  );

  it('leaves the last result alone if it comes to nothing', () => {
    expect(replay([DONE, { state: 9 }, { printProgress: 0 }, { state: 4 }]).runs).toEqual(['old done']);
  });

  it('goes on during a long self-test in which the state is still the old one', () => {
    const { last } = replay([DONE, { printFileName: path('new'), deviceState: 1 }, 300_000]);
    expect(last).toMatchObject({ state: 'busy', file: 'new', outcome: null });
  });
});

describe('an ending', () => {
  it.each<[Frame, PrinterReport['outcome']]>([
    [{ state: '2' }, 'done'],
    [{ state: 2, printFileName: '', printStartTime: 0 }, 'done'],
    [{ state: 0, printProgress: 100 }, 'done'],
    [{ state: 0, printProgress: 100, ...history(100, 'old', 0) }, null],
    [{ state: 0 }, null],
    [{ state: 0, ...history(100, 'old', 0, 60) }, 'cancelled'],
    [{ state: 3 }, 'failed'],
    [{ state: 3, ...history(100, 'old', 1) }, 'done'],
    [{ state: 4 }, 'cancelled'],
    [{ state: 4, err: { errcode: 500 } }, 'cancelled'],
    [{ state: 4, err: { errcode: 9999 } }, 'failed'],
  ])('%j is %s', (frame, outcome) => {
    expect(replay([PRINTING, { deviceState: 0, ...frame }]).runs).toEqual([`old ${outcome}`]);
  });

  it('is not an old state beside a new name at 0%', () => {
    expect(replay([{ ...DONE, printFileName: path('new'), printProgress: 0 }]).runs).toEqual([]);
  });

  it('is not a pause, a stop under way or an unknown state', () => {
    for (const state of [6, 7, 8, 42, 'odd'])
      expect(replay([PRINTING, { state }]).last).toMatchObject({ state: 'busy', file: 'old', outcome: null });
  });

  it('is not a power cut after which the print may go on', () => {
    const asking = { ...PRINTING, state: 0, deviceState: 0, repoPlrStatus: 1 };
    expect(replay([asking]).last).toMatchObject({
      busyWith: { kind: 'question' },
      file: 'old',
      outcome: null,
    });
    const { last } = replay([asking, { repoPlrStatus: 0, state: 1 }, RENAME_MS]);
    expect(last).toMatchObject({ state: 'printing', file: 'old', runId: '100' });
  });
});

it.each([{ state: 42 }, { deviceState: 1 }, { deviceState: 7 }, { feedState: 103 }, { cfsConnect: 1 }])(
  'is not idle, and not printing either, with %j',
  (frame) => {
    for (const frames of [[DONE, frame], [{ ...DONE, ...frame }]]) {
      const { last, runs } = replay(frames);
      expect(last?.state).toBe('busy');
      expect(runs).not.toContain('old null');
    }
  },
);

it('keeps the slot numbers of a box when the one before it is unplugged', () => {
  const materialBoxs = [2, 1].map((id) => ({
    id,
    state: id - 1,
    materials: [{ id: 0, state: 2, type: 'PLA' }],
  }));
  const { last } = replay([{ ...DONE, cfsConnect: 'odd', boxsInfo: { materialBoxs } }]);
  expect(last?.trays.map(({ slot, label }) => `${slot} ${label}`).join()).toBe('5 2A,6 2B,7 2C,8 2D,9 Ext');
  expect(last?.trays.map(({ loaded }) => loaded)).toEqual([true, null, null, null, null]);
});
