/** A snapshot is checked by these shapes as it is written: a record that does not fit ends every workstation that holds it. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { apply } from './apply.ts';
import { TABLES } from './model.ts';
import { SHAPES } from './shapes.ts';
import { Tables } from './tables.ts';
import { commandLogs, hesitantLogs } from './testing/commands.ts';
import { pacedMeta } from './testing/meta.ts';
import { eventfulLogs, miscountedLogs } from './testing/one-job.ts';
import { RULES_VERSION } from './versions.ts';

const SCHEMAS = new Map(TABLES.map((table) => [table, z.object(SHAPES[table])]));

it('whatever any version of the rules makes of a record fits its shape', () => {
  const version = fc.integer({ min: 3, max: RULES_VERSION });
  fc.assert(
    fc.property(
      fc.oneof(commandLogs, hesitantLogs, eventfulLogs, miscountedLogs),
      version,
      (log, version) => {
        const shop = new Tables();
        log.forEach((command, n) => {
          const { changes, filings } = apply(shop, command, { ...pacedMeta(n + 1), version });
          shop.commit(changes, filings);
          for (const { table, entity } of changes)
            if (entity !== null) expect(SCHEMAS.get(table)?.safeParse(entity).error).toBeUndefined();
        });
      },
    ),
    { numRuns: 2_000 },
  );
});
