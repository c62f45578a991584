/** Workstations that read a command otherwise than others would come to other records. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { CommandSchema, OPTIONS } from './commands.ts';
import { compiled, CompiledCommand } from './compiled.ts';
import { lean } from './lean.ts';
import { commandLogs } from './testing/commands.ts';

const plain = z.object({ command: CommandSchema });
const quick = compiled(z.object({ command: CompiledCommand }));

function expectTheSame(command: unknown): void {
  const [wanted, got] = [plain.safeParse({ command }), quick().safeParse({ command })];
  expect(got.data).toStrictEqual(wanted.data);
  expect(got.error?.issues).toEqual(wanted.error?.issues);
}

const odd = fc.oneof(
  fc.jsonValue({ maxDepth: 1 }),
  fc.constantFrom(undefined, ' pla ', '\ud800', 'x'.repeat(501), 1, -0),
);

it('reads commands as their schema does: whole, lean, and several at once', () => {
  fc.assert(
    fc.property(commandLogs, (log) => {
      for (const command of [...log, ...log.map(lean)]) expectTheSame(command);
      expectTheSame({ type: 'batch', commands: log.slice(0, 5) });
    }),
  );
});

it('takes, mends and refuses the same whatever stands in a field', () => {
  fc.assert(
    fc.property(commandLogs, odd, fc.nat(), (log, value, n) => {
      expectTheSame(value);
      for (const command of log) {
        const names = Object.keys(command);
        expectTheSame({ ...command, [names[n % (names.length + 1)] ?? 'unknown']: value });
      }
    }),
  );
});

it('leaves no command to the slow way', () => {
  for (const option of OPTIONS) expect(() => z.compile(option, { strict: true })).not.toThrow();
});
