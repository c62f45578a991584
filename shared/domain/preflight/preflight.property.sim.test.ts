import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { apply } from '../apply.ts';
import { CommandSchema } from '../commands.ts';
import { awaitsApproval, waitingCopies } from '../jobs/schema.ts';
import { commandLogs } from '../testing/commands.ts';
import { metaOf } from '../testing/meta.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';
import { isHard } from './blockers.ts';
import type { BlockerCode } from './schema.ts';
import { ShopFacts } from './facts.ts';
import { preflight } from './preflight.ts';

it('starts anyway exactly if no blocker is hard', async () => {
  const overridden = new Set<BlockerCode>();
  const blocked = new Set<BlockerCode>();
  await fc.assert(
    fc.property(commandLogs, (log) => {
      const shop = new ShopFixture();
      for (const command of log) shop.try(command);
      for (const job of shop.jobs.values()) {
        if (job.completedAt !== null || waitingCopies(job) === 0 || job.held || awaitsApproval(job)) continue;
        for (const printer of shop.printers.values())
          for (const spool of shop.spools.values()) {
            const spools = job.materials.map(({ tool }) => ({ tool, spool: spool.id }));
            const { blockers } = preflight(new ShopFacts(shop), job, printer, { chosen: spools });
            const command = { type: 'job.start', id: job.id, printer: printer.id, spools, anyway: true };
            const { answer } = apply(shop, CommandSchema.parse(command), metaOf(9_999));
            const hard = blockers.filter(isHard);
            expect([answer.ok, hard]).toEqual([hard.length === 0, hard]);
            for (const { code } of answer.ok ? blockers : hard) (answer.ok ? overridden : blocked).add(code);
          }
      }
    }),
    { numRuns: 200 },
  );
  expect([...overridden]).toEqual(expect.arrayContaining(['colour', 'grams']));
  expect([...blocked]).toEqual(
    expect.arrayContaining(['busy', 'plate', 'maintenance', 'material', 'otherSpool']),
  );
});
