import type { Shop } from '../../shared/domain/model.ts';
import type { Words } from '../../shared/words/words.ts';

type Known = Pick<Shop, 'printers' | 'prints' | 'jobs'>;

/** Returns a screen reader announcement for each print that started or ended. */
export function printsTold({ t }: Pick<Words, 't'>, before: Known, now: Known): readonly string[] {
  if (before.printers === now.printers) return [];
  const fileOf = ({ prints, jobs }: Known, print: string) => jobs.get(prints.get(print)?.job ?? '')?.file;
  return [...now.printers.values()].flatMap(({ id: printer, print }) => {
    const was = before.printers.get(printer)?.print ?? null;
    if (print === was) return [];
    const ended = was === null ? undefined : fileOf(before, was);
    const begun = print === null ? undefined : fileOf(now, print);
    return [
      ...(ended === undefined ? [] : [t('shell.told.ended', { printer, file: ended })]),
      ...(begun === undefined ? [] : [t('shell.told.begun', { printer, file: begun })]),
    ];
  });
}
