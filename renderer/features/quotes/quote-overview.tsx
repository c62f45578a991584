import { priceOf } from '#shared/domain/orders/price.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Fact } from '../../components/fact.tsx';
import { Deadline } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { DeliveryEstimate } from '../orders/delivery-estimate.tsx';
import { Money, OrderBadge } from '../orders/figures.tsx';
import { Adjustments } from '../orders/page/adjustments.tsx';
import { QuoteTotal } from './quote-total.tsx';
import { QuoteValidity } from './quote-validity.tsx';
import { useQuoteEstimate } from './use-quote-estimate.ts';

/** A quote's terms, and a fresh estimate of what accepting it would mean. */
export function QuoteOverview({ quote }: Readonly<{ quote: Order }>) {
  const { t, number } = useTranslator();
  const estimate = useQuoteEstimate(quote);
  const { dueAt, leadDays, note } = quote;
  return (
    <section className="card job-overview" aria-label={t('orderScreens.columns.state')}>
      <div>
        <p className="job-progress">
          <OrderBadge order={quote} />
          <QuoteValidity quote={quote} />
        </p>
        <dl className="job-figures">
          <Fact name={t('orderScreens.columns.price')}>
            <Money amount={priceOf(quote)} currency={quote.currency} />
          </Fact>
          <Adjustments order={quote} />
          <QuoteTotal order={quote} />
          <Fact name={t('orderScreens.columns.due')}>{dueAt === null ? null : <Deadline at={dueAt} />}</Fact>
          <Fact name={t('sales.fields.leadDays')}>{leadDays === null ? null : number(leadDays)}</Fact>
        </dl>
        {note !== '' && <p className="job-waits file">{note}</p>}
        {estimate && (
          <div className="quote-estimate">
            <p className="muted">{t('sales.quote.ifAccepted')}</p>
            <DeliveryEstimate {...estimate} />
          </div>
        )}
      </div>
    </section>
  );
}
