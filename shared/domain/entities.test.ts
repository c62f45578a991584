/**
 * Snapshots are validated against these schemas when written, so an invalid record would stop every
 * workstation.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fuzzRuns } from '../testing/depth.ts';
import { z } from 'zod';
import { apply } from './apply.ts';
import { type Command, CommandSchema } from './commands.ts';
import { SHAPES } from './entities.ts';
import { type Change, TABLES } from './model.ts';
import { Copies } from './quantities.ts';
import { Tables } from './state/tables.ts';
import { commandLogs, undoHeavyLogs } from './testing/commands.ts';
import { pacedMeta } from './testing/meta.ts';
import { singleJobLogs, retiredSpoolLogs } from './testing/single-job-logs.ts';
import { UNDO_REGRESSIONS } from './testing/undo-regressions.ts';

const SCHEMAS = new Map(TABLES.map((table) => [table, z.object(SHAPES[table])]));

const logs = fc.oneof(commandLogs, undoHeavyLogs, singleJobLogs, retiredSpoolLogs);
type Log = readonly Command[];
const regressions: readonly Log[] = Object.values(UNDO_REGRESSIONS).map((log) =>
  log.map((input) => CommandSchema.parse(input)),
);

/** Yields every record version that the log produces. */
function* changesOf(log: Log): Generator<Change> {
  const shop = new Tables();
  for (const [n, command] of log.entries()) {
    const { changes, appends } = apply(shop, command, pacedMeta(n + 1));
    shop.commit(changes, appends);
    yield* changes.filter(({ entity }) => entity !== null);
  }
}

it('every record that a command produces fits its schema', async () => {
  await fc.assert(
    fc.property(logs, (log) => {
      for (const { table, entity } of changesOf(log)) {
        expect(SCHEMAS.get(table)?.safeParse(entity).error).toBeUndefined();
        if (entity !== null && 'copies' in entity)
          expect(Copies.safeParse(entity.copies).error).toBeUndefined();
      }
    }),
    { numRuns: fuzzRuns(2_000), examples: regressions.map((log): [Log] => [log]) },
  );
});
