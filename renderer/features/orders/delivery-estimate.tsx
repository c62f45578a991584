/** What an order would mean for the shop, shown in its form before it is saved. */
import type { ReactNode } from 'react';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { formatRefusal } from '#shared/contract/refusal-messages.ts';
import { formatLateness, formatNoFinish, formatOrderObstacle } from '#shared/dispatch/messages.ts';
import type { Delay, OrderEstimate } from '#shared/dispatch/order-estimate.ts';
import type { OrderOutlook } from '#shared/dispatch/order-outlook.ts';
import { keepsSpools } from '#shared/domain/jobs/allocation.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { CostGaps } from '../reports/cost-gaps.tsx';
import { useReportFormats } from '../reports/formats.ts';
import { MissingCharges } from './page/adjustments.tsx';
import { PlateAdvice } from './plate-advice.tsx';
import type { EstimateState } from './use-estimate.ts';

const MAX_DELAYS = 5;

export function DeliveryEstimate({ result, isStale, hasFailed }: EstimateState) {
  const translator = useTranslator();
  return (
    <section
      className="delivery-estimate"
      aria-label={translator.t('estimate.title')}
      aria-live="polite"
      aria-busy={isStale}
    >
      {result === null ? (
        <p className="muted">
          {translator.t(hasFailed ? 'attention.titles.noForecast' : 'estimate.working')}
        </p>
      ) : result.estimated.ok ? (
        <>
          <Figures estimate={result.estimated} now={result.now} />
          <CostGaps open={result.estimated.summary.openJobs} />
          <MissingCharges order={result.estimated.order} unpriced={result.estimated.summary.unpriced} />
          {result.estimated.missingPlates && (
            <PlateAdvice missing={result.estimated.missingPlates} now={result.now} />
          )}
        </>
      ) : (
        <p className="muted">{formatRefusal(translator, result.estimated.refusal)}</p>
      )}
    </section>
  );
}

function Figure({ label, children }: Readonly<{ label: string; children: ReactNode }>) {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}

type EstimateProps = Readonly<{ estimate: OrderEstimate; now: number }>;

function Figures({ estimate, now }: EstimateProps) {
  const translator = useTranslator();
  const { t, number, roundedWeight } = translator;
  const { cost, money } = useReportFormats(useShopSetting('currency'));
  const { summary, fromStock, toBuy, makesLate } = estimate;
  const { margin, suggestedPrice } = summary;
  const hasSpools = useReplica(({ tables }) => keepsSpools(tables));
  const none = t(estimate.order.items.some((item) => item.toSlice) ? 'reports.unknown' : 'estimate.nothing');
  return (
    <dl>
      <Figure label={t('estimate.finish')}>
        <Finish estimate={estimate} now={now} />
        {fromStock > 0 && <p className="muted">{t('estimate.fromStock', { count: fromStock })}</p>}
      </Figure>
      <Figure label={t('estimate.cost')}>
        <p>{cost(summary.expectedCost)}</p>
        {margin.cents === null && suggestedPrice.cents !== null && (
          <p className="muted">{t('estimate.suggested', { amount: cost(suggestedPrice) })}</p>
        )}
        {summary.expectedCost.cents === null && !estimate.order.items.some(({ toSlice }) => toSlice) && (
          <p className="muted">{t('estimate.noPrices')}</p>
        )}
        {margin.cents !== null && (
          <p className="job-tone" data-tone={margin.cents < 0 ? 'trouble' : 'quiet'}>
            {t('estimate.margin', { amount: `${margin.complete ? '' : '≤\u00a0'}${money(margin.cents)}` })}
          </p>
        )}
      </Figure>
      {hasSpools && (
        <Figure label={t('estimate.toBuy')}>
          {toBuy.length === 0 && <p>{none}</p>}
          {toBuy.map(({ material, colour, shortMg }) => (
            <p key={`${material} ${colour}`} className="job-tone" data-tone="task">
              {colour !== null && <Swatch colour={colour} />}
              {`${roundedWeight(shortMg)} ${formatMaterial(translator, { material, colour })}`}
            </p>
          ))}
        </Figure>
      )}
      <Figure label={t('estimate.makesLate')}>
        {makesLate.length === 0 && <p>{none}</p>}
        {makesLate.slice(0, MAX_DELAYS).map((delay) => (
          <Delayed key={`${delay.kind} ${delay.id}`} delay={delay} />
        ))}
        {makesLate.length > MAX_DELAYS && (
          <p className="muted">{t('estimate.more', { number: number(makesLate.length - MAX_DELAYS) })}</p>
        )}
      </Figure>
    </dl>
  );
}

function Finish({ estimate: { order, outlook, onceSupplied }, now }: EstimateProps) {
  const translator = useTranslator();
  const { t, upcoming, dateAndTime } = translator;
  const shown = onceSupplied ?? outlook;
  const { finishAt, approximate, obstacle } = shown;
  return (
    <>
      <p>
        {finishAt === null ? (
          <strong>{formatNoFinish(translator, obstacle, now)}</strong>
        ) : (
          <strong title={dateAndTime(finishAt)}>
            {approximate && '≈\u00a0'}
            {order.state === 'open' ? upcoming(finishAt, now) : t('estimate.now')}
          </strong>
        )}{' '}
        {order.dueAt !== null && <Verdict outlook={shown} />}
      </p>
      {obstacle !== null && <p className="muted">{formatOrderObstacle(translator, obstacle)}</p>}
      {obstacle === null && onceSupplied !== null && <p className="muted">{t('estimate.ifSupplied')}</p>}
    </>
  );
}

/** Renders nothing if nobody knows whether the due date is met. */
function Verdict({ outlook }: Readonly<{ outlook: Pick<OrderOutlook, 'finishAt' | 'late' | 'lateMs'> }>) {
  const translator = useTranslator();
  if (!outlook.late)
    return outlook.finishAt !== null && <span className="on-time">{translator.t('estimate.onTime')}</span>;
  return (
    <span className="job-tone nowrap" data-tone={outlook.lateMs === null ? 'task' : 'trouble'}>
      {formatLateness(translator, outlook)}
    </span>
  );
}

function Delayed({ delay }: Readonly<{ delay: Delay }>) {
  const { jobName } = useTranslator();
  const customer = useReplica(({ tables }) => tables.orders.get(delay.id)?.customer);
  const name = delay.kind === 'order' ? customer : jobName(delay.id);
  return (
    <p className="delayed">
      <span className="wrap" title={delay.kind === 'order' ? `${name} (${delay.id})` : name}>
        {name}
      </span>{' '}
      <Verdict outlook={delay} />
    </p>
  );
}
