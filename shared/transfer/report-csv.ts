import { PROFIT_FIGURES, type ProfitReport } from '../contract/profit.ts';
import type { Cost, Figures, ReportRow } from '../contract/reports.ts';
import { COST_KINDS, type CostKind } from '../domain/costing/entries.ts';
import type { FullReport } from '../reports/report.ts';
import { BYTE_ORDER_MARK, writeCsv } from './csv.ts';

const NAME_HEADERS = { printer: 'Printer', job: 'Name', person: 'Person', customer: 'Customer' };

const percent = (share: number | null) => (share === null ? null : (share * 100).toFixed(1));
const money = ({ cents }: Cost) => (cents === null ? null : (cents / 100).toFixed(2));

export const costColumns = (
  currency: string,
  total = 'Total',
): Record<string, (row: Figures) => string | null> => ({
  [`Material (${currency})`]: (row) => money(row.materialCost),
  [`Machine (${currency})`]: (row) => money(row.machineCost),
  [`Energy (${currency})`]: (row) => money(row.energyCost),
  [`${total} (${currency})`]: (row) => money(row.totalCost),
  'Missing prices': (row) =>
    (['material', 'machine', 'energy'] as const).filter((kind) => !row[`${kind}Cost`].complete).join(' '),
});

/** Yields every row of a report as CSV. Unknown values are empty. */
export function* reportCsv({ by, currency, rows }: FullReport): Generator<string, undefined> {
  const columns: Record<string, (row: ReportRow) => string | number | null> = {
    ...((by === 'job' || by === 'printer') && { ID: (row) => row.id }),
    [NAME_HEADERS[by]]: (row) => row.name,
    Prints: (row) => row.prints,
    Done: (row) => row.done,
    Failed: (row) => row.failed,
    Cancelled: (row) => row.cancelled,
    'Success rate (%)': (row) => percent(row.successRate),
    'Print time (h)': (row) => (row.printSeconds / 3_600).toFixed(2),
    ...(by === 'printer' && { 'Utilisation (%)': (row) => percent(row.utilisation) }),
    'Filament (g)': (row) => row.usedMg / 1_000,
    'Waste (g)': (row) => row.wastedMg / 1_000,
    // An order's cost also has its bought parts, labour and fees.
    ...costColumns(currency, by === 'customer' ? 'Printing cost' : 'Total'),
    'Unknown outcome': (row) => row.unknown,
    'Estimated (g)': (row) => row.estimatedMg / 1_000,
    'Unknown amounts': (row) => row.unknownAmounts,
  };
  const cells = Object.values(columns);
  yield BYTE_ORDER_MARK;
  yield* writeCsv([Object.keys(columns)]);
  for (const row of rows) yield* writeCsv([cells.map((cell) => String(cell(row) ?? ''))]);
}

const PROFIT_HEADERS = { product: 'Product', customer: 'Customer', month: 'Month' };
const FIGURE_NAMES = { income: 'Income', cost: 'Cost', profit: 'Profit', profitPerHour: 'Hourly profit' };
const KIND_NAMES: Readonly<Record<CostKind, string>> = {
  filament: 'Filament',
  machine: 'Machine',
  energy: 'Energy',
  labour: 'Labour',
  boughtParts: 'Bought parts',
  packaging: 'Packaging',
  postage: 'Postage',
  fees: 'Fees',
  writeOffs: 'Failures & scrap',
};

/**
 * Unknown values are empty. Another currency gets a row with only its number of orders, and their cost in the last column,
 * so that the other columns add up to the report's total.
 */
export function* profitCsv({
  by,
  currency,
  rows,
  otherCurrencies,
}: ProfitReport): Generator<string, undefined> {
  const figures = PROFIT_FIGURES.map((name) => `${FIGURE_NAMES[name]} (${currency})`);
  const header = [
    PROFIT_HEADERS[by],
    'Orders',
    'Units',
    ...figures,
    'Print time (h)',
    'Incomplete',
    ...COST_KINDS.map((kind) => `${KIND_NAMES[kind]} (${currency})`),
    `Left-out cost (${currency})`,
  ];
  yield BYTE_ORDER_MARK;
  yield* writeCsv([header]);
  for (const row of rows) {
    const cells = [
      row.name,
      row.orders,
      row.units,
      ...PROFIT_FIGURES.map((name) => money(row[name])),
      (row.printSeconds / 3_600).toFixed(2),
      PROFIT_FIGURES.flatMap((name) => (row[name].complete ? [] : FIGURE_NAMES[name].toLowerCase())).join(
        '; ',
      ),
      ...COST_KINDS.map((kind) => money(row.costs[kind])),
      null,
    ];
    yield* writeCsv([cells.map((cell) => String(cell ?? ''))]);
  }
  for (const other of otherCurrencies) {
    const cells = [`Left out: in ${other.currency}`, String(other.orders)];
    yield* writeCsv([header.map((_, n) => cells[n] ?? '').with(-1, money(other.cost) ?? '')]);
  }
}
