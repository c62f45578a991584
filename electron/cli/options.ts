/** Options that several commands share. Their parsers throw UsageError; the workstation checks the ranges. */
import { Option } from 'commander';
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

/** Another name for the option `target`, left out of the help. */
export function aliasOf(target: string, option: Option | string): Option {
  const alias = typeof option === 'string' ? new Option(option) : option;
  alias.attributeName = () => target;
  return alias.hideHelp();
}
