/** Who a job prints for: an order, the stock, or just a customer. */
import { useEffect, useState } from 'react';
import type { Job, Order } from '#shared/domain/model.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Fact } from '../../components/fact.tsx';
import { routeHref } from '../../shell/route.ts';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { LineValues, useLineOfJob } from './line-values.tsx';

/** Names whom a job prints for. Empty if it is for nobody in particular. */
export function formatOwner(
  { t, orderName }: Translator,
  { order, stockKey, customer }: Job,
  orderNumber = order && orderName(order),
): string {
  if (order !== null) return joinFacts(customer, orderNumber);
  return stockKey === null ? customer : t('orderScreens.forStock');
}

/**
 * Like `formatOwner`, for a job whose order may be archived. That order is read only once, and not after each change of
 * the shop, because a list shows dozens of such jobs.
 */
export function useOwner(job: Job): string {
  const translator = useTranslator();
  const { reader } = useClients();
  const { order: id } = job;
  const liveNumber = useReplica(({ tables: { orders } }) => {
    const order = orders.get(id);
    return order && orderNumberOf(order);
  });
  const archivedId = liveNumber === undefined ? id : null;
  const [archived, setArchived] = useState<Order | null>(null);
  useEffect(() => {
    // Until the order has been read, the customer's name stands alone.
    if (archivedId !== null) reader.record('orders', archivedId).then(setArchived, () => undefined);
  }, [reader, archivedId]);
  return formatOwner(translator, job, liveNumber ?? (archived?.id === id ? orderNumberOf(archived) : null));
}

/** An entry of a job's page, which links to its order. */
export function OwnerFact({ job }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  const owner = useOwner(job);
  const line = useLineOfJob(job.id);
  return job.order === null ? (
    <Fact name={t('jobs.columns.customer')}>{owner}</Fact>
  ) : (
    <Fact name={t('orderScreens.columns.order')}>
      <a href={routeHref('orders', job.order)}>{owner}</a>
      {line && <LineValues values={line.values} />}
    </Fact>
  );
}
