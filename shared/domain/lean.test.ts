import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Command, type CommandInput, CommandSchema } from './commands.ts';
import { lean } from './lean.ts';
import { commandLogs } from './testing/commands.ts';
import { job, spool } from './testing/play.ts';

const withoutUndefined = (command: Command): unknown => JSON.parse(JSON.stringify(command));

it('omits defaults without changing what a command means', () => {
  fc.assert(
    fc.property(commandLogs, (log) => {
      for (const command of log) {
        const short = JSON.parse(JSON.stringify(lean(command))) as CommandInput;
        expect(CommandSchema.parse(short)).toEqual(withoutUndefined(command));
        expect(lean(CommandSchema.parse(short))).toEqual(lean(short));
      }
    }),
  );
  expect(lean(CommandSchema.parse(job('J')))).toEqual(job('J'));
  expect(lean(CommandSchema.parse(spool('S')))).toEqual(spool('S'));
});
