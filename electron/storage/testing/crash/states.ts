/** Chooses the disk states to test for one crash point. */
import { createHash } from 'node:crypto';
import type { Random } from '../../../raft/testing/random.ts';
import { afterCrash, ALL, type Choice, type Fate, type Files, NONE, type Sync, type Trace } from './disk.ts';

const everything = (name: boolean, bytes: Fate): Choice => ({ name: () => name, bytes: () => bytes });

/** Unsynced changes are all lost, all kept, kept for names or data only, all torn, or all zeroed. */
const PLAIN: readonly Choice[] = [
  NONE,
  ALL,
  everything(true, 'lost'),
  everything(false, 'kept'),
  everything(true, 'torn'),
  everything(true, 'zeroed'),
];

/**
 * Returns the distinct crash states.
 * @param randomCount number of extra states with a random outcome per operation
 */
export function crashStates(
  trace: Trace,
  length: number,
  random: Random,
  mixed: number,
  deaf?: (sync: Sync) => boolean,
): readonly Files[] {
  const draws = Array.from({ length: mixed }, (): Choice => ({
    name: () => random.chance(0.5),
    bytes: () => random.pick(['kept', 'kept', 'lost', 'torn', 'zeroed']),
  }));
  const states = new Map<string, Files>();
  for (const choice of [...PLAIN, ...draws]) {
    const state = afterCrash(trace, length, choice, deaf);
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
