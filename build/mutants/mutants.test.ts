import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { isFullDepth } from '../../shared/testing/depth.ts';
import { hunt, mutate, sourceOf } from './hunt.ts';
import { LEVELS } from '../sim/levels.ts';
import { MUTANTS } from './mutants.ts';

const directory = await mkdtemp(join(tmpdir(), 'printraft-mutants-'));
afterAll(() => rm(directory, { recursive: true, force: true }));

describe('what is wrong in one place', () => {
  it('is named once', () => expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length));

  it.concurrent.each(MUTANTS)('is found by the simulator of the $level: $name ($rule)', async (mutant) => {
    expect(
      await hunt(mutant, directory, {
        level: mutant.level,
        from: mutant.foundAt ?? 1,
        seeds: 3_000,
        steps: LEVELS[mutant.level].steps,
      }),
    ).toMatchObject({
      kind: 'caught',
      // A replacement that uses an outdated name fails too, but proves nothing.
      by: expect.not.stringMatching(/is not defined|is not a function/) as unknown,
    });
  });

  it('is found where it has a seed wait for ever', async () => {
    const find = 'return run.timeline.asTheClock(';
    const mutant = { name: 'waits', rule: '', level: 'shop', file: 'testing/simulation/run.ts' } as const;
    const asked = { level: 'shop', from: 1, seeds: 1, steps: 1 } as const;
    const replace = `await new Promise(() => undefined); ${find}`;
    expect(await hunt({ ...mutant, find, replace }, directory, asked)).toMatchObject({ by: 'it never ends' });
  });

  it('fits the source exactly once, or says so', async () => {
    const [mutant] = MUTANTS;
    if (mutant === undefined) throw new Error('There are none.');
    const source = await sourceOf(mutant);
    expect(mutate(source, mutant)).not.toBe(source);
    expect(() => mutate('nothing of it', mutant)).toThrow(/stands there 0 times/);
  });
});

it.each([
  { level: 'core', seeds: isFullDepth ? 200 : 20 },
  { level: 'shop', seeds: isFullDepth ? 20 : 2 },
] as const)('the $level as it is goes through the same without a fault', async (asked) => {
  const { steps } = LEVELS[asked.level];
  expect(await hunt(null, directory, { ...asked, from: 1, steps })).toEqual({ kind: 'escaped' });
});
