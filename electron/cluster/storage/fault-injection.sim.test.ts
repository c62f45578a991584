/** Injects I/O errors and bit flips. Storage must report them, and never silently lose or invent data. */
import {
  checkAllCrashPoints,
  withTempDirectory,
  recordWorkload,
  type RecordedWorkload,
} from './testing/crash/enumerate.ts';
import { describe, expect, it } from 'vitest';
import { isFuzzing } from '#shared/testing/depth.ts';
import { Random } from '../raft/testing/random.ts';
import { afterCrash, KEEP_ALL, type Files } from './testing/crash/disk.ts';
import { expectationAt, possibleStates, toOpenedState } from './testing/crash/model.ts';
import { OPTIONS } from './testing/crash/workload.ts';
import { writeFiles, Recording } from './testing/crash/recording.ts';
import { crashStates } from './testing/crash/states.ts';
import { FullError, StorageError, VoteLostError } from './errors.ts';
import { openStorage } from './open.ts';
import type { Opened, Storage } from './types.ts';
import { isPosix } from '#shared/testing/platform.ts';

const SEED = 3;
const STEPS = 14;
/** File operations between injected faults. */
const FAULT_STRIDE = isFuzzing ? 1 : 3;
/** Enough file operations to rewrite a segment and repeat an append. */
const REPEAT_OPERATIONS = 10;
/** Bytes between flips. */
const FLIP_STRIDE = isFuzzing ? 7 : 61;

/** `written` has the JSON of every entry ever appended, since damage can revive an overwritten one. */
type Expected = Readonly<{ opened: Omit<Opened, 'warnings'>; written: ReadonlySet<string> }>;

type Fault = Readonly<{ code: string; half: boolean }>;
type FailedRun = RecordedWorkload & Readonly<{ attempt: string }>;

/** Records a workload in which only the nth file operation fails. */
async function recordWithFault(nth: number, { code, half }: Fault): Promise<FailedRun> {
  let left = nth;
  let failed = '';
  const recorded = await recordWorkload(SEED, STEPS, (attempt) => {
    if (half && attempt !== 'write') return null;
    left -= 1;
    if (left !== 0) return null;
    failed = attempt;
    return { error: Object.assign(new Error(`${code}: injected fault`), { code }), half };
  });
  return { ...recorded, attempt: failed };
}

describe.runIf(isPosix)('a failing file operation', () => {
  it.each<Fault>([
    { code: 'EIO', half: false },
    { code: 'ENOSPC', half: false },
    { code: 'ENOSPC', half: true },
  ])('with $code (partial write: $half) is reported and loses no acknowledged data', async (fault) => {
    let failed = 0;
    let states = 0;
    const repeated = new Set<string>();
    for (let nth = 1; ; nth += FAULT_STRIDE) {
      const run = await recordWithFault(nth, fault);
      if (run.attempt === '') break;
      failed += 1;
      if (run.repeatedAt !== null) {
        expect(run.failure).toBeNull();
        const from = run.repeatedAt;
        const to = Math.min(from + REPEAT_OPERATIONS, run.trace.ops.length);
        const trace = { ...run.trace, ops: run.trace.ops.slice(0, to) };
        if (isFuzzing || !repeated.has(run.attempt))
          states += (await checkAllCrashPoints({ ...run, trace }, nth, from)).states;
        states += (await checkAllCrashPoints(run, nth, run.trace.ops.length)).states;
        repeated.add(run.attempt);
        continue;
      }
      if (!(run.failure instanceof Error)) throw new Error(`${run.attempt} failed without an error`);
      const message = `${run.failure.name}: ${run.failure.message}`;
      // NeDB hides the error code of a failed sync.
      const isFull = fault.code === 'ENOSPC' && !run.attempt.startsWith('sync');
      expect(run.failure, `${run.attempt}: ${message}`).toBeInstanceOf(isFull ? FullError : StorageError);
      expect(message).toMatch(/^\w+: [A-Z].*\.$/s);
      expect(message).not.toContain('undefined');
      // The disk works again, possibly after a power failure.
      states += (await checkAllCrashPoints(run, nth, run.trace.ops.length)).states;
    }
    console.info(`${fault.code}${fault.half ? ', half done' : ''}: ${failed} calls, ${states} states after`);
    expect(failed).toBeGreaterThan(10 / FAULT_STRIDE);
    expect(repeated.size > 0, 'only a full disk lets an append be repeated').toBe(fault.code === 'ENOSPC');
  });
});

describe.runIf(isPosix)('a flipped bit', () => {
  it('is always detected, invents no entries and never yields a wrong term or vote', async () => {
    const { whole, truth } = await populatedDirectory();
    const random = new Random(SEED);
    const outcomes = { damaged: 0, voteLost: 0, unharmed: 0 };
    for (const [path, data] of dataFiles(whole))
      for (let at = random.int(FLIP_STRIDE); at < data.length; at += FLIP_STRIDE) {
        const flipped = Buffer.from(data);
        flipped[at] = (flipped[at] ?? 0) ^ (1 << random.int(8));
        const files = new Map(whole.files).set(path, flipped);
        outcomes[await openCorrupted({ ...whole, files }, truth, `${path} at ${at}`)] += 1;
      }
    console.info(`flipped bits: ${JSON.stringify(outcomes)}`);
    expect(outcomes.damaged).toBeGreaterThan(isFuzzing ? 100 : 10);
    expect(outcomes.voteLost).toBeGreaterThan(0);
    expect(outcomes.unharmed).toBe(0);
  });

  it('is repaired safely despite a crash at any point', async () => {
    const { whole, truth } = await populatedDirectory();
    const random = new Random(SEED);
    let states = 0;
    for (const [path, data] of dataFiles(whole)) {
      const flipped = Buffer.from(data);
      // Not in the last line, which holds the newest term and vote.
      const at = flipped.indexOf(0x0a) - 5;
      if (at < 0 || flipped.indexOf(0x0a, at + 6) < 0) continue;
      flipped[at] = (flipped[at] ?? 0) ^ 1;
      const repair = await withTempDirectory((directory) => {
        writeFiles(directory, { ...whole, files: new Map(whole.files).set(path, flipped) });
        return Recording.of(directory, async (recording) => {
          await (await openStorage(directory, OPTIONS)).close();
          return { base: recording.base, ops: recording.ops };
        });
      });
      for (let length = 0; length <= repair.ops.length; length++)
        for (const state of crashStates(repair, length, random, 2)) {
          states += 1;
          expect(
            await openCorrupted(state, truth, `${path} at ${at}, ${length} operations into its repair`),
          ).toBe('damaged');
        }
    }
    console.info(`crashed in the middle of a repair: ${states} states`);
    expect(states).toBeGreaterThan(100);
  });
});

/** Finds a workload that ends with a snapshot and later entries. Returns its files and expected state. */
async function populatedDirectory(): Promise<Readonly<{ whole: Files; truth: Expected }>> {
  for (let seed = 1; ; seed++) {
    const { trace, marks } = await recordWorkload(seed, STEPS);
    const [opened] = possibleStates(expectationAt(marks, trace.ops.length)).map(toOpenedState);
    if (opened === undefined || opened.damaged || opened.snapshot === null || opened.entries.length < 8)
      continue;
    const appended = marks.flatMap(({ work }) => (work.kind === 'append' ? work.append.entries : []));
    const written = new Set(appended.map((entry) => JSON.stringify(entry)));
    return { whole: afterCrash(trace, trace.ops.length, KEEP_ALL), truth: { opened, written } };
  }
}

/** The log and snapshot files. */
const dataFiles = ({ files }: Files) => [...files].filter(([path]) => /^(log|snapshots)\//.test(path));

/** Opens the files twice and returns the outcome. Fails if storage returns incorrect data. */
async function openCorrupted(
  files: Files,
  truth: Expected,
  label: string,
): Promise<'damaged' | 'voteLost' | 'unharmed'> {
  return withTempDirectory(async (directory) => {
    writeFiles(directory, files);
    for (const time of ['first', 'second']) {
      const storage = await openStorage(directory, OPTIONS).catch((cause: unknown) => cause);
      if (storage instanceof VoteLostError) return 'voteLost';
      if (storage instanceof Error || !isStorage(storage)) throw new Error(`${label}: ${String(storage)}`);
      const { opened } = storage;
      await storage.close();
      const { term, vote } = opened.hardState;
      expect([term, vote], `${label}, ${time} opening`).toEqual([
        truth.opened.hardState.term,
        truth.opened.hardState.vote,
      ]);
      for (const entry of opened.entries) expect(truth.written, label).toContain(JSON.stringify(entry));
      if (!opened.damaged) {
        expect(opened, label).toMatchObject(truth.opened);
        return 'unharmed';
      }
      expect(opened.warnings.length, label).toBeGreaterThan(0);
    }
    return 'damaged';
  });
}

const isStorage = (value: unknown): value is Storage =>
  typeof value === 'object' && value !== null && 'opened' in value;
