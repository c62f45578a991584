import { describe, expect, it } from 'vitest';
import { Job, Status } from './messages.ts';
import { Tracker } from './tracker.ts';

/** Each poll is the printer's state, and its job's state if it has one. */
function after(...polls: (readonly [string, string?])[]) {
  const tracker = new Tracker();
  const job = (state: string) =>
    Job.parse({ id: 7, state, progress: 40, time_remaining: -1, file: { name: 'a.gcode' } });
  return polls
    .map(([state, jobState]) =>
      tracker.read(Status.parse({ printer: { state } }), jobState ? job(jobState) : null),
    )
    .at(-1);
}

const PRINTING = ['PRINTING', 'PRINTING'] as const;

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
    expect(after(['ATTENTION'])?.state).toBe('busy');
    expect(after(['CALIBRATING'])?.state).toBe('busy');
  });
});
