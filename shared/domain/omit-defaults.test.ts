import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Command, type CommandInput, CommandSchema } from './commands.ts';
import { omitDefaults } from './omit-defaults.ts';
import { commandLogs } from './testing/commands.ts';
import { job, spool } from './testing/shop-fixture.ts';

const withoutUndefined = (command: Command): unknown => JSON.parse(JSON.stringify(command));

it('omits defaults without changing what a command means', async () => {
  await fc.assert(
    fc.property(commandLogs, (log) => {
      for (const command of log) {
        const short = JSON.parse(JSON.stringify(omitDefaults(command))) as CommandInput;
        expect(CommandSchema.parse(short)).toEqual(withoutUndefined(command));
        expect(omitDefaults(CommandSchema.parse(short))).toEqual(omitDefaults(short));
      }
    }),
  );
  expect(omitDefaults(CommandSchema.parse(job('J')))).toEqual(job('J'));
  expect(omitDefaults(CommandSchema.parse(spool('S')))).toEqual(spool('S'));
});
