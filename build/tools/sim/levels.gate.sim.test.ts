/** Two seeds of each simulator. The tests beside the simulators run more, and require a minimum of every event. */
import { describe, expect, it } from 'vitest';
import { importBundled } from '#electron/test/support/bundled.ts';
import type * as Levels from './levels.ts';

const { LEVELS } = await importBundled<typeof Levels>(new URL('levels.ts', import.meta.url));

/** In the printer simulation, seed 6 has smart plugs and one workstation, and seed 7 has several workstations. */
const SEEDS = [6, 7];

describe.each([
  ['core', 'entries committed'],
  ['shop', 'writes'],
  ['update', 'update'],
  ['printers', 'automatic prints'],
  ['night', 'prints'],
] as const)('npm run sim -- --level %s', (level, event) => {
  it.each(SEEDS)('--seed %i', async (seed) => {
    const { run, steps } = LEVELS[level];
    expect((await run(seed, { steps }))[event]).toBeGreaterThan(0);
  });
});
