import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runMutant, mutate, readSource } from './run-mutant.ts';
import { LEVELS } from '../sim/levels.ts';
import { MUTANTS } from './mutants.ts';

const directory = await mkdtemp(join(tmpdir(), 'printraft-mutants-'));
afterAll(() => rm(directory, { recursive: true, force: true }));

describe('mutants', () => {
  it('have unique names', () => expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length));

  it.concurrent.each(MUTANTS)('the $level simulator catches $name ($rule)', async (mutant) => {
    expect(
      await runMutant(mutant, directory, {
        level: mutant.level,
        from: mutant.foundAt ?? 1,
        seeds: 3_000,
        steps: mutant.steps ?? LEVELS[mutant.level].steps,
      }),
    ).toMatchObject({
      kind: 'caught',
      // A replacement that uses an outdated name fails too, but proves nothing.
      by: (mutant.caughtBy
        ? expect.stringMatching(mutant.caughtBy)
        : expect.not.stringMatching(/is not defined|is not a function/)) as unknown,
    });
  });

  it('count as caught if a seed hangs', async () => {
    const find = 'return run.timeline.withVirtualClock(';
    const mutant = { name: 'waits', rule: '', level: 'shop', file: 'test/simulation/run.ts' } as const;
    const options = { level: 'shop', from: 1, seeds: 1, steps: 1 } as const;
    const replace = `await new Promise(() => undefined); ${find}`;
    expect(await runMutant({ ...mutant, find, replace }, directory, options)).toMatchObject({ by: 'hang' });
  });

  it('throw unless they match the source exactly once', async () => {
    const [mutant] = MUTANTS;
    if (mutant === undefined) throw new Error('No mutants are defined.');
    const source = await readSource(mutant);
    expect(mutate(source, mutant)).not.toBe(source);
    expect(() => mutate('unrelated source', mutant)).toThrow(/occurs 0 times/);
  });
});

it.each([
  { level: 'core', seeds: 20 },
  { level: 'shop', seeds: 2 },
] as const)('the unmodified $level passes', async (options) => {
  const { steps } = LEVELS[options.level];
  expect(await runMutant(null, directory, { ...options, from: 1, steps })).toEqual({ kind: 'escaped' });
});
