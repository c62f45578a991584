/** Exports prints as CSV. It cannot be imported. */
import { printMatcher, type PrintSearch } from '../contract/print-search.ts';
import type { Print, State } from '../domain/model.ts';
import { worstSource } from '../domain/prints/usage.ts';
import { isUndoneStart } from '../domain/prints/lookup.ts';
import { nameOfPrint } from '../domain/prints/names.ts';
import { usageQuestions } from '../domain/prints/questions.ts';
import { settingsOf } from '../domain/settings/schema.ts';
import { jobOf } from '../reports/report.ts';
import { measure, printingSpan } from '../domain/prints/cost.ts';
import { Tally } from '../reports/tally.ts';
import { archivedRecords } from '../domain/state/archived-records.ts';
import { BYTE_ORDER_MARK, writeCsv } from './csv.ts';
import { costColumns } from './report-csv.ts';
import { formatTimestamp } from './sheets/dates.ts';
import { inIdOrder } from './sheets/sheet.ts';

function rowOf(shop: State, print: Print, endedAt: number) {
  const job = jobOf(shop, print);
  const tally = new Tally();
  tally.add(measure(shop, print, printingSpan(print, job, endedAt)));
  return { print, job, endedAt, ...tally.figures() };
}
type Row = ReturnType<typeof rowOf>;

/** Formats an amount in grams. Empty if nothing is known, not even a guess. */
const grams = (mg: number, source: string) => (mg === 0 && source === 'unknown' ? null : mg / 1_000);

/** Yields the file's lines: one per ended print that the search finds, the archived ones first. */
export function* writePrints(shop: State, search: PrintSearch = {}): Generator<string, undefined> {
  const columns: Record<string, (row: Row) => string | number | null | undefined> = {
    ID: ({ print }) => print.id,
    Name: ({ print, job }) => nameOfPrint(shop, print, job),
    Printer: ({ print }) => shop.printers.get(print.printer)?.name,
    Job: ({ print }) => print.job,
    Customer: ({ job }) => job?.customer,
    Outside: ({ print }) => (print.outside ? 'yes' : 'no'),
    Outcome: ({ print }) => print.outcome,
    'Started (UTC)': ({ print }) => formatTimestamp(print.startedAt),
    'Ended (UTC)': ({ endedAt }) => formatTimestamp(endedAt),
    'Print time (h)': ({ printSeconds }) => (printSeconds / 3_600).toFixed(2),
    'Time source': ({ print }) => print.duration?.source,
    'Filament (g)': ({ print }) => grams(print.usedMg, worstSource(print.usage)),
    'Filament source': ({ print }) => worstSource(print.usage),
    Spools: ({ print }) =>
      print.usage
        .map(({ spool, usedMg, source }) => `${spool ?? '?'}: ${grams(usedMg, source) ?? '?'} g ${source}`)
        .join('; '),
    'To check': ({ print }) => usageQuestions(print).join(' '),
    ...costColumns(settingsOf(shop).currency),
    'Measured energy (Wh)': ({ print }) => print.energyWh,
  };
  const cells = Object.values(columns);
  const isFound = printMatcher(shop, search);
  yield BYTE_ORDER_MARK;
  yield* writeCsv([Object.keys(columns)]);
  for (const prints of [archivedRecords(shop.archive.prints), inIdOrder(shop.prints)])
    for (const print of prints) {
      if (print.endedAt === null || isUndoneStart(print)) continue;
      const row = rowOf(shop, print, print.endedAt);
      // An empty part lets the reader pause during a long search.
      if (!isFound(print, row.job)) yield '';
      else yield* writeCsv([cells.map((cell) => String(cell(row) ?? ''))]);
    }
}
