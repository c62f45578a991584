/** Feeds the tracker what Klipper would push, on a clock of its own. */
import { describe, expect, it } from 'vitest';
import { Equipment } from './changers/equipment.ts';
import type { ConsoleLine } from './console.ts';
import { Job, type RawStatus } from './messages.ts';
import { type Supply, supplyOf } from './power.ts';
import { Tracker } from './tracker.ts';
import { pastRun } from './outcomes.ts';

const ERROR = 'Move out of range: 999.000 0.000 0.400 [12.000]';
const IDLE = {
  webhooks: { state: 'ready', state_message: 'Printer is ready' },
  print_stats: { state: 'standby', filename: '' },
  idle_timeout: { state: 'Ready', printing_time: 0 },
  extruder: { temperature: 23, target: 0 },
};
const stats = (state: string, more = {}) => ({ print_stats: { state, filename: 'a.gcode', ...more } });
const progress = (fraction: number) => ({ virtual_sdcard: { progress: fraction } });
const working = (seconds: number) => ({ idle_timeout: { state: 'Printing', printing_time: seconds } });
const halted = (message: string, state = 'shutdown') => ({
  webhooks: { state, state_message: `${message}\nAdvice` },
});
const LOST = halted("Lost communication with MCU 'mcu'");

/**
 * A number waits that many ms, `> …` is a typed command, and other text is a response. An object is the answer to a
 * query, and one in a list is pushed.
 */
type Step = number | string | RawStatus | [RawStatus] | { supply: Supply; hasSwitch?: boolean };

/** Plays `unseen` before connecting, which leaves only the stored console and the last status. */
function play(steps: readonly Step[], unseen: readonly Step[] = []) {
  let now = 0;
  const host = { supply: 'unknown' as Supply, hasSwitch: false, switchedOnAt: -Infinity, storage: null };
  const lines: ConsoleLine[] = [];
  const stored = { lines, toLocal: (seconds: number) => seconds * 1000 };
  const tracker = new Tracker(host, () => now);
  const first: RawStatus = structuredClone(IDLE);
  function take(step: Step, isSeen: boolean) {
    if (typeof step === 'number') now += step;
    else if (typeof step === 'string') {
      lines.push({ text: step.replace(/^> /, ''), isCommand: step.startsWith('> '), at: now });
      if (isSeen && !step.startsWith('> ')) tracker.hear(step);
    } else if (Array.isArray(step)) tracker.push(step[0]);
    else if (typeof step.supply === 'string')
      Object.assign(host, step, step.supply === 'unknown' && { switchedOnAt: now });
    else if (isSeen) tracker.update(step as RawStatus);
    else Object.assign(first, step);
  }
  tracker.equip(new Equipment());
  for (const step of unseen) take(step, false);
  tracker.update(first);
  tracker.console.replay(lines);
  for (const step of steps) take(step, true);
  const early = tracker.report();
  tracker.explain(stored);
  return { tracker, stored, early, ...tracker.report() };
}

describe('an event without figures', () => {
  const used = (state: string, mm: number, fraction: number) => ({
    ...stats(state, { filament_used: mm, print_duration: mm, info: { current_layer: 7 } }),
    virtual_sdcard: { progress: fraction, file_position: fraction * 1000, file_size: 1000 },
  });
  const OPENED = 'File opened:a.gcode Size:1000';

  it.each<[string, Step[]]>([
    ['the same file again', [used('complete', 900, 1), OPENED, [stats('printing')]]],
    ['a file that pauses at once', [used('complete', 900, 1), OPENED, [stats('paused')]]],
    ['another file', [used('printing', 450, 0.5), [stats('printing', { filename: 'b.gcode' })]]],
    ['a print that replaces a paused one', [used('paused', 450, 0.5), OPENED, [stats('printing')]]],
  ])("does not give the last print's figures to %s", (_, steps) => {
    const start = { filamentUsedMm: 0, elapsedSeconds: 0, progress: 0, layer: null };
    expect(play(steps)).toMatchObject({ ...start, filePosition: { byte: 0 } });
  });

  it.each<[string, Step[]]>([
    ['a resume', [used('paused', 450, 0.5), [stats('printing')]]],
    ['a start that an answer has already told of', [OPENED, used('printing', 450, 0.5), [stats('printing')]]],
    ['a cancel', [used('printing', 450, 0.5), [{ ...stats('cancelled'), virtual_sdcard: { file_size: 0 } }]]],
  ])('keeps the figures through %s', (_, steps) => {
    expect(play(steps)).toMatchObject({ filamentUsedMm: 450, progress: 0.5, filePosition: { byte: 500 } });
  });

  it.each([
    ['completed', stats('complete')],
    ['klippy_shutdown', LOST],
  ])("takes the history's count for a job that is %s, until Klipper has been read", (status, event) => {
    const { tracker } = play([used('printing', 450, 0.5), [event]]);
    expect(tracker.awaitsCount).toBe(event === LOST);
    tracker.job = Job.parse({ filename: 'a.gcode', status, filament_used: 460, end_time: 9 });
    expect([tracker.awaitsCount, tracker.report().filamentUsedMm]).toEqual([false, 460]);
    tracker.update({ print_stats: { filament_used: 461 } });
    expect(tracker.report().filamentUsedMm).toBe(461);
  });

  it.each<[string, boolean, Step[]]>([
    ['in mid-print', false, [used('printing', 200, 0.4)]],
    ['shortly before the end of the G-code', true, [used('printing', 390, 0.78)]],
    ['while the end code waits for a cool bed', false, [used('printing', 400, 0.8), 6000]],
    ['after an error', true, [used('printing', 200, 0.4), `!! ${ERROR}`]],
    ['long after an error', false, [used('printing', 200, 0.4), `!! ${ERROR}`, 2000]],
  ])('needs the next figures %s: %s', (_, isNeeded, steps) => {
    const { tracker } = play([used('printing', 100, 0.2), ...steps]);
    tracker.estimate = { file: 'a.gcode', seconds: null, endByte: 800 };
    expect(tracker.needsFigures).toBe(isNeeded);
  });

  it('does not add a short command to the one before it', () => {
    const state = (name: string): Step => [{ idle_timeout: { state: name } }];
    expect(play([working(1.5), state('Ready'), 500, state('Printing'), 1000]).state).toBe('idle');
  });
});

describe('a cancelled print', () => {
  const PRINTING = ['File opened:a.gcode Size:9', stats('printing'), 60_000, progress(0.2)];
  const CANCEL = { ...stats('cancelled'), ...progress(0) };

  it('does not count the pause that it was cancelled in as printing time', () => {
    const steps = [stats('paused', { print_duration: 60 }), stats('cancelled', { print_duration: 223_200 })];
    expect(play([...PRINTING, ...steps]).elapsedSeconds).toBe(60);
  });

  it.each<[string, Step[]]>([
    ['an error comes first', [`!! ${ERROR}`, CANCEL]],
    ['the error comes second', [CANCEL, 50, `!! ${ERROR}`]],
    ['the macro is slow', [`!! ${ERROR}`, 200, progress(0.21), 250, progress(0.21), 90_000, CANCEL]],
    [
      'the macro turns a heater off first',
      [`!! ${ERROR}`, [{ extruder: { target: 0 } }], progress(0.21), CANCEL],
    ],
    ['Klipper is slow to tell where it stopped', [`!! ${ERROR}`, 4000, progress(0.21), CANCEL]],
    ['the macro has an error too', [`!! ${ERROR}`, '!! Must home axis first', CANCEL]],
    ['a typo came earlier', ['> G1 X', '!! Malformed', 9000, progress(0.3), `!! ${ERROR}`, CANCEL]],
  ])('has failed if %s', (_, steps) => {
    const report = play([...PRINTING, ...steps]);
    expect(report.early.outcome).toBeNull();
    expect(report).toMatchObject({ state: 'idle', outcome: 'failed', faults: [{ text: ERROR }] });
  });

  it.each<[string, Step[]]>([
    ['no error', []],
    ['a typo', ['> G1 X999', 100, `!! ${ERROR}`, 300]],
    ['a warning that the print outlived', [`!! ${ERROR}`, progress(0.21), 250, progress(0.22)]],
    ['an error in a pause', [stats('paused'), 5000, `!! ${ERROR}`]],
    ['an error before a resume', [`!! ${ERROR}`, stats('paused'), 5000, stats('printing')]],
    [
      'the failure of the last print',
      [`!! ${ERROR}`, CANCEL, 'File opened:a.gcode Size:9', stats('printing')],
    ],
  ])('stays cancelled after %s', (_, steps) => {
    expect(play([...PRINTING, ...steps, CANCEL])).toMatchObject({ outcome: 'cancelled', faults: [] });
  });

  it('stays cancelled if our own cancel makes the macro fail', () => {
    const { tracker, stored } = play(PRINTING);
    tracker.noteCancel();
    tracker.console.hear('!! Extrude below minimum temp', 60_001);
    tracker.update(CANCEL);
    tracker.explain(stored);
    expect(tracker.report().outcome).toBe('cancelled');
  });

  it('has failed if its first lines did, although we cancelled the print before it', () => {
    const { tracker, stored } = play(PRINTING);
    tracker.noteCancel();
    tracker.update(CANCEL);
    tracker.explain(stored);
    for (const line of ['File opened:b.gcode Size:9', `!! ${ERROR}`]) tracker.console.hear(line, 60_001);
    tracker.update(stats('cancelled', { filename: 'b.gcode' }));
    tracker.explain(stored);
    expect(tracker.report()).toMatchObject({ file: 'b.gcode', outcome: 'failed' });
  });

  it('has failed if the connection began between the error and the end of the macro', () => {
    expect(play([3000, CANCEL], [...PRINTING, `!! ${ERROR}`, 3000]).outcome).toBe('failed');
    expect(play([3000, progress(0.3), CANCEL], [...PRINTING, `!! ${ERROR}`, 3000]).outcome).toBe('cancelled');
  });

  it.each<[string, Step[], number]>([
    ['failed', [`!! ${ERROR}`, 2000], 62],
    ['cancelled', [`!! ${ERROR}`, 600_000], 660],
    ['cancelled', ['> G1 X999', `!! ${ERROR}`, 2000], 62],
    ['cancelled', [10_000, `!! ${ERROR}`], 60],
  ])('is found in the history as %s after %j', (outcome, steps, end) => {
    const { stored } = play([], [...PRINTING, ...steps, 3_600_000, 'File opened:b.gcode Size:9']);
    const job = Job.parse({ status: 'cancelled', filament_used: 5, start_time: 0, end_time: end });
    expect(pastRun(job, stored)).toEqual({
      outcome,
      filamentUsedMm: 5,
      ...(outcome === 'failed' && { fault: ERROR }),
    });
  });

  it('gives an error as the reason for a pause, seen or not', () => {
    const steps = [
      ...PRINTING,
      '!! Spool jammed',
      stats('paused', { total_duration: 700, print_duration: 60 }),
    ];
    const paused = { state: 'paused', outcome: null, faults: [{ text: 'Spool jammed' }] };
    expect(play(steps)).toMatchObject(paused);
    expect(play([], [...steps, 640_000])).toMatchObject(paused);
    expect(play([...steps, stats('printing')]).faults).toEqual([]);
  });
});

describe('the complaints of a print', () => {
  const at = (byte: number) => ({ virtual_sdcard: { file_position: byte, file_size: 900 } });
  const unknown = (command: string) => `// Unknown command:"${command}"`;
  const OPENED = ['> SDCARD_PRINT_FILE FILENAME="a.gcode"', 'File opened:a.gcode Size:900'];
  const PRINTING = [...OPENED, stats('printing'), 60_000, at(800)];
  const DONE = ['Done printing file', stats('complete')];
  const listed = ({ complaints }: ReturnType<typeof play>) =>
    complaints?.map(({ command, text, byte }) => `${command ?? text} ${byte}`);

  it.each<[string, Step[], string[]]>([
    ['an unknown command', [...PRINTING, unknown('EJECT'), ...DONE], ['EJECT 800']],
    ['an error that a macro outlives', [...PRINTING, '!! Pusher stuck', ...DONE], ['Pusher stuck 800']],
    ['one that the status overtakes', [...PRINTING, stats('complete'), unknown('EJECT')], ['EJECT 800']],
    ['one before the first status', [...OPENED, unknown('M201'), stats('printing'), ...DONE], ['M201 0']],
    ['one just after a typed command', [...PRINTING, '> M220 S90', unknown('EJECT'), ...DONE], ['EJECT 800']],
    ['no typo, however late its answer', [...PRINTING, '> ejcet', 90_000, unknown('EJCET'), ...DONE], []],
    ['no typed error', [...PRINTING, '> G1 X999', `!! ${ERROR}`, ...DONE], []],
    ['no refused resume', [...PRINTING, stats('paused'), '!! Resume aborted !!!', ...DONE], []],
    ['none from before it', [unknown('OLD'), ...PRINTING, ...DONE], []],
  ])('include %s, with the outcome', (_, steps, expected) => {
    const report = play(steps);
    expect(report.early.outcome).toBeNull();
    expect([report.outcome, listed(report)]).toEqual(['done', expected]);
  });

  it('are read from the stored console after a reconnect', () => {
    const steps = [unknown('OLD'), ...PRINTING, unknown('EJECT'), ...DONE, 9000, unknown('LATER')];
    expect(listed(play([], steps))).toEqual(['EJECT null']);
  });

  it('outlast the stored console, and end with the next print', () => {
    const { tracker, stored } = play([...PRINTING, unknown('EJECT')]);
    tracker.update(stats('complete'));
    tracker.explain({ ...stored, lines: [] });
    expect(tracker.report()).toMatchObject({ outcome: 'done', complaints: [{ command: 'EJECT' }] });
    tracker.update(stats('printing'));
    expect(tracker.report().complaints).toEqual([]);
  });
});

describe('a printer that is not printing', () => {
  const PROMPT = ['// action:prompt_begin Plate clean?', '// action:prompt_show'];

  it.each<[string, string, Step[]]>([
    ['heating', '', [working(0), 'B:23.0 /60.0 T0:23.0 /0.0']],
    ['heating', '', [{ extruder: { temperature: 90, target: 200 } }, working(0), 2000]],
    ['homing', 'G28', ['> g28', working(0), 2000]],
    ['calibrating', 'PID_CALIBRATE', ['> PID_CALIBRATE HEATER=extruder', working(0), 'T0:23.0 /200.0']],
    ['calibrating', '', [{ manual_probe: { is_active: true } }]],
    ['calibrating', '', [{ bed_screws: { is_active: true } }]],
    ['filament', 'UNLOAD_FILAMENT', ['> UNLOAD_FILAMENT', working(0), 2000]],
    ['command', '', ['> G28', 60_000, working(0), 2000]],
    ['question', 'Plate clean?', PROMPT],
    ['question', 'Plate clean?', [stats('printing'), stats('complete'), ...PROMPT]],
    ['other', 'levitating', [stats('levitating')]],
  ])('is busy with %s %s', (kind, text, steps) => {
    expect(play(steps)).toMatchObject({ state: 'busy', busyWith: { kind, text } });
  });

  it('is busy with what began before the connection', () => {
    expect(play([], ['> G28', 5000, working(5)]).busyWith).toEqual({ kind: 'homing', text: 'G28' });
    expect(play([], PROMPT).busyWith?.kind).toBe('question');
  });

  it.each<[string, Step[]]>([
    ['a light blinks', [working(0.2), 1000, working(0.7), 1000, working(0.1), 1000, working(0.6)]],
    ['it dries filament', [{ heater_bed: { temperature: 30, target: 70 } }, working(0), 700]],
    ['a prompt was closed', [...PROMPT, '// action:prompt_end']],
    ['a cancelled print has left a prompt', [stats('paused'), ...PROMPT, stats('cancelled')]],
    ['a failed print has', [stats('printing'), ...PROMPT, stats('error')]],
    ['a finished print has', [stats('printing'), ...PROMPT, stats('complete')]],
    ['a prompt was never shown', PROMPT.slice(0, 1)],
    [
      'the last moves drain',
      [stats('printing'), working(900), { ...stats('complete'), ...working(901) }, 1500],
    ],
  ])('is idle while %s', (_, steps) => {
    expect(play(steps)).toMatchObject({ state: 'idle', busyWith: null });
  });

  it('keeps the outcome while it is busy', () => {
    const steps = [stats('printing'), working(900), stats('complete'), 5000];
    expect(play(steps)).toMatchObject({ state: 'busy', file: 'a.gcode', outcome: 'done' });
  });
});

describe('power', () => {
  const HOT = { extruder: { temperature: 180, target: 0 } };
  const MISSING = halted("mcu 'mcu': Unable to connect", 'error');
  const OFF = { supply: 'off' } as const;

  it.each<[string, Step[]]>([
    ['the board is lost while idle and cold', [LOST]],
    ['the plug is off and the board is fed through USB', [OFF]],
    ['the plug goes off while the nozzle cools', [HOT, OFF, LOST]],
    ['a plug of unknown purpose does', [HOT, { supply: 'maybeOff' }, LOST]],
    ['the sensors fail after the plug went off', [OFF, halted("MCU 'mcu' shutdown: ADC out of range")]],
    ['Klipper starts with the plug off', [OFF, halted('Printer is not ready', 'startup'), MISSING]],
    ['Klipper starts without its board, and there is no plug', [MISSING]],
  ])('is off if %s', (_, steps) => {
    expect(play(steps)).toMatchObject({ state: 'off', faults: [], problem: null, temperatures: [] });
  });

  it.each<[string, Step[]]>([
    ['the board is lost while hot', [HOT, LOST, { extruder: { temperature: 23 } }]],
    ['the board is lost while homing', [working(5), LOST]],
    ['the board is lost in mid-print', [stats('printing'), OFF, LOST, stats('error')]],
    ['the plug goes off because of a fault', [halted('Heater extruder not heating at expected rate'), OFF]],
    ['the configuration is wrong', [{ supply: 'maybeOff' }, halted("Option 'x' is not valid", 'error')]],
    ['the board is missing although its plug is on', [{ supply: 'unknown', hasSwitch: true }, 1000, MISSING]],
    ['only a toolhead board is missing', [halted("mcu 'EBB': Unable to connect", 'error')]],
  ])('is an error if %s', (_, steps) => {
    expect(play(steps)).toMatchObject({ state: 'error', faults: [{}] });
  });

  it.each([LOST, MISSING])('is not ready between switching on and the restart of Klipper', (halt) => {
    const report = play([OFF, halt, 1000, { supply: 'unknown' }]);
    expect(report).toMatchObject({ state: 'offline', problem: { code: 'notReady' }, faults: [] });
  });

  it('keeps the outcome of the last print, and is off while Klipper is stopped with the plug', () => {
    const report = play([stats('printing'), { ...stats('complete'), ...HOT }, OFF, LOST]);
    expect(report).toMatchObject({ state: 'off', file: 'a.gcode', outcome: 'done' });
    report.tracker.reset();
    expect(report.tracker.report().state).toBe('off');
  });

  it.each<[Record<string, string>, Supply]>([
    [{ Printer: 'off', lights: 'on' }, 'off'],
    [{ printer: 'on', lights: 'off' }, 'unknown'],
    [{ printer: 'error' }, 'unknown'],
    [{ printer_led: 'off' }, 'unknown'],
    [{ printer_enclosure: 'off' }, 'unknown'],
    [{ printer: 'on', printer_shelf: 'off' }, 'maybeOff'],
    [{ voron: 'off', lamp: 'on' }, 'maybeOff'],
    [{ voron: 'on', plug2: 'off' }, 'unknown'],
    [{ bound: 'off', printer: 'on' }, 'off'],
  ])('reads the devices %j as %s', (states, supply) => {
    const devices = Object.entries(states).map(([device, status]) => ({ device, status, type: 'gpio' }));
    const config = { 'power bound': { bound_services: ['klipper-2'], restart_klipper_when_powered: false } };
    expect(supplyOf(devices, config)).toBe(supply);
  });
});
