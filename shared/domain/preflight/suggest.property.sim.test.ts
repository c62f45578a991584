import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../../testing/depth.ts';
import { apply } from '../apply.ts';
import { CommandSchema } from '../commands.ts';
import { waitingJobs } from './suggest.ts';
import { commandLogs } from '../testing/commands.ts';
import { metaOf } from '../testing/meta.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';

it('a suggested placement can start if and only if it has no obstacles', async () => {
  const runs = fuzzRuns(600, 150);
  let started = 0;
  await fc.assert(
    fc.property(commandLogs, (log) => {
      const fixture = new ShopFixture();
      for (const command of log) fixture.try(command);
      for (const { job: id, held, places } of waitingJobs(fixture)) {
        if (held) continue;
        for (const { printer: on, spools: mapped, obstacles } of places) {
          const spools = mapped.flatMap(({ tool, spool }) => (spool === null ? [] : [{ tool, spool }]));
          const start = CommandSchema.parse({ type: 'job.start', id, printer: on, spools });
          const { answer, changes } = apply(fixture, start, metaOf(9_999));
          // A person may also print from a slot without a spool, where the queue asks for one.
          const print = changes.find((change) => change.table === 'prints')?.entity;
          const isUnfed = mapped.some(({ spool, slot }) => spool === null && slot === null);
          if (isUnfed && print?.materials.some(({ spool }) => spool === '')) continue;
          expect([answer.ok, obstacles]).toEqual([obstacles.length === 0, obstacles]);
          if (answer.ok) started += 1;
        }
      }
    }),
    { numRuns: runs },
  );
  // Typically 260 ± 20 in 600 runs. The bound guards against a vacuous test and is loose enough not to flake.
  expect(started).toBeGreaterThan(runs / 6);
});
