import { afterEach, expect, it } from 'vitest';
import { RunningProcess } from '../../testing/running-process.ts';
import { inMain, INSPECTED } from './main-process.ts';

let busy: RunningProcess | undefined;
afterEach(() => busy?.kill());

/** Without deferred evaluation, the process stalls within about 200 iterations. */
const TIMES = 2_000;

it("does not stall the nextTick queue of the inspected process", async () => {
  const ticking = 'const go = () => { process.nextTick(() => {}); setImmediate(go); }; go();';
  busy = new RunningProcess(process.execPath, [INSPECTED, '-e', ticking], {});
  for (let n = 0; n < TIMES; n += 1) {
    expect(await inMain(busy, `new Promise((done) => process.nextTick(done, ${n}))`)).toBe(n);
  }
});
