/** Chooses the disk states to test for one crash point. */
import { createHash } from 'node:crypto';
import type { Random } from '../../../raft/testing/random.ts';
import {
  afterCrash,
  KEEP_ALL,
  type CrashChoice,
  type WriteOutcome,
  type Files,
  KEEP_NONE,
  type Sync,
  type Trace,
} from './disk.ts';

const uniform = (name: boolean, bytes: WriteOutcome): CrashChoice => ({
  name: () => name,
  bytes: () => bytes,
});

/** Unsynced changes are all lost, all kept, kept for names or data only, all torn, or all zeroed. */
const UNIFORM_CHOICES: readonly CrashChoice[] = [
  KEEP_NONE,
  KEEP_ALL,
  uniform(true, 'lost'),
  uniform(false, 'kept'),
  uniform(true, 'torn'),
  uniform(true, 'zeroed'),
];

/**
 * Returns the distinct crash states.
 * @param randomCount number of extra states with a random outcome per operation
 */
export function crashStates(
  trace: Trace,
  length: number,
  random: Random,
  randomCount: number,
  isSyncDropped?: (sync: Sync) => boolean,
): readonly Files[] {
  const randomChoices = Array.from({ length: randomCount }, (): CrashChoice => ({
    name: () => random.chance(0.5),
    bytes: () => random.pick(['kept', 'kept', 'lost', 'torn', 'zeroed']),
  }));
  const states = new Map<string, Files>();
  for (const choice of [...UNIFORM_CHOICES, ...randomChoices]) {
    const state = afterCrash(trace, length, choice, isSyncDropped);
    states.set(fingerprint(state), state);
  }
  return [...states.values()];
}

export function fingerprint({ directories, files }: Files): string {
  const hash = createHash('sha1').update([...directories].sort().join('\n'));
  for (const path of [...files.keys()].sort()) {
    const data = files.get(path) ?? Buffer.alloc(0);
    hash.update(`\n${path} ${data.length}\n`).update(data);
  }
  return hash.digest('hex');
}
