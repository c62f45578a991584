/** Records a workload and checks recovery from a crash after each file operation. */
import './fs-hooks.ts';
import { writeFiles, readFiles, Recording } from './recording.ts';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Random } from '../../../raft/testing/random.ts';
import { checkRecovery, DataLossError } from './check.ts';
import { afterCrash, KEEP_ALL, type Files, type Op, type Sync, type Trace } from './disk.ts';
import { type Expectation, expectationAt, type OperationEvent } from './model.ts';
import { Workload } from './workload.ts';
import { crashStates, fingerprint } from './states.ts';

export type RecordedWorkload = Readonly<{
  trace: Trace;
  marks: readonly OperationEvent[];
  /** The error that ended the workload early, or null. */
  failure: unknown;
  repeatedAt: number | null;
}>;

export type CrashStats = Readonly<{
  /** Number of crash states checked. */
  states: number;
  /** How many of them came from a second crash during recovery. */
  nestedStates: number;
}>;

/** Random crash states per operation, in addition to the uniform ones. */
const RANDOM_STATES = 2;
/** Recovery itself is crashed for every nth state. */
const NESTED_CRASH_INTERVAL = 25;

/**
 * Uses a RAM disk if available. Crash states are computed from the trace, so real syncs would only cost time.
 */
const SCRATCH = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

export async function withTempDirectory<T>(work: (directory: string) => Promise<T>): Promise<T> {
  const directory = mkdtempSync(join(SCRATCH, 'printraft-crash-'));
  try {
    return await work(directory);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** @param fails as in `Recording` */
export function recordWorkload(
  seed: number,
  steps: number,
  fails?: Recording['fails'],
): Promise<RecordedWorkload> {
  return withTempDirectory((directory) =>
    Recording.of(directory, async (recording) => {
      if (fails !== undefined) recording.fails = fails;
      const workload = new Workload(directory, seed, () => recording.ops.length);
      const failure = await workload.run(steps).then(
        () => null,
        (cause: unknown) => cause,
      );
      const trace = { base: recording.base, ops: recording.ops };
      // The results are meaningless unless the trace reproduces the real disk.
      if (fingerprint(afterCrash(trace, trace.ops.length, KEEP_ALL)) !== fingerprint(readFiles(directory)))
        throw new Error('the trace does not match the disk');
      return { trace, marks: workload.marks, failure, repeatedAt: workload.repeatedAt };
    }),
  );
}

/**
 * Builds and checks the crash states after each operation.
 * @param from the first crash point
 * @param isSyncDropped selects syncs that report success but do nothing
 * @throws DataLossError
 */
export async function checkAllCrashPoints(
  { trace, marks }: RecordedWorkload,
  seed: number,
  from = 0,
  isSyncDropped?: (sync: Sync) => boolean,
): Promise<CrashStats> {
  const random = new Random(seed);
  let states = 0;
  let nestedStates = 0;
  for (let length = from; length <= trace.ops.length; length++) {
    const expectation = expectationAt(marks, length);
    for (const state of crashStates(trace, length, random, RANDOM_STATES, isSyncDropped)) {
      states += 1;
      try {
        if (states % NESTED_CRASH_INTERVAL !== 0) await checkState(state, expectation);
        else nestedStates += await checkCrashDuringRecovery(state, expectation, random);
      } catch (cause) {
        const last = trace.ops.slice(Math.max(0, length - 8), length).map(formatOp);
        throw new DataLossError(`seed ${seed}, after ${length} operations, the last: ${last.join(', ')}`, {
          cause,
        });
      }
    }
  }
  return { states: states + nestedStates, nestedStates };
}

function checkState(state: Files, expectation: Expectation): Promise<void> {
  return withTempDirectory((directory) => {
    writeFiles(directory, state);
    return checkRecovery(directory, expectation);
  });
}

/**
 * Recovers a state and checks a second crash at each point of that recovery. Returns the number of states
 * checked.
 */
async function checkCrashDuringRecovery(
  state: Files,
  expectation: Expectation,
  random: Random,
): Promise<number> {
  const trace = await withTempDirectory((directory) => {
    writeFiles(directory, state);
    return Recording.of(directory, async (recording) => {
      await checkRecovery(directory, expectation, 'readOnly');
      return { base: recording.base, ops: recording.ops };
    });
  });
  let states = 0;
  for (let length = 0; length <= trace.ops.length; length++)
    for (const nested of crashStates(trace, length, random, RANDOM_STATES)) {
      states += 1;
      await checkState(nested, expectation);
    }
  return states;
}

function formatOp(op: Op): string {
  const { kind } = op;
  const where = 'path' in op ? op.path : 'from' in op ? `${op.from} to ${op.to}` : `file ${op.file}`;
  return `${kind} ${where}`;
}
