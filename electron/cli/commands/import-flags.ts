/** The shop's errors about a file ask for a choice. On the command line, that choice is a flag. */
import { imports } from '#shared/i18n/en/imports.ts';

const { issues } = imports;

const FLAGS: readonly (readonly [template: string, flag: string])[] = [
  [issues.ambiguousDate, '--date-order'],
  [issues.ambiguousNumber, '--decimal'],
  [issues.foreignPrice, '--confirm-prices'],
  [issues.implausibleTotal, '--confirm-weights'],
  [issues.implausibleRemaining, '--confirm-weights'],
  [issues.repeatedSpool, '--confirm-repeats'],
  [issues.changedSinceExport, '--keep'],
  [issues.chooseSheet, '--sheet'],
];

/** REST sends an error as English text, so it is recognised by the words around its values. */
const isText = (template: string, message: string) =>
  template.split(/\{\{\w+\}\}/).every((words) => message.includes(words));

export function withFlag<E extends Readonly<{ message: string }>>(error: E): E {
  const [, flag] = FLAGS.find(([template]) => isText(template, error.message)) ?? [];
  return flag === undefined ? error : { ...error, message: `${error.message} (${flag})` };
}
