import type { Shop } from '#shared/domain/model.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { jobView } from '../../store/replica/names.ts';

type PrintTables = Pick<Shop, 'printers' | 'prints' | 'jobs'>;

/** Returns a screen reader announcement for each print that started or ended. */
export function formatPrintChanges(
  { t }: Pick<Translator, 't'>,
  before: PrintTables,
  after: PrintTables,
): readonly string[] {
  if (before.printers === after.printers) return [];
  const fileOf = ({ prints, jobs }: PrintTables, print: string) =>
    jobView(jobs.get(prints.get(print)?.job))?.name;
  return [...after.printers.values()].flatMap(({ id: printer, print }) => {
    const previous = before.printers.get(printer)?.print ?? null;
    if (print === previous) return [];
    const ended = previous === null ? undefined : fileOf(before, previous);
    const started = print === null ? undefined : fileOf(after, print);
    return [
      ...(ended === undefined ? [] : [t('shell.printUpdates.ended', { printer, file: ended })]),
      ...(started === undefined ? [] : [t('shell.printUpdates.begun', { printer, file: started })]),
    ];
  });
}
