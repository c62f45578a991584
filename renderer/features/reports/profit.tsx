import { useMemo } from 'react';
import { PROFIT_GROUPINGS, type ProfitReport } from '#shared/contract/profit.ts';
import { Allowed } from '../../components/allowed.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { useClients } from '../../store/clients.ts';
import { OrdersCurrencyOffer } from '../imports/currency-offer.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { ExportButton } from './export-button.tsx';
import { useReportFormats } from './formats.ts';
import { MissingInputs } from './missing-inputs.tsx';
import { CostKinds, ProfitTable } from './profit-table.tsx';
import { type Days, useProfit, useReportView } from './use-report.ts';

const MAX_ROWS = 200;

/** Income, cost and profit. Renders nothing unless something was shipped, refunded or written off in the period. */
export function Profit({ from, to }: Days) {
  const { t, number } = useTranslator();
  const { files } = useClients();
  const by = useReportView(({ profitBy }) => profitBy);
  const sells = useReplica(({ tables }) => tables.orders.size + tables.products.size > 0);
  const query = useMemo(() => (sells ? { from, to, by, limit: MAX_ROWS } : undefined), [sells, from, to, by]);
  const { report, failed, loading } = useProfit(query);
  if (report === undefined) return <ErrorAlert message={failed ? t('reports.failed') : null} />;
  if (report.rowCount + report.otherCurrencies.length === 0) return null;
  return (
    <section className="card report-profit" aria-busy={loading}>
      <header>
        <h2>{t('sales.profit.title')}</h2>
        <div className="segments" role="group" aria-label={t('sales.profit.groupBy')}>
          {PROFIT_GROUPINGS.map((grouping) => (
            <button
              key={grouping}
              type="button"
              aria-pressed={grouping === by}
              onClick={() => useReportView.setState({ profitBy: grouping })}
            >
              {t(`sales.profit.by.${grouping}`)}
            </button>
          ))}
        </div>
        <Allowed needs="data.export">
          <ExportButton label={t('sales.profit.export')} save={() => files.saveProfit({ from, to, by })} />
        </Allowed>
      </header>
      {report.rowCount > 0 && (
        <>
          <ProfitTable report={report} />
          <CostKinds report={report} />
        </>
      )}
      <p className="muted">
        {t('sales.profit.scope')} <NotCharged report={report} />{' '}
        {report.rows.length < report.rowCount &&
          t('reports.truncated', { shown: number(report.rows.length), all: number(report.rowCount) })}
      </p>
      {report.otherCurrencies.map((other) => (
        <OtherCurrency key={other.currency} other={other} shopCurrency={report.currency} />
      ))}
      {report.otherCurrencies.length > 0 && <OrdersCurrencyOffer />}
      <MissingInputs missing={report.missing} missingIn={report.missingIn} />
    </section>
  );
}

type OtherCurrencyProps = Readonly<{ other: ProfitReport['otherCurrencies'][number]; shopCurrency: string }>;

function OtherCurrency({ other: { currency, orders, income, cost }, shopCurrency }: OtherCurrencyProps) {
  const { t } = useTranslator();
  const amounts = {
    income: useReportFormats(currency).cost(income),
    cost: useReportFormats(shopCurrency).cost(cost),
  };
  return <p className="muted">{t('sales.profit.otherCurrency', { count: orders, currency, ...amounts })}</p>;
}

/** What has been printed, and will be charged once it is shipped or scrapped. */
function NotCharged({ report: { currency, stock, workInProgress } }: Readonly<{ report: ProfitReport }>) {
  const { t } = useTranslator();
  const { cost } = useReportFormats(currency);
  return [
    stock.cents && t('sales.profit.inStock', { cost: cost(stock) }),
    workInProgress.cents && t('sales.profit.onPlates', { cost: cost(workInProgress) }),
  ]
    .filter(Boolean)
    .join(' ');
}
