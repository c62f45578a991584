import {
  PROFIT_FIGURES,
  type ProfitFigures,
  type ProfitReport,
  type ProfitRow,
} from '#shared/contract/profit.ts';
import { COST_KINDS } from '#shared/domain/costing/entries.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReportFormats } from './formats.ts';
import { useReportView } from './use-report.ts';

type Props = Readonly<{ report: ProfitReport }>;
type Column = readonly [header: string, cell: (row: ProfitFigures) => string];

/** Each row's income, cost and profit, or what its cost consists of. */
export function ProfitTable({ report: { by, currency, rows, total } }: Props) {
  const { t, number, locale } = useTranslator();
  const { money, cost } = useReportFormats(currency);
  const showsCosts = useReportView((view) => view.showsCosts);
  const months = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric', timeZone: 'UTC' });
  const figure = (row: ProfitFigures, name: (typeof PROFIT_FIGURES)[number]) => {
    if (name === 'profitPerHour' && row.units === 0) return '–';
    const { cents, complete } = row[name];
    if (cents === null || complete || name === 'income' || name === 'cost') return cost(row[name]);
    const bound = row.income.complete ? '≤' : row.cost.complete ? '≥' : '≈';
    return `${bound}\u00a0${money(cents)}`;
  };
  const columns: readonly Column[] = showsCosts
    ? [
        ...COST_KINDS.map((kind): Column => [
          t(`sales.profit.kinds.${kind}`),
          (row) => cost(row.costs[kind]),
        ]),
        [t('sales.profit.cost'), (row) => cost(row.cost)],
      ]
    : [
        ...PROFIT_FIGURES.map((name): Column => [t(`sales.profit.${name}`), (row) => figure(row, name)]),
        [t('sales.profit.orders'), (row) => number(row.orders)],
        [t('sales.profit.units'), (row) => number(row.units)],
      ];
  const cells = (row: ProfitFigures) => columns.map(([header, cell]) => <td key={header}>{cell(row)}</td>);
  const nameOf = ({ name, isStock }: ProfitRow) => {
    if (isStock) return t('reports.stock');
    return by === 'month' ? months.format(new Date(name)) : name;
  };
  return (
    <div className="scroll-x" role="group" aria-label={t('sales.profit.title')} tabIndex={0}>
      <table className="report-table" aria-label={t('sales.profit.title')}>
        <thead>
          <tr>
            <th scope="col">{t(`sales.profit.by.${by}`)}</th>
            {columns.map(([header]) => (
              <th key={header} scope="col">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, position) => (
            <tr key={position}>
              <th scope="row">{nameOf(row)}</th>
              {cells(row)}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{t('reports.total')}</th>
            {cells(total)}
          </tr>
        </tfoot>
      </table>
    </div>
  );
}

/** What the total cost consists of, and the switch that shows the same for each row. */
export function CostKinds({ report: { currency, total } }: Props) {
  const { t } = useTranslator();
  const { cost } = useReportFormats(currency);
  const showsCosts = useReportView((view) => view.showsCosts);
  return (
    <>
      {!showsCosts && (
        <dl className="report-kinds">
          {COST_KINDS.map((kind) => (
            <div key={kind}>
              <dt className="muted">{t(`sales.profit.kinds.${kind}`)}</dt>
              <dd>{cost(total.costs[kind])}</dd>
            </div>
          ))}
        </dl>
      )}
      <label className="check">
        <input
          type="checkbox"
          checked={showsCosts}
          onChange={({ target }) => useReportView.setState({ showsCosts: target.checked })}
        />
        {t('sales.profit.showCosts')}
      </label>
    </>
  );
}
