/** Options that several commands share. Their parsers throw UsageError; the workstation checks the ranges. */
import { Option } from 'commander';
import { parseZonedTime } from '#shared/i18n/zoned-time.ts';
import { integerParser, UsageError } from '../platform/flags.ts';
import { parseGrams } from './format.ts';

function parsedOption(
  flags: string,
  description: string,
  parse: (flag: string, text: string) => unknown,
): Option {
  const option = new Option(flags, description);
  return option.argParser((text) => parse(`--${option.name()}`, text));
}

const thousandths = (example: string) => (flag: string, text: string) => {
  const value = parseGrams(text);
  if (value === null) throw new UsageError(`${flag} must be a number of ${example}, not "${text}".`);
  return Math.round(value * 1_000);
};
const toMg = thousandths('grams such as 12.5');

/** Splits a value that has one item per material. */
export const splitList = (text: string): string[] => text.split(',').map((item) => item.trim());

/** Takes grams. The parsed value is in milligrams. */
export const gramsOption = (flags: string, description: string) => parsedOption(flags, description, toMg);

/** Takes grams separated by commas. The parsed value is a list of milligrams. */
export const gramsListOption = (flags: string, description: string) =>
  parsedOption(flags, description, (flag, text) => splitList(text).map((item) => toMg(flag, item)));

/** Takes millimetres. The parsed value is in micrometres. */
export const millimetresOption = (flags: string, description: string) =>
  parsedOption(flags, description, thousandths('millimetres such as 0.4'));

export const countOption = (flags: string, description: string, min = 1) =>
  parsedOption(flags, description, (flag, text) => integerParser(flag, min, 1_000_000)(text));

/** Takes an amount such as 12.50, and returns cents. */
export function parseCents(flag: string, text: string): number {
  if (!/^\d+(?:\.\d\d?)?$/.test(text))
    throw new UsageError(`${flag} must be an amount such as 12.50, not "${text}".`);
  return Math.round(Number(text) * 100);
}

export const priceOption = (flags: string, description: string) =>
  parsedOption(flags, description, parseCents);

export const PRIORITIES = { low: -1, normal: 0, high: 1, urgent: 2 } as const;

export const priorityOption = () =>
  new Option('--priority <level>', 'priority').choices(Object.keys(PRIORITIES));

export const dueOption = () =>
  new Option('--due <date>', "2031-03-18 or 2031-03-18T14:00, in the shop's time zone");

/** Returns epoch milliseconds. A date without a time means the end of that day. */
export function parseDue(text: string, timeZone: string): number {
  const dueAt = parseZonedTime(text, timeZone, 'end');
  if (dueAt === null) throw new UsageError('--due must be a date such as 2031-03-18 or 2031-03-18T14:00.');
  return dueAt;
}

/** Another name for the option `target`, left out of the help. */
export function aliasOf(target: string, option: Option | string): Option {
  const alias = typeof option === 'string' ? new Option(option) : option;
  alias.attributeName = () => target;
  return alias.hideHelp();
}
