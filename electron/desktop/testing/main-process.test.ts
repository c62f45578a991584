import { afterEach, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { RunningProcess } from '../../test/support/running-process.ts';
import { evalInMain, INSPECT_FLAG } from './main-process.ts';

let busy: RunningProcess | undefined;
afterEach(() => busy?.kill());

/** Without deferred evaluation, the process stalls within about 200 iterations. */
const ITERATIONS = fuzzRuns(2_000);

it('does not stall the nextTick queue of the inspected process', async () => {
  const ticking =
    'const go = () => { process.nextTick(() => {}); setImmediate(go); }; go(); console.log("ready");';
  busy = new RunningProcess(process.execPath, [INSPECT_FLAG, '-e', ticking], {});
  // Node announces the inspector before it has finished booting, and may never answer a request sent then.
  await busy.waitForOutput(/ready/);
  for (let n = 0; n < ITERATIONS; n += 1) {
    expect(await evalInMain(busy, `new Promise((done) => process.nextTick(done, ${n}))`)).toBe(n);
  }
});
