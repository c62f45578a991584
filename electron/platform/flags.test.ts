import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createProgram, parseAddress, UsageError } from './flags.ts';

const parse = (...argv: string[]) =>
  createProgram('test')
    .argument('[words...]')
    .option('--id <id>')
    .option('--json')
    .parse(argv, { from: 'user' });

function usageMessage(act: () => unknown): string {
  try {
    act();
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
  return 'nothing is wrong';
}

describe('createProgram', () => {
  it('accepts negative numbers, and any value after an equals sign', () => {
    expect(parse('--id', '-.5').opts()).toEqual({ id: '-.5' });
    expect(parse('--id=--json').opts()).toEqual({ id: '--json' });
  });

  it('reads no options after --', () => {
    expect(parse('--id', 'a', '--', '--id', '-x').args).toEqual(['--id', '-x']);
  });

  it.each([
    [['--id'], "Option '--id <id>' argument missing."],
    [['--id='], "Option '--id <id>' argument missing."],
    [['--id', ''], "Option '--id <id>' argument missing."],
    [['--id', '--json'], "Option '--id <id>' argument missing."],
    [['--id', 'a', '--id=b'], "Option '--id <id>' can only be used once."],
    [['--jsno'], "Unknown option '--jsno'. Did you mean --json?"],
    [['--__proto__'], "Unknown option '--__proto__'."],
  ])('rejects %j', (argv, message) => {
    expect(usageMessage(() => parse(...argv))).toBe(`${message} See --help.`);
  });
});

describe('parseAddress', () => {
  it('round-trips any address', async () => {
    const host = fc.oneof(fc.constantFrom('127.0.0.1', 'localhost', '::1', 'fe80::1'), fc.domain());
    await fc.assert(
      fc.property(host, fc.nat(65_535), (name, port) => {
        const written = name.includes(':') ? `[${name}]:${port}` : `${name}:${port}`;
        expect(parseAddress('--http', written)).toEqual({ host: name, port });
      }),
    );
  });

  it('names the flag or variable in its error', () => {
    expect(usageMessage(() => parseAddress('PRINTRAFT_HTTP', 'here'))).toBe(
      'PRINTRAFT_HTTP must be HOST:PORT with a port up to 65535, not "here".',
    );
  });
});
