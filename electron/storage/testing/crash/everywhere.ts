/** Records a workload and checks recovery from a crash after each file operation. */
import './file-layer.ts';
import { layFiles, readFiles, Recording } from './recording.ts';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Random } from '../../../raft/testing/random.ts';
import { check, Lost } from './check.ts';
import { afterCrash, ALL, type Files, type Op, type Sync, type Trace } from './disk.ts';
import { type Known, knownAt, type Mark } from './known.ts';
import { Life } from './life.ts';
import { crashStates, fingerprint } from './states.ts';

export type Recorded = Readonly<{
  trace: Trace;
  marks: readonly Mark[];
  /** The error that ended the workload early, or null. */
  failure: unknown;
}>;

export type Attempted = Readonly<{
  /** Number of crash states checked. */
  states: number;
  /** How many of them came from a second crash during recovery. */
  again: number;
}>;

/** Random crash states per operation, in addition to the uniform ones. */
const MIXED = 2;
/** Recovery itself is crashed for every nth state. */
const AGAIN_EVERY = 25;

/**
 * Uses a RAM disk if available. Crash states are computed from the trace, so real syncs would only cost time.
 */
const SCRATCH = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

export async function inNew<T>(work: (directory: string) => Promise<T>): Promise<T> {
  const directory = mkdtempSync(join(SCRATCH, 'printraft-crash-'));
  try {
    return await work(directory);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** @param fails as in `Recording` */
export function recordLife(seed: number, steps: number, fails?: Recording['fails']): Promise<Recorded> {
  return inNew((directory) =>
    Recording.of(directory, async (recording) => {
      if (fails !== undefined) recording.fails = fails;
      const life = new Life(directory, seed, () => recording.ops.length);
      const failure = await life.live(steps).then(
        () => null,
        (cause: unknown) => cause,
      );
      const trace = { base: recording.base, ops: recording.ops };
      // The results are meaningless unless the trace reproduces the real disk.
      if (fingerprint(afterCrash(trace, trace.ops.length, ALL)) !== fingerprint(readFiles(directory)))
        throw new Error('the trace does not match the disk');
      return { trace, marks: life.marks, failure };
    }),
  );
}

/**
 * Builds and checks the crash states after each operation.
 * @param from the first crash point
 * @param isSyncDropped selects syncs that report success but do nothing
 * @throws DataLossError
 */
export async function crashEverywhere(
  { trace, marks }: Recorded,
  seed: number,
  from = 0,
  deaf?: (sync: Sync) => boolean,
): Promise<Attempted> {
  const random = new Random(seed);
  let [states, again] = [0, 0];
  for (let length = from; length <= trace.ops.length; length++) {
    const known = knownAt(marks, length);
    for (const state of crashStates(trace, length, random, MIXED, deaf)) {
      states += 1;
      try {
        if (states % AGAIN_EVERY !== 0) await open(state, known);
        else again += await openAndCrash(state, known, random);
      } catch (cause) {
        const last = trace.ops.slice(Math.max(0, length - 8), length).map(told);
        throw new Lost(`seed ${seed}, after ${length} operations, the last: ${last.join(', ')}`, { cause });
      }
    }
  }
  return { states: states + again, again };
}

export function open(state: Files, known: Known): Promise<void> {
  return inNew((directory) => {
    layFiles(directory, state);
    return check(directory, known);
  });
}

/**
 * Recovers a state and checks a second crash at each point of that recovery. Returns the number of states
 * checked.
 */
async function openAndCrash(state: Files, known: Known, random: Random): Promise<number> {
  const trace = await inNew((directory) => {
    layFiles(directory, state);
    return Recording.of(directory, async (recording) => {
      await check(directory, known, 'as it is');
      return { base: recording.base, ops: recording.ops };
    });
  });
  let states = 0;
  for (let length = 0; length <= trace.ops.length; length++)
    for (const one of crashStates(trace, length, random, MIXED)) {
      states += 1;
      await open(one, known);
    }
  return states;
}

function told(op: Op): string {
  const { kind } = op;
  const where = 'path' in op ? op.path : 'from' in op ? `${op.from} to ${op.to}` : `file ${op.file}`;
  return `${kind} ${where}`;
}
