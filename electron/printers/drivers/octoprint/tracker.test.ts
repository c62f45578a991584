import { describe, expect, it } from 'vitest';
import { Job, Printer } from './messages.ts';
import { Tracker } from './tracker.ts';

type Poll = readonly [state: string, path: string | null, completion: number | null];

type Successes = Partial<Record<string, boolean>>;

const newTracker = (history: Successes = {}) =>
  new Tracker({
    lastPrint(file) {
      const success = history[file];
      return Promise.resolve(success === undefined ? null : { success, date: null, printTime: null });
    },
    cancellingError: () => Promise.resolve(null),
  });

async function after(history: Successes, ...polls: Poll[]) {
  const tracker = newTracker(history);
  for (const [state, path, completion] of polls) {
    await tracker.read(Job.parse({ state, job: { file: { path } }, progress: { completion } }), null);
  }
  return tracker.report;
}

describe('OctoPrint reports', () => {
  it.each(['Sending file to SD', 'Transferring file to SD', 'Unknown State (77)'])(
    'show "%s" as busy',
    async (text) => {
      expect(await after({}, [text, 'a', 5])).toMatchObject({
        state: 'busy',
        busyWith: { kind: 'other', text },
        file: null,
      });
    },
  );

  it.each([
    ['Too many consecutive timeouts, printer still connected and alive?', 0, 'off'],
    ['Too many consecutive timeouts, printer still connected and alive?', 200, 'error'],
    ["Lost communication with MCU 'mcu'", 0, 'off'],
    ['MINTEMP triggered', 0, 'error'],
    ['', 0, 'error'],
  ])('read "%s" with a heater set to %i as %s', async (error, target, state) => {
    const tracker = newTracker();
    const printer = Printer.parse({ state: { flags: {} }, temperature: { tool0: { actual: 40, target } } });
    await tracker.read(Job.parse({ state: 'Operational' }), printer);
    await tracker.read(Job.parse({ state: 'Offline after error', error }), null);
    expect(tracker.report.state).toBe(state);
  });

  it('show a print as paused while the firmware waits for a person', async () => {
    const tracker = newTracker();
    await tracker.read(Job.parse({ state: 'Printing', job: { file: { path: 'a' } } }), null);
    tracker.terminal.read('Recv: echo:busy: paused for user');
    expect(tracker.report).toMatchObject({ state: 'paused', faults: [{ kind: 'attention' }] });
    tracker.terminal.read('Recv: ok');
    expect(tracker.report).toMatchObject({ state: 'printing', faults: [] });
  });

  it('fail a print whose file is forgotten just before the error is shown', async () => {
    const polls: Poll[] = [
      ['Printing', 'a', 40],
      ['Printing', null, null],
      ['Offline after error', null, null],
    ];
    expect(await after({}, ...polls)).toMatchObject({ file: 'a', outcome: 'failed', progress: 0.4 });
  });

  it('leave out a file that is only selected', async () => {
    expect(await after({}, ['Operational', 'a', null])).toMatchObject({ file: null, outcome: null });
  });

  it('count a print that was never seen running only if the history confirms it', async () => {
    const polls: Poll[] = [
      ['Operational', 'a', 100],
      ['Operational', 'b', 100],
    ];
    expect(await after({}, ...polls)).toMatchObject({ file: 'a', outcome: 'done' });
    expect(await after({ b: true }, ...polls)).toMatchObject({ file: 'b', outcome: 'done' });
  });

  it('find the ending of a print if another file was selected before the next poll', async () => {
    expect(await after({ a: true }, ['Printing', 'a', 99], ['Operational', 'b', null])).toMatchObject({
      file: 'a',
      outcome: 'done',
      progress: 1,
    });
  });
});
