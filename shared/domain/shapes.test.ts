/** A snapshot is checked by these shapes as it is written: a record that does not fit ends every workstation that holds it. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { apply } from './apply.ts';
import { type Command, CommandSchema } from './commands.ts';
import { type Change, TABLES } from './model.ts';
import { Copies } from './quantities.ts';
import { SHAPES } from './shapes.ts';
import { Tables } from './tables.ts';
import { commandLogs, hesitantLogs } from './testing/commands.ts';
import { pacedMeta } from './testing/meta.ts';
import { eventfulLogs, miscountedLogs } from './testing/one-job.ts';
import { OVERDONE } from './testing/overdone.ts';
import { RULES_VERSION } from './versions.ts';

const SCHEMAS = new Map(TABLES.map((table) => [table, z.object(SHAPES[table])]));

const logs = fc.oneof(commandLogs, hesitantLogs, eventfulLogs, miscountedLogs);
type Log = readonly Command[];
const overdone: readonly Log[] = Object.values(OVERDONE).map((log) =>
  log.map((input) => CommandSchema.parse(input)),
);

/** Every record as a command of the log leaves it. */
function* changesOf(log: Log, version: number): Generator<Change> {
  const shop = new Tables();
  for (const [n, command] of log.entries()) {
    const { changes, filings } = apply(shop, command, { ...pacedMeta(n + 1), version });
    shop.commit(changes, filings);
    yield* changes.filter(({ entity }) => entity !== null);
  }
}

it('whatever any version of the rules makes of a record fits its shape', () => {
  fc.assert(
    fc.property(logs, fc.integer({ min: 3, max: RULES_VERSION }), (log, version) => {
      for (const { table, entity } of changesOf(log, version))
        expect(SCHEMAS.get(table)?.safeParse(entity).error).toBeUndefined();
    }),
    { numRuns: 2_000, examples: overdone.map((log): [Log, number] => [log, 8]) },
  );
});

it('today’s rules need none of the room that shapes leave for the mistakes of earlier ones', () => {
  const grams = z.int().nonnegative().nullish();
  const sound = z.object({
    reservedMg: grams,
    printingMg: grams,
    plannedMg: grams,
    earlier: z.array(z.object({ usedMg: grams })).optional(),
    copies: Copies.optional(),
  });
  fc.assert(
    fc.property(logs, (log) => {
      for (const { entity } of changesOf(log, RULES_VERSION))
        expect(sound.safeParse(entity).error).toBeUndefined();
    }),
    { numRuns: 500, examples: overdone.map((log): [Log] => [log]) },
  );
});
