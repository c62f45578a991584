import { useMemo } from 'react';
import {
  PROFIT_FIGURES,
  PROFIT_GROUPINGS,
  type ProfitFigures,
  type ProfitReport,
} from '#shared/contract/profit.ts';
import { Allowed } from '../../components/allowed.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { ExportButton } from './export-button.tsx';
import { useReportFormats } from './formats.ts';
import { MissingInputs } from './missing-inputs.tsx';
import { type Days, useProfit, useReportView } from './use-report.ts';

const MAX_ROWS = 200;

/** Income, cost and profit. Renders nothing unless orders were delivered in the period. */
export function Profit({ from, to }: Days) {
  const { t, number } = useTranslator();
  const { files } = useClients();
  const by = useReportView(({ profitBy }) => profitBy);
  const hasOrders = useReplica(({ tables }) => tables.orders.size > 0);
  const query = useMemo(
    () => (hasOrders ? { from, to, by, limit: MAX_ROWS } : undefined),
    [hasOrders, from, to, by],
  );
  const { report, failed, loading } = useProfit(query);
  if (report === undefined) return <ErrorAlert message={failed ? t('reports.failed') : null} />;
  if (report.total.orders + report.otherCurrencies.length === 0) return null;
  return (
    <section className="card report-profit" aria-busy={loading}>
      <header>
        <h2>{t('sales.profit.title')}</h2>
        <div className="segments" role="group" aria-label={t('sales.profit.groupBy')}>
          {PROFIT_GROUPINGS.map((one) => (
            <button
              key={one}
              type="button"
              aria-pressed={one === by}
              onClick={() => useReportView.setState({ profitBy: one })}
            >
              {t(`sales.profit.by.${one}`)}
            </button>
          ))}
        </div>
        <Allowed needs="data.export">
          <ExportButton label={t('sales.profit.export')} save={() => files.saveProfit({ from, to, by })} />
        </Allowed>
      </header>
      {report.total.orders > 0 && <ProfitTable report={report} />}
      <p className="muted">
        {t('sales.profit.scope')}{' '}
        {report.rows.length < report.rowCount &&
          t('reports.truncated', { shown: number(report.rows.length), all: number(report.rowCount) })}
      </p>
      {report.otherCurrencies.map((other) => (
        <OtherCurrency key={other.currency} {...other} />
      ))}
      <MissingInputs missing={report.missing} />
    </section>
  );
}

function OtherCurrency({ currency, orders, income }: ProfitReport['otherCurrencies'][number]) {
  const { t } = useTranslator();
  const { cost } = useReportFormats(currency);
  return (
    <p className="muted">
      {t('sales.profit.otherCurrency', { count: orders, currency, income: cost(income) })}
    </p>
  );
}

function ProfitTable({ report: { by, currency, rows, total } }: Readonly<{ report: ProfitReport }>) {
  const { t, number, locale } = useTranslator();
  const { money, cost } = useReportFormats(currency);
  const months = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric', timeZone: 'UTC' });
  const figure = (row: ProfitFigures, name: (typeof PROFIT_FIGURES)[number]) => {
    const { cents, complete } = row[name];
    if (cents === null || complete || name === 'income' || name === 'cost') return cost(row[name]);
    const bound = row.income.complete ? '≤' : row.cost.complete ? '≥' : '≈';
    return `${bound}\u00a0${money(cents)}`;
  };
  const cells = (row: ProfitFigures) => (
    <>
      {PROFIT_FIGURES.map((name) => (
        <td key={name}>{figure(row, name)}</td>
      ))}
      <td>{number(row.orders)}</td>
      <td>{number(row.units)}</td>
    </>
  );
  return (
    <div className="scroll-x" role="group" aria-label={t('sales.profit.title')} tabIndex={0}>
      <table className="report-table" aria-label={t('sales.profit.title')}>
        <thead>
          <tr>
            <th scope="col">{t(`sales.profit.by.${by}`)}</th>
            {([...PROFIT_FIGURES, 'orders', 'units'] as const).map((name) => (
              <th key={name} scope="col">
                {t(`sales.profit.${name}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, position) => (
            <tr key={position}>
              <th scope="row">{by === 'month' ? months.format(new Date(row.name)) : row.name}</th>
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
