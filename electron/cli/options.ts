/** Options and arguments that several commands share. Their parsers throw UsageError; the workstation checks the ranges. */
import { Argument, Option } from 'commander';
import { parseZonedTime } from '#shared/i18n/zoned-time.ts';
import { integerParser, UsageError } from '../platform/flags.ts';
import { parseGrams } from './format.ts';

/** Tells the compiler what an option or argument is parsed to. The property never exists. */
export type Parsed<V> = Readonly<{ parsed?: () => V }>;

type ArgumentValue<Syntax> = Syntax extends `${string}...${'>' | ']'}`
  ? string[]
  : Syntax extends `[${string}]`
    ? string | undefined
    : string;

export const argument = <Syntax extends string>(
  syntax: Syntax,
  description?: string,
): Argument & Parsed<ArgumentValue<Syntax>> => new Argument(syntax, description);

export const textOption = (flags: string, description: string): Option & Parsed<string> =>
  new Option(flags, description);

/** Takes no value. */
export const flagOption = (flags: string, description: string): Option & Parsed<true> =>
  new Option(flags, description);

/** Accepts only the keys of `values`, and parses each to its value. */
export function withChoices<P extends Option | Argument, V>(
  param: P,
  values: Readonly<Record<string, V>>,
): P & Parsed<V> {
  param.choices(Object.keys(values));
  const check = param.parseArg?.bind(param);
  param.argParser((text) => values[check?.(text, '') ?? text]);
  return param;
}

export const ON_OFF = { on: true, off: false };

export const choiceOption = (flags: string, description: string, choices: readonly string[]) =>
  textOption(flags, description).choices(choices);

export function parsedOption<V>(
  flags: string,
  description: string,
  parse: (text: string, flag: string) => V,
): Option & Parsed<V> {
  const option = new Option(flags, description);
  return option.argParser((text) => parse(text, `--${option.name()}`));
}

const thousandths = (example: string) => (text: string, flag: string) => {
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
  parsedOption(flags, description, (text, flag) => splitList(text).map((item) => toMg(item, flag)));

/** Takes millimetres. The parsed value is in micrometres. */
export const millimetresOption = (flags: string, description: string) =>
  parsedOption(flags, description, thousandths('millimetres such as 0.4'));

export const countOption = (flags: string, description: string, min = 1) =>
  parsedOption(flags, description, (text, flag) => integerParser(flag, min, 1_000_000)(text));

/** Takes an amount such as 12.50, and returns cents. */
export function parseCents(text: string, flag: string): number {
  if (!/^\d+(?:\.\d\d?)?$/.test(text))
    throw new UsageError(`${flag} must be an amount such as 12.50, not "${text}".`);
  return Math.round(Number(text) * 100);
}

export const priceOption = (flags: string, description: string) =>
  parsedOption(flags, description, parseCents);

export const priorityOption = () =>
  withChoices(new Option('--priority <level>', 'priority'), { low: -1, normal: 0, high: 1, urgent: 2 });

export const dueOption = () =>
  textOption('--due <date>', "2031-03-18 or 2031-03-18T14:00, in the shop's time zone");

/** Returns epoch milliseconds. A date without a time means the end of that day. */
export function parseDue(text: string, timeZone: string): number {
  const dueAt = parseZonedTime(text, timeZone, 'end');
  if (dueAt === null) throw new UsageError('--due must be a date such as 2031-03-18 or 2031-03-18T14:00.');
  return dueAt;
}
