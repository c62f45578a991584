import { SKIPPED } from '#shared/domain/prints/rejects.ts';
import { useState } from 'react';
import type { Figures, Report } from '#shared/contract/reports.ts';
import { TimeChart } from '../../components/charts/time-chart.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReportFormats } from './formats.ts';

type Props = Readonly<{ report: Report }>;

/** The totals, their course over time, and the failure reasons and materials. */
export function Overview({ report }: Props) {
  const { t, number, roundedWeight } = useTranslator();
  const { figure, money } = useReportFormats(report.currency);
  const { total, reasons, materials } = report;
  const { cents, complete } = total.totalCost;
  const outcomes = t('reports.outcomes', {
    done: number(total.done),
    failed: number(total.failed),
    cancelled: number(total.cancelled),
  });
  const doubts = [
    total.estimatedMg > 0 && t('reports.estimated', { weight: roundedWeight(total.estimatedMg) }),
    total.unknownAmounts > 0 && t('reports.unknownAmounts', { count: total.unknownAmounts }),
  ].filter(Boolean);
  const details = {
    utilisation: t('reports.printing', { time: figure(total, 'printSeconds') }),
    successRate:
      total.unknown === 0 ? outcomes : t('reports.withUnknown', { outcomes, unknown: number(total.unknown) }),
    usedMg: t('reports.wasted', { weight: roundedWeight(total.wastedMg) }),
    totalCost:
      complete && cents !== null
        ? t('reports.perPrint', { cost: money(cents / total.prints) })
        : t('reports.incomplete'),
  };
  const missing = (['materialCost', 'machineCost', 'energyCost'] as const).filter(
    (cost) => !total[cost].complete,
  );
  return (
    <>
      <dl className="report-totals">
        {(['utilisation', 'successRate', 'usedMg', 'totalCost'] as const).map((name) => (
          <div key={name} className="card">
            <dt>{t(`reports.figures.${name}`)}</dt>
            <dd className="report-value">{figure(total, name)}</dd>
            <dd className="muted">{details[name]}</dd>
          </div>
        ))}
      </dl>
      {doubts.length > 0 && (
        <p className="muted">
          {doubts.join(' ')} <a href={routeHref('prints', 'estimated')}>{t('reports.check')}</a>
        </p>
      )}
      {!complete && <p className="muted">{missing.map((cost) => t(`reports.missing.${cost}`)).join(' ')}</p>}
      <div className="report-charts">
        <Trend report={report} />
        <Ranking
          title={t('reports.reasons')}
          items={reasons.map(({ reason, prints }) => [
            reason === SKIPPED ? t('usage.skippedReason') : reason || t('reports.noReason'),
            prints,
          ])}
          format={number}
        />
        <Ranking
          title={t('reports.materials')}
          items={materials.map(({ material, usedMg }) => [
            material || t('filament.spool.unknownFilament'),
            usedMg,
          ])}
          format={roundedWeight}
        />
      </div>
    </>
  );
}

const METRICS = ['printSeconds', 'prints', 'usedMg', 'totalCost'] as const;

/** Each metric's stacked bars: name, colour and value. */
const STACKS = {
  prints: [
    ['done', 'free', ({ done }: Figures) => done],
    ['failed', 'red', ({ failed }: Figures) => failed],
    ['cancelled', 'bar-hatch', ({ cancelled }: Figures) => cancelled],
    ['unknown', 'amber', ({ unknown }: Figures) => unknown],
  ],
  printSeconds: [['printSeconds', 'blue', ({ printSeconds }: Figures) => printSeconds / 3_600]],
  usedMg: [
    ['goodMg', 'blue', ({ usedMg, wastedMg }: Figures) => usedMg - wastedMg],
    ['wastedMg', 'red', ({ wastedMg }: Figures) => wastedMg],
  ],
  totalCost: [
    ['materialCost', 'blue', ({ materialCost }: Figures) => materialCost.cents],
    ['machineCost', 'bar-hatch', ({ machineCost }: Figures) => machineCost.cents],
    ['energyCost', 'amber', ({ energyCost }: Figures) => energyCost.cents],
  ],
} as const;

function Trend({ report: { series, interval, currency } }: Props) {
  const { t, locale, number, roundedWeight } = useTranslator();
  const { hours, money } = useReportFormats(currency);
  const [metric, setMetric] = useState<(typeof METRICS)[number]>('printSeconds');
  const dates = new Intl.DateTimeFormat(locale, {
    timeZone: 'UTC',
    month: 'short',
    [interval === 'day' ? 'day' : 'year']: 'numeric',
  });
  const labels = series.map(({ from }) => dates.format(new Date(from)));
  const bars = STACKS[metric].map(([name, colour, valueOf]) => ({
    label: t(`reports.figures.${name}`),
    colour: `var(--${colour})`,
    points: series.map((figures, x) => ({ x, y: valueOf(figures) })),
  }));
  const title = t(`reports.per.${interval}`);
  return (
    <section className="card report-trend">
      <header>
        <h2>{title}</h2>
        <div className="segments" role="group" aria-label={title}>
          {METRICS.map((name) => (
            <button key={name} type="button" aria-pressed={name === metric} onClick={() => setMetric(name)}>
              {t(`reports.figures.${name}`)}
            </button>
          ))}
        </div>
      </header>
      <TimeChart
        type="bar"
        label={`${title}: ${t(`reports.figures.${metric}`)}`}
        series={bars}
        x={{ min: 0, max: series.length - 1, step: 1, format: (index) => labels[index] ?? '' }}
        formatY={{ prints: number, printSeconds: hours, usedMg: roundedWeight, totalCost: money }[metric]}
      />
      <ul className="report-legend">
        {bars.map(({ label, colour }) => (
          <li key={label}>
            <span style={{ background: colour }} />
            {label}
          </li>
        ))}
      </ul>
    </section>
  );
}

type RankingProps = Readonly<{
  title: string;
  /** Largest first. */
  items: readonly (readonly [name: string, value: number])[];
  format: (value: number) => string;
}>;

function Ranking({ title, items, format }: RankingProps) {
  const { t } = useTranslator();
  const largest = items[0]?.[1] ?? 1;
  return (
    <section className="card report-ranking">
      <h2>{title}</h2>
      {items.length === 0 && <p className="muted">{t('reports.none')}</p>}
      <ul>
        {items.map(([name, value]) => (
          <li key={name} style={{ backgroundSize: `${(value / largest) * 100}% 4px` }}>
            <span translate="no">{name}</span>
            <span className="nowrap">{format(value)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
