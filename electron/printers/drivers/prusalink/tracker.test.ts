import { describe, expect, it } from 'vitest';
import { Job, Status } from './messages.ts';
import { Tracker } from './tracker.ts';

/** Follows a printer that is read every 2 s. */
function follow(board: 'buddy' | 'pi' = 'buddy') {
  const tracker = new Tracker(board === 'pi');
  let now = 0;
  return {
    tracker,
    wait: (ms: number) => (now += ms),
    read: (state: string, job?: object, printer: object = {}) =>
      tracker.read(
        Status.parse({ printer: { state, ...printer } }),
        job ? Job.parse({ id: 7, progress: 0, file: { name: 'a.gcode' }, ...job }) : null,
        (now += 2000),
      ),
  };
}

/** Each poll is the printer's state, and its job's state if it has one. */
function after(...polls: (readonly [string, string?])[]) {
  const { read } = follow();
  const job = (state: string) => ({ state, progress: 40, time_remaining: -1 });
  return polls.map(([state, jobState]) => read(state, jobState ? job(jobState) : undefined)).at(-1);
}

const PRINTING = ['PRINTING', 'PRINTING'] as const;
const ASKING = { state: 'busy', busyWith: { kind: 'question' }, file: 'a.gcode', faults: [] };
const INTERRUPTED = { state: 'paused', file: 'a.gcode', faults: [{ kind: 'attention' }] };

describe('PrusaLink reports', () => {
  it('attribute an ending to the job that was running', () => {
    expect(after(PRINTING, ['BUSY'], ['STOPPED'], ['STOPPED'])).toMatchObject({
      state: 'idle',
      file: 'a.gcode',
      runId: '7',
      outcome: 'cancelled',
      progress: 0.4,
    });
  });

  it('do not pair a lingering FINISHED with a print that has just begun', () => {
    expect(after(['FINISHED', 'PRINTING'])).toMatchObject({
      state: 'printing',
      outcome: null,
      remainingSeconds: null,
    });
  });

  it('do not guess an ending after a reboot, or attribute a later one', () => {
    expect(after(PRINTING, ['IDLE'])).toMatchObject({ file: null, outcome: null });
    expect(after(PRINTING, ['IDLE'], ['FINISHED'])).toMatchObject({ file: null, outcome: 'done' });
  });

  it('do not fail a finished print because of a later error', () => {
    expect(after(PRINTING, ['FINISHED'], ['ERROR'])).toMatchObject({
      state: 'error',
      file: null,
      outcome: null,
    });
  });

  it('are never idle while the printer needs attention or is in an unknown state', () => {
    expect(after(['ATTENTION', 'PRINTING'])).toMatchObject({
      state: 'paused',
      faults: [{ kind: 'attention' }],
    });
    expect(after(['ATTENTION'])).toMatchObject({ ...ASKING, file: null });
    expect(after(['BUSY'])).toMatchObject({ state: 'busy', busyWith: { kind: 'other', text: '' } });
    expect(after(['CALIBRATING'])).toMatchObject({ state: 'busy', busyWith: { text: 'CALIBRATING' } });
  });
});

describe('a question on Buddy', () => {
  /** The timer still shows the previous print. */
  const LOADED = { time_printing: 5400 };

  function asking() {
    const printer = follow();
    expect(printer.read('PRINTING', LOADED)).toMatchObject({ state: 'busy', file: null, runId: null });
    expect(printer.read('ATTENTION', LOADED)).toMatchObject({ ...ASKING, elapsedSeconds: null });
    return printer;
  }

  it('stands while filament is loaded, and ends when the print begins', () => {
    const { read, tracker } = asking();
    expect(read('BUSY')).toMatchObject(ASKING);
    expect(read('PRINTING', { time_printing: 1, time_remaining: 600 })).toMatchObject({
      state: 'printing',
      file: 'a.gcode',
    });
    read('IDLE');
    expect(tracker.declined).toBeNull();
  });

  it.each([[[]], [['PRINTING']]])('is declined if the printer returns to IDLE after %j', (states) => {
    const { read, tracker } = asking();
    for (const state of states) expect(read(state, LOADED).state).toBe('busy');
    expect(read('IDLE')).toMatchObject({ state: 'idle', file: null, outcome: null });
    read('PRINTING', { id: 8, progress: 1, file: { name: 'other.gcode' } });
    expect(tracker.declined).toBe('a.gcode');
    read('PRINTING', { id: 9, progress: 1 });
    expect(tracker.declined).toBeNull();
  });

  it.each([[[]], [['BUSY']]])('is not known to be declined after a gap and %j', (states) => {
    const { read, wait, tracker } = asking();
    wait(4000);
    for (const state of [...states, 'IDLE']) read(state);
    expect(tracker.declined).toBeNull();
  });

  it.each([
    ['FINISHED', 'done'],
    ['STOPPED', 'cancelled'],
  ])('was accepted if %s follows', (state, outcome) => {
    const { read, tracker } = asking();
    expect(read(state)).toMatchObject({ state: 'idle', file: 'a.gcode', outcome });
    read('IDLE');
    expect(tracker.declined).toBeNull();
  });

  it('is not assumed in the first percent of a print', () => {
    expect(follow().read('ATTENTION', { time_printing: 90, time_remaining: 600 })).toMatchObject(INTERRUPTED);
    // Without M73 in the file, only the timer tells.
    const { read } = follow();
    read('PRINTING', { time_printing: 2 });
    expect(read('PRINTING', { time_printing: 4 }).state).toBe('printing');
    expect(read('ATTENTION', { time_printing: 4 })).toMatchObject(INTERRUPTED);
  });

  it('is not awaited for ever', () => {
    const { read } = follow();
    const states = Array.from({ length: 4 }, () => read('PRINTING', {}).state);
    expect(states).toEqual(['busy', 'busy', 'busy', 'printing']);
  });
});

describe('a Pi', () => {
  const trouble = (message: string) => ({ status_printer: { ok: false, message } });

  it('keeps the progress that it hides while it needs attention', () => {
    const { read } = follow('pi');
    expect(read('ATTENTION', {})).toMatchObject({ ...INTERRUPTED, progress: null });
    expect(read('ATTENTION', {})).toMatchObject(INTERRUPTED);
    read('PRINTING', { progress: 40 });
    expect(read('ATTENTION', {})).toMatchObject({ ...INTERRUPTED, progress: 0.4 });
    expect(read('STOPPED')).toMatchObject({ outcome: 'cancelled', progress: 0.4 });
  });

  it('keeps the progress if it comes to need attention between the two reads', () => {
    const { read } = follow('pi');
    read('PRINTING', { progress: 40 });
    read('PRINTING', { state: 'ATTENTION' });
    expect(read('ATTENTION', { state: 'ATTENTION' })).toMatchObject({ ...INTERRUPTED, progress: 0.4 });
  });

  it('asks in the first lines of a print, which has then begun', () => {
    const { read, tracker } = follow('pi');
    expect(read('PRINTING', {}).state).toBe('printing');
    read('ATTENTION', {});
    expect(read('ATTENTION', {})).toMatchObject(ASKING);
    read('IDLE');
    expect(tracker.declined).toBeNull();
  });

  it('may ask before it is first seen printing', () => {
    const { read } = follow('pi');
    read('IDLE');
    expect(read('ATTENTION', {})).toMatchObject(ASKING);
    expect(read('ATTENTION', {})).toMatchObject(ASKING);
    expect(read('STOPPED')).toMatchObject({ file: 'a.gcode', outcome: 'cancelled' });
  });

  it('reports a halt as a fault of the firmware, which is all that it tells of a failed heater', () => {
    const { read } = follow('pi');
    const text = 'Firmware detected a hardware issue';
    read('PRINTING', { progress: 40 });
    const faults = [{ kind: 'firmware', text }];
    expect(read('ERROR', undefined, trouble(text))).toMatchObject({ outcome: 'failed', faults });
    expect(read('ERROR', undefined, trouble('Firmware is not up-to-date')).faults[0]?.kind).toBe('other');
  });

  it('fails a print when its printer is switched off, which is otherwise no fault', () => {
    const { read } = follow('pi');
    const text = 'Serial device does not exist';
    read('PRINTING', { progress: 40 });
    expect(read('ERROR', undefined, trouble(text))).toMatchObject({ outcome: 'failed', faults: [{ text }] });
    expect(read('ERROR', undefined, trouble(text))).toMatchObject({ state: 'off', faults: [] });
    expect(read('ERROR', undefined, trouble('Other'))).toMatchObject({
      state: 'error',
      faults: [{ text: 'Other' }],
    });
  });
});
