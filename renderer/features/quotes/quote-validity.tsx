import { isExpired, type Order } from '#shared/domain/orders/schema.ts';
import { useNow } from '../../components/time.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';

export function QuoteValidity({ quote }: Readonly<{ quote: Order }>) {
  const { t, day } = useTranslator();
  const now = useNow();
  if (quote.expiresAt === null) return null;
  return (
    <span className="job-tone" data-tone="quiet">
      {`${t(isExpired(quote, now) ? 'sales.quote.expired' : 'sales.quote.validUntil')} ${day(quote.expiresAt)}`}
    </span>
  );
}
