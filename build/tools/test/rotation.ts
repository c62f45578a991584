/** Divides the slow test files that CI cannot run for every commit into shards. Pure. */
import { createHash } from 'node:crypto';
import { PINNED_SHARDS, type Stage, TIERS } from '../../config/test-tiers.ts';

/** The test files of each suite, by its name. */
export type SuiteFiles = ReadonlyMap<string, readonly string[]>;

/** Any five commits in a row run all shards. */
export const SHARDS = 5;

/** Returns the shard, from 1 to `SHARDS`, that a commit runs. `count` is the number of commits up to and including it. */
export const shardOfCommit = (count: number): number => (count % SHARDS) + 1;

/** A file's shard depends on no other file, so adding a test never makes another miss its turn. */
function shardOfFile(file: string): number {
  const hash = createHash('sha256').update(file).digest().readUInt32BE();
  return PINNED_SHARDS[file] ?? (hash % SHARDS) + 1;
}

/**
 * Returns the files of one shard, for each suite of the CI tier. Files that every commit runs are in no shard, and a
 * file that belongs to several suites runs in the first.
 */
export function shardStages(shard: number, suites: SuiteFiles): readonly Required<Stage>[] {
  const everyCommit: readonly Stage[] = [...TIERS.quick, ...TIERS.ci];
  const taken = new Set(everyCommit.flatMap(({ files = [] }) => files));
  return TIERS.ci.map(({ suite }) => {
    const rotating = (suites.get(suite) ?? []).filter((file) => !taken.has(file));
    for (const file of rotating) taken.add(file);
    return { suite, files: rotating.filter((file) => shardOfFile(file) === shard) };
  });
}
