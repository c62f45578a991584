import { isPriced, priceOf, taxOf } from '#shared/domain/orders/price.ts';
import { quoteOf } from '#shared/domain/orders/quote.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Fact } from '../../components/fact.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Money } from '../orders/figures.tsx';

/** What the customer was told to pay. Without tax, a quote's price says that already. */
export function QuoteTotal({ order }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  const quote = quoteOf(order);
  if (!quote?.taxPercent || !isPriced(quote)) return null;
  const cents = (priceOf(quote).cents ?? 0) + taxOf(quote);
  return (
    <Fact name={t('sales.quote.withTax')}>
      <Money amount={{ cents, complete: true }} currency={order.currency} />
    </Fact>
  );
}
