/** Runs clusters under injected faults on simulated time. */
import { describe, expect, it } from 'vitest';
import { fuzzRuns, SEED } from '#shared/testing/depth.ts';
import { errorMessage } from '#shared/contract/error-message.ts';
import { runSeed } from './testing/swarm.ts';

const SEEDS = fuzzRuns(1_000);
const STEPS = 2_000;
const GROUPS = 8;

/** Replays a failing seed to build an error with the end of its trace and a command to reproduce it. */
function describeFailure(seed: number): Error {
  const lines: string[] = [];
  const replay = `npm run sim -- --level core --seed ${seed}`;
  try {
    runSeed(seed, { steps: STEPS, trace: (line) => lines.push(line) });
  } catch (cause) {
    const message = errorMessage(cause);
    const last = lines.slice(-25).join('\n');
    return new Error(`seed ${seed}: ${message}\nTo reproduce: ${replay}\nLast events:\n${last}`, { cause });
  }
  return new Error(`seed ${seed} fails only sometimes: the simulation is not deterministic`);
}

describe('a cluster under network faults, crashes, disk damage, membership changes and leadership transfers', () => {
  const totals = { leaders: 0, committed: 0, reads: 0, changes: 0 };

  it.each(Array.from({ length: GROUPS }, (_, group) => group))(
    'stays safe and recovers once the faults stop (part %i)',
    (group) => {
      for (let seed = SEED + group; seed < SEED + SEEDS; seed += GROUPS) {
        try {
          const { leaders, committed, reads, changes } = runSeed(seed, { steps: STEPS });
          totals.leaders += leaders;
          totals.committed += committed;
          totals.reads += reads;
          totals.changes += changes;
        } catch {
          throw describeFailure(seed);
        }
      }
    },
  );

  it('makes enough progress for the checks to be meaningful', () => {
    expect(totals.leaders).toBeGreaterThan(2 * SEEDS);
    expect(totals.committed).toBeGreaterThan(20 * SEEDS);
    expect(totals.reads).toBeGreaterThan(5 * SEEDS);
    expect(totals.changes).toBeGreaterThan(SEEDS);
  });

  it('is deterministic for a given seed', () => {
    const trace = () => {
      const lines: string[] = [];
      runSeed(SEED, { steps: 500, trace: (line) => lines.push(line) });
      return lines;
    };
    expect(trace()).toEqual(trace());
  });
});
