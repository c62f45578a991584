/**
 * Crash consistency. Records the file operations of a random workload, then builds and opens the states that
 * a power failure could leave after each operation.
 */
import { checkAllCrashPoints, recordWorkload } from './testing/crash/enumerate.ts';
import { describe, expect, it } from 'vitest';
import { SEED } from '#shared/testing/depth.ts';
import { DataLossError } from './testing/crash/check.ts';
import type { Sync } from './testing/crash/disk.ts';
import { isPosix } from '#shared/testing/platform.ts';

const STEPS = 24;

describe.runIf(isPosix)('after a power failure at any moment', () => {
  it.each([SEED])('acknowledged writes survive and nothing is invented (seed %i)', async (seed) => {
    const recorded = await recordWorkload(seed, STEPS);
    expect(recorded.failure).toBeNull();
    const { states, nestedStates } = await checkAllCrashPoints(recorded, seed);
    console.info(
      `seed ${seed}: ${recorded.trace.ops.length} operations, ${states} crash states, ${nestedStates} of them during recovery`,
    );
    expect(nestedStates).toBeGreaterThan(100);
  });
});

describe.runIf(isPosix)('the crash test detects a dropped fsync', () => {
  const isLog = ({ path }: { path: string }) => /^log\/\d+\.db$/.test(path);
  it.each<[string, (sync: Sync) => boolean]>([
    ['of the log', (sync) => sync.kind === 'sync' && isLog(sync)],
    ['of a temporary file', (sync) => sync.kind === 'sync' && sync.path.endsWith('.tmp')],
    ['of the log’s directory', (sync) => sync.kind === 'syncDirectory' && sync.path === 'log'],
    ['of the snapshots’ directory', (sync) => sync.kind === 'syncDirectory' && sync.path === 'snapshots'],
    ['of the data directory', (sync) => sync.kind === 'syncDirectory' && sync.path === '.'],
    ['of the quarantine directory', (sync) => sync.kind === 'syncDirectory' && sync.path === 'diverged'],
  ])('%s', async (_, isSyncDropped) => {
    const outcome = async (seed: number): Promise<unknown> => {
      const recorded = await recordWorkload(seed, STEPS);
      return checkAllCrashPoints(recorded, seed, 0, isSyncDropped).catch((cause: unknown) => cause);
    };
    let found: unknown;
    for (let seed = 1; seed <= 6 && !(found instanceof DataLossError); seed++) found = await outcome(seed);
    expect(found).toBeInstanceOf(DataLossError);
  });
});
