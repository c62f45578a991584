import { describe, expect, it, vi } from 'vitest';
import type { CommandType } from '#shared/domain/commands.ts';
import { createProgram } from '../platform/flags.ts';
import { addCommand } from './declare.ts';
import { argument } from './options.ts';

type Params = NonNullable<Parameters<typeof addCommand>[2]['params']>;

/** Resolves with the values that a subcommand with these parameters gets. */
async function parse(sends: CommandType, params: Params, line: string): Promise<unknown> {
  const program = createProgram('test');
  const run = vi.fn<(values: unknown) => Promise<void>>();
  addCommand(program, 'run', { sends, description: '', params, run });
  await program.parseAsync(`run ${line}`.trim().split(' '), { from: 'user' });
  return run.mock.lastCall?.[0];
}

describe("options from a command's schema", () => {
  it.each([
    ['spool.weigh', 'grossMg', '--gross 1.5', 1_500],
    ['product.create', 'priceCents', '--price 2.50', 250],
    ['job.finish', 'badParts', '--bad-parts 0', 0],
    ['order.cancel', 'stopPrints', '--stop-prints', true],
    ['job.fail', 'retry', '--no-retry', false],
    ['print.correct', 'outcome', '--outcome done', 'done'],
    ['job.reject', 'reason', '--reason warped', 'warped'],
  ] as const)('%s takes %s as %s', async (type, field, line, value) => {
    expect(await parse(type, { [field]: 'help' }, line)).toEqual({ [field]: value });
  });

  it.each([
    ['job.reject', 'parts', '--parts 0', /whole number from 1/],
    ['job.reject', 'reason', '', /Required option '--reason <text>'/],
    ['print.correct', 'outcome', '--outcome lost', /Allowed choices are done, failed, cancelled/],
    ['order.deliver', 'reason', '', /no field reason/],
  ] as const)('%s refuses %s as "%s"', async (type, field, line, message) => {
    await expect(parse(type, { [field]: 'help' }, line)).rejects.toThrow(message);
  });
});

it('passes on what was given, under the keys of the parameters', async () => {
  const params: Params = {
    id: argument('<printer>'),
    maker: ['--brand <name>', 'help'],
    slots: 'help',
  };
  expect(await parse('printer.edit', params, 'XL --brand Prusa')).toStrictEqual({
    id: 'XL',
    maker: 'Prusa',
  });
});
