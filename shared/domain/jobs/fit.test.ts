import fc from 'fast-check';
import { expect, it } from 'vitest';
import { apply } from '../apply.ts';
import { CommandSchema } from '../commands.ts';
import { findMismatches, type MismatchCode, OVERRIDABLE } from './fit.ts';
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
        if (job.completedAt !== null || waitingCopies(job) === 0 || job.held) continue;
        for (const printer of fixture.printers.values())
          for (const spool of fixture.spools.values()) {
            const filament = fixture.filaments.get(spool.filament);
            if (filament === undefined) throw new Error('spool has no filament');
            const codes = findMismatches(job, printer, { spool, filament }).map(({ code }) => code);
            const start = {
              type: 'job.start',
              id: job.id,
              printer: printer.id,
              spool: spool.id,
              anyway: true,
            };
            const { answer } = apply(fixture, CommandSchema.parse(start), metaOf(9_999));
            const blocking = codes.filter((code) => !OVERRIDABLE[code]);
            if (blocking.length > 0) expect([answer.ok, blocking]).toEqual([false, blocking]);
            // The spool's filament may be fully reserved by material or colour for other jobs.
            else if (!answer.ok)
              expect([answer.refusal.code, codes]).toEqual(['insufficientFilament', codes]);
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
