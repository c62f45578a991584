/** Commander setup and value parsers shared by all command lines. */
import { Command, type CommanderError, type ParseOptionsResult } from 'commander';
import type { Address } from '#shared/contract/address.ts';

/** An invalid command line. The message is one line, written for the user. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/**
 * Rejects repeated options and missing values, which commander accepts. Otherwise `--key $UNSET --dry-run`
 * would use `--dry-run` as the key and run for real. Pass a value that starts with a dash as `--key=-x`.
 */
class StrictCommand extends Command {
  override createCommand(name?: string): Command {
    return new StrictCommand(name);
  }

  override parseOptions(argv: string[]): ParseOptionsResult {
    const args = beforeTerminator(argv);
    for (const { long, short, flags, defaultValue } of this.options.filter(({ required }) => required)) {
      const isUse = (arg: string) => [long, short].includes(arg.replace(/=.*/s, ''));
      const [use, ...repeats] = args.filter(isUse);
      if (use === undefined) continue;
      // An option that collects its values starts with a list.
      if (repeats.length > 0 && !Array.isArray(defaultValue))
        this.error(`option '${flags}' can only be used once`);
      const next = args[args.indexOf(use) + 1] ?? '';
      const isMissing = use.includes('=') ? /^[^=]*=$/.test(use) : next === '' || /^-(?![\d.])/.test(next);
      if (isMissing) this.error(`option '${flags}' argument missing`);
    }
    return super.parseOptions(argv);
  }
}

/** Creates a program whose `parse` throws UsageError on invalid input. `--help` prints help and exits with 0. */
export function createProgram(name: string): Command {
  return new StrictCommand(name)
    .helpOption('-h, --help', 'show this help')
    .configureOutput({ writeErr: () => undefined })
    .exitOverride((error) => {
      if (error.exitCode !== 0) throw toUsageError(error);
    });
}

/** Converts commander's error, with its "Did you mean" line, to a one-line message. */
export function toUsageError(cause: CommanderError): UsageError {
  if (cause.code === 'commander.help') return new UsageError('Missing command. See --help.', { cause });
  const text = cause.message.replace(/^error: /, '').replace(/\n\((.*)\)$/, '. $1');
  const message = text.charAt(0).toUpperCase() + text.slice(1) + (/[.?]$/.test(text) ? '' : '.');
  return new UsageError(`${message} See --help.`, { cause });
}

/** The arguments before `--`. Only these can be options. */
export function beforeTerminator(argv: readonly string[]): readonly string[] {
  return argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
}

/** Returns a parser for a whole number from `min` to `max`, inclusive. The parser throws UsageError. */
export function integerParser(flag: string, min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new UsageError(`${flag} must be a whole number from ${min} to ${max}, not "${text}".`);
  };
}

/**
 * Parses HOST:PORT, with an IPv6 host in brackets.
 * @param source the flag or environment variable to name in the error
 * @throws UsageError
 */
export function parseAddress(source: string, text: string): Address {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(text);
  const host = match?.[1] ?? match?.[2];
  const port = Number(match?.[3]);
  if (host === undefined || port > 65_535) {
    throw new UsageError(`${source} must be HOST:PORT with a port up to 65535, not "${text}".`);
  }
  return { host, port };
}
