import fc from 'fast-check';
import { expect, it } from 'vitest';
import { apply } from '../apply.ts';
import { CommandSchema } from '../commands.ts';
import { type MismatchCode, OVERRIDABLE, printerMismatches } from './fit.ts';
import { awaitsApproval } from './schema.ts';
import { SpoolPlanner } from './spool-plan.ts';
import { waitingCopies } from './reservations.ts';
import { commandLogs } from '../testing/commands.ts';
import { metaOf } from '../testing/meta.ts';
import { ShopFixture } from '../testing/shop-fixture.ts';

it('a forced start ignores exactly the overridable mismatches', () => {
  const overridden = new Set<MismatchCode>();
  const blocked = new Set<MismatchCode>();
  fc.assert(
    fc.property(commandLogs, (log) => {
      const fixture = new ShopFixture();
      for (const command of log) fixture.try(command);
      for (const job of fixture.jobs.values()) {
        if (job.completedAt !== null || waitingCopies(job) === 0 || job.held || awaitsApproval(job)) continue;
        for (const printer of fixture.printers.values())
          for (const spool of fixture.spools.values()) {
            const chosen = job.materials.map(({ tool }) => ({ tool, spool: spool.id }));
            const { mismatches } = new SpoolPlanner(fixture).plan(job, printer, { chosen });
            const codes = [...printerMismatches(job, printer), ...mismatches].map(({ code }) => code);
            const start = {
              type: 'job.start',
              id: job.id,
              printer: printer.id,
              spools: chosen,
              anyway: true,
            };
            const { answer } = apply(fixture, CommandSchema.parse(start), metaOf(9_999));
            const blocking = codes.filter((code) => !OVERRIDABLE[code]);
            expect([answer.ok, blocking]).toEqual([blocking.length === 0, blocking]);
            for (const code of codes) (answer.ok ? overridden : blocked).add(code);
          }
      }
    }),
    { numRuns: 200 },
  );
  expect([...overridden]).toEqual(expect.arrayContaining(['plate', 'maintenance', 'material', 'colour']));
  expect([...blocked]).toEqual(
    expect.arrayContaining(['busy', 'grams', 'retired', 'otherPrinter', 'otherSpool']),
  );
});
