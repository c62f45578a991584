import { describe, expect, it } from 'vitest';
import { Job } from './messages.ts';
import { Tracker } from './tracker.ts';

type Poll = readonly [state: string, path: string, completion: number | null];

async function after(history: Partial<Record<string, boolean>>, ...polls: Poll[]) {
  const tracker = new Tracker((file) => Promise.resolve(history[file] ?? null));
  for (const [state, path, completion] of polls) {
    await tracker.read(Job.parse({ state, job: { file: { path } }, progress: { completion } }), null);
  }
  return tracker.report;
}

describe('OctoPrint reports', () => {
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
