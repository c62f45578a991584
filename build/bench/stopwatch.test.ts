import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RunningProcess } from '../../electron/testing/running-process.ts';
import { lap, TIMED } from './stopwatch.ts';

const HELD_MS = 600;
/** Holds its event loop as it is told to. */
const PROGRAM = `
  const ways = {
    works() {
      const begun = process.cpuUsage();
      for (let used = 0; used < ${HELD_MS} * 1000; ) {
        const { user, system } = process.cpuUsage(begun);
        used = user + system;
      }
    },
    waits: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${HELD_MS}),
    // Among three hundred turns, a single one is less than a hundredth.
    turnsThenWaits: async () => {
      for (let turn = 0; turn < 300; turn++) await new Promise((next) => setTimeout(next, 1));
      ways.waits();
    },
  };
  process.stdin.on('data', async (way) => {
    await ways[way]();
    console.log('done');
  });
  console.log('ready');
`;

describe('the stopwatch of an event loop', () => {
  let timed: RunningProcess;
  beforeEach(async () => {
    timed = new RunningProcess(process.execPath, ['-e', PROGRAM], { env: TIMED, stdin: true });
    await timed.said(/ready/);
    await lap(timed);
  });
  afterEach(() => timed.kill());

  async function lapIn(way: 'works' | 'waits' | 'turnsThenWaits') {
    timed.type(way);
    await timed.said(/done/);
    return lap(timed);
  }

  it('tells the processor time of the longest slice, in the lap that had it', async () => {
    expect((await lapIn('works')).sliceMs).toBeGreaterThan(0.9 * HELD_MS);
    expect((await lap(timed)).sliceMs).toBeLessThan(HELD_MS / 2);
  });

  it('takes waiting for a delay, and not for a slice', async () => {
    const { longestMs, sliceMs } = await lapIn('waits');
    expect(longestMs).toBeGreaterThan(0.9 * HELD_MS);
    expect(sliceMs).toBeLessThan(HELD_MS / 2);
  });

  it('counts a hold-up for every millisecond that it lasts', async () => {
    expect((await lapIn('turnsThenWaits')).p99Ms).toBeGreaterThan(HELD_MS / 2);
  });
});
