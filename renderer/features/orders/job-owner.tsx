/** Who a job prints for: an order, the stock, or just a customer. */
import type { Job } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { Fact } from '../../components/fact.tsx';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { LineValues, useLineOfJob } from './line-values.tsx';

/** Names whom a job prints for. Empty if it is for nobody in particular. */
export function formatOwner({ t, orderName }: Translator, { order, stockKey, customer }: Job): string {
  if (order !== null) return joinFacts(customer, orderName(order));
  return stockKey === null ? customer : t('orderScreens.forStock');
}

/** An entry of a job's page, which links to its order. */
export function OwnerFact({ job }: Readonly<{ job: Job }>) {
  const translator = useTranslator();
  const { t } = translator;
  const owner = formatOwner(translator, job);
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
