import { ArrowLeft, SearchX } from 'lucide-react';
import type { OrderCost } from '#shared/contract/orders.ts';
import { storeOf } from '#shared/domain/orders/charges.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { goodPartsOf, type Order, partsToSlice } from '#shared/domain/orders/schema.ts';
import type { OrderProgress } from '#shared/domain/orders/progress.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { EmptyState } from '../../../components/empty-state.tsx';
import { Fact } from '../../../components/fact.tsx';
import { InlineNotice } from '../../../components/inline-notice.tsx';
import { Deadline, Timestamp } from '../../../components/time.tsx';
import { formatPriority } from '../../../lib/format-job.ts';
import { routeHref } from '../../../shell/route.ts';
import { useLiveOrArchived } from '../../../store/archive/use-archive.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { JobList } from '../../jobs/job-table.tsx';
import { QuoteOverview } from '../../quotes/quote-overview.tsx';
import { QuoteTotal } from '../../quotes/quote-total.tsx';
import { OrderAttachments } from '../attachments.tsx';
import { CostGaps } from '../../reports/cost-gaps.tsx';
import { OrderHistory } from '../../shipping/order-history.tsx';
import { formatState, Money, OrderBadge, PartsBar, useMoney } from '../figures.tsx';
import { OrderButtons } from '../order-actions.tsx';
import { OrderFinish } from '../order-times.tsx';
import { OrderAdvice } from '../plate-advice.tsx';
import { incomeOf } from '../selectors.ts';
import { useCost } from '../use-costs.ts';
import { useProgress } from '../use-progress.ts';
import { Adjustments, MissingCharges } from './adjustments.tsx';
import { OrderLines } from './order-lines.tsx';
import { Substitutes } from './substitutes.tsx';

type OrderProps = Readonly<{ order: Order }>;

/** Everything about one order. */
export function OrderPage({ id }: Readonly<{ id: string }>) {
  const { t } = useTranslator();
  const order = useLiveOrArchived('orders', id);
  return (
    <div className="job-page order-page">
      <a className="back" href={routeHref('orders')}>
        <ArrowLeft aria-hidden size={15} />
        {t('orderScreens.page.back')}
      </a>
      {order && order !== 'failed' && <Contents order={order} />}
      {(order === null || order === 'failed') && (
        <EmptyState
          level={1}
          icon={<SearchX aria-hidden size={32} />}
          title={t('orderScreens.named', { id })}
        >
          {t(order === null ? 'orderScreens.page.missing' : 'components.unreachable')}
        </EmptyState>
      )}
    </div>
  );
}

function Contents({ order }: OrderProps) {
  const translator = useTranslator();
  const { t, day } = translator;
  const progress = useProgress(order);
  const { id, customer, externalId, createdAt, priority } = order;
  const isFromStore = storeOf(order) !== undefined;
  return (
    <>
      <header className="screen-head">
        <div className="screen-title">
          <h1 tabIndex={-1} className="file">
            {customer}
          </h1>
          <p className="muted">
            {joinFacts(
              t(order.state === 'quote' ? 'sales.quote.named' : 'orderScreens.named', {
                id: isFromStore ? orderNumberOf(order) : id,
              }),
              !isFromStore && externalId,
              day(createdAt),
              priority !== 0 && formatPriority(translator, priority),
            )}
          </p>
        </div>
        <OrderButtons order={order} progress={progress} />
      </header>
      <InlineNotice scope={`order:${id}`} />
      {order.state === 'quote' ? (
        <QuoteOverview quote={order} />
      ) : (
        <Overview order={order} progress={progress} />
      )}
      {order.items.map((item, position) => (
        <Substitutes key={position} order={order} item={item} />
      ))}
      <OrderLines order={order} progress={progress} />
      <OrderAttachments order={order} />
      <OrderHistory order={order} />
      <Jobs order={order} />
    </>
  );
}

function Overview({ order, progress }: OrderProps & Readonly<{ progress: OrderProgress }>) {
  const translator = useTranslator();
  const { t, number } = translator;
  const { state, dueAt, deliveredAt, cancelledAt, note } = order;
  const { good, wanted } = progress;
  const costs = useCost(order.id);
  const isOpen = state === 'open';
  const endedAt = state === 'cancelled' ? cancelledAt : state === 'delivered' ? deliveredAt : null;
  return (
    <section className="card job-overview" aria-label={t('orderScreens.columns.state')}>
      <div>
        <p className="job-progress">
          <OrderBadge order={order} />
          {t('parts.progress', { good: number(good), wanted: number(wanted), count: wanted })}
        </p>
        <PartsBar good={good} wanted={wanted} />
        <dl className="job-figures">
          {state !== 'cancelled' && (
            <Fact name={t(isOpen ? 'jobs.page.expected' : 'orderScreens.states.ready')}>
              <OrderFinish order={order} />
            </Fact>
          )}
          <Fact name={formatState(translator, order)}>
            {endedAt === null ? null : <Timestamp at={endedAt} />}
          </Fact>
          <Fact name={t('orderScreens.columns.due')}>{dueAt === null ? null : <Deadline at={dueAt} />}</Fact>
          <Fact name={t('orderScreens.columns.cost')}>{costs ? <Cost {...costs} /> : '…'}</Fact>
          <Fact name={t('orderScreens.columns.income')}>
            <Money amount={incomeOf(order)} currency={order.currency} />
          </Fact>
          <Adjustments order={order} />
          <QuoteTotal order={order} />
          <Fact name={t('orderScreens.columns.margin')}>
            {costs ? <Money amount={costs.margin} bound="≤" /> : '…'}
          </Fact>
        </dl>
        <OrderAdvice order={order.id} />
        {costs?.arePrintsPriced === false && <CostGap order={order} progress={progress} />}
        {costs && <MissingCharges order={order} unpriced={costs.unpriced} />}
        {note !== '' && <p className="job-waits file">{note}</p>}
      </div>
    </section>
  );
}

/** What it will come to, as in the list, and what has been spent while parts are still to be printed. */
function Cost({ cost: { cents, complete }, expectedCost }: OrderCost) {
  const { t } = useTranslator();
  const money = useMoney();
  return (
    <>
      <Money amount={expectedCost} />
      {cents !== null && cents > 0 && cents !== expectedCost.cents && (
        <p className="hint">
          {t('orderScreens.page.costSoFar', {
            amount: complete ? money(cents) : `≥\u00a0${money(cents)}`,
          })}
        </p>
      )}
    </>
  );
}

/** Says why the cost is incomplete. Setting a price helps only in the last case. */
function CostGap({ order, progress }: OrderProps & Readonly<{ progress: OrderProgress }>) {
  const { t } = useTranslator();
  if (
    progress.unknownSkus.length > 0 ||
    progress.missing > 0 ||
    order.items.some((item) => partsToSlice(order, item) > 0)
  )
    return <p className="hint">{t('orderScreens.page.unqueuedCost')}</p>;
  const isFromStock = order.items.some((item) => goodPartsOf(item) > 0 && item.jobs.length === 0);
  if (isFromStock) return <p className="hint">{t('orderScreens.page.stockCost')}</p>;
  return <CostGaps jobs={order.items.flatMap(({ jobs }) => jobs)} open={progress.openJobs} />;
}

function Jobs({ order }: OrderProps) {
  const { t } = useTranslator();
  const table = useReplica(({ tables }) => tables.jobs);
  const all = order.items.flatMap(({ name, jobs }) => jobs.map((id) => ({ id, name })));
  const jobs = all.flatMap(({ id }) => table.get(id) ?? []);
  const archived = all.filter(({ id }) => !table.has(id));
  if (all.length === 0) return null;
  const isDone = jobs.every(({ completedAt }) => completedAt !== null);
  return (
    <section aria-labelledby="order-jobs">
      <h2 id="order-jobs" className="section-title">
        {t('jobs.title')}
      </h2>
      {jobs.length > 0 && <JobList label={t('jobs.title')} jobs={jobs} hasEnded={isDone} />}
      {archived.length > 0 && (
        <ul className="order-archived" aria-label={t('jobs.olderJobs')}>
          {archived.map(({ id, name }) => (
            <li key={id} className="file">
              <a href={routeHref('jobs', id)}>{name}</a>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
