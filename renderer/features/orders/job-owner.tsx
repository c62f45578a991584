import type { Job } from '../../../shared/domain/model.ts';
import { joinFacts } from '../../../shared/i18n/bidi.ts';
import { routeHref } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Who a job prints for: its order as a link, the stock, or else its customer. */
export function JobOwner({ job: { order, part, customer } }: Readonly<{ job: Job }>) {
  const { t } = useTranslator();
  if (order !== null) return <a href={routeHref('orders', order)}>{joinFacts(customer, order)}</a>;
  return <span>{part === null ? customer : t('orderScreens.forStock')}</span>;
}

export const hasOwner = ({ order, part, customer }: Job) =>
  order !== null || part !== null || customer !== '';
