import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isFuzzing } from '#shared/testing/depth.ts';
import { createTempDir } from '../support/fixtures.ts';
import { checkReaders } from './check-readers.ts';
import { TARGETS } from './targets.ts';
import { mutate, mutations } from './mutations.ts';

const numRuns = isFuzzing ? 1500 : 50;

it.each(Object.entries(TARGETS))(
  'reads or refuses damaged %s, in bounded time and memory',
  async (_, targets) => {
    const path = join(await createTempDir(), 'file');
    let accepted = 0;
    await fc.assert(
      fc.property(fc.noBias(fc.nat(targets.length - 1)), mutations, async (index, changes) => {
        const { original, pack } = targets[index]!;
        await writeFile(path, pack(mutate(original, changes)));
        if (await checkReaders(path)) accepted++;
      }),
      { numRuns },
    );
    // A refused file reaches only the first reader.
    expect(accepted).toBeGreaterThan(numRuns / 25);
  },
  // Each case has its own limit on processor time. This one must allow for a busy machine.
  Math.max(300_000, numRuns * 1000),
);
