import { ChartColumn } from 'lucide-react';
import { useMemo } from 'react';
import { ReportQuery } from '#shared/contract/reports.ts';
import { dayOf } from '#shared/i18n/zoned-time.ts';
import { presetDays, PRESETS } from '#shared/reports/period.ts';
import { Allowed } from '../../components/allowed.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { ErrorAlert } from '../../components/error-alert.tsx';
import { ReportsHeader } from './reports-header.tsx';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopTimeZone } from '../../store/replica/time-zone.ts';
import { AlarmReport } from './alarm-figures.tsx';
import { CostSettingsButton } from './cost-settings.tsx';
import { ExportButton } from './export-button.tsx';
import { Overview } from './overview.tsx';
import { Profit } from './profit.tsx';
import { ReportTable } from './report-table.tsx';
import { type Days, useReport, useReportView } from './use-report.ts';
import { useClients } from '../../store/clients.ts';

const MAX_ROWS = 200;

/** Utilisation, success rate, filament and cost for a period. */
export function ReportsScreen() {
  const { t } = useTranslator();
  const { files } = useClients();
  const { period, by, sort, order } = useReportView();
  const today = dayOf(useNow(), useShopTimeZone());
  const { from, to } = typeof period === 'string' ? presetDays(period, today) : period;
  const query = useMemo(
    () => ReportQuery.safeParse({ from, to, by, sort, order, limit: MAX_ROWS }).data,
    [from, to, by, sort, order],
  );
  const { report, failed, loading } = useReport(query);
  const problem = query ? (failed ? t('reports.failed') : null) : t('reports.badPeriod');
  return (
    <>
      <ReportsHeader summary={query && loading ? t('reports.loading') : ''}>
        <CostSettingsButton />
        <Allowed needs="data.export">
          {query && (
            <ExportButton label={t('reports.export')} save={() => files.saveReport({ from, to, by })} />
          )}
        </Allowed>
      </ReportsHeader>
      <PeriodPicker from={from} to={to} />
      <ErrorAlert message={problem} />
      {query && report && (
        <div className="report" aria-busy={loading}>
          <Profit from={from} to={to} />
          {report.total.prints === 0 ? (
            <EmptyState icon={<ChartColumn size={36} />} title={t('reports.empty')}>
              {t('reports.emptyHint')}
            </EmptyState>
          ) : (
            <>
              <Overview report={report} />
              {report.alarms && <AlarmReport alarms={report.alarms} />}
              <ReportTable report={report} />
            </>
          )}
        </div>
      )}
    </>
  );
}

function PeriodPicker(days: Days) {
  const { t, locale } = useTranslator();
  const { period } = useReportView();
  return (
    <div className="report-period">
      <select
        aria-label={t('reports.period')}
        value={typeof period === 'string' ? period : 'custom'}
        onChange={({ target }) =>
          useReportView.setState({ period: PRESETS.find((preset) => preset === target.value) ?? days })
        }
      >
        {[...PRESETS, 'custom' as const].map((preset) => (
          <option key={preset} value={preset}>
            {t(`reports.periods.${preset}`)}
          </option>
        ))}
      </select>
      {(['from', 'to'] as const).map((edge) => (
        <input
          key={edge}
          type="date"
          lang={locale}
          aria-label={t(`reports.${edge}`)}
          value={days[edge]}
          onChange={({ target }) => useReportView.setState({ period: { ...days, [edge]: target.value } })}
        />
      ))}
    </div>
  );
}
