import { CalendarPlus, Check, Printer } from 'lucide-react';
import { hasOpenTerms } from '#shared/domain/orders/quote.ts';
import { isExpired, type Order, QUOTE_DAYS } from '#shared/domain/orders/schema.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import type { MenuAction } from '../../components/action-menu.tsx';
import { useNow } from '../../components/time.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { openDialog } from '../../store/ui-store.ts';

/** `next` accepts the quote, or renews it if it has expired. Terms that are still open are shown first. */
export function useQuoteActions(quote: Order): Record<'next' | 'print', MenuAction> {
  const { t } = useTranslator();
  const runCommand = useRunCommand();
  const now = useNow();
  const { id } = quote;
  return {
    next: isExpired(quote, now)
      ? {
          label: t('sales.quote.renew'),
          icon: <CalendarPlus size={15} />,
          needs: 'order.edit',
          run: () =>
            runCommand({ type: 'order.edit', id, expiresAt: now + QUOTE_DAYS * DAY_MS }, `order:${id}`),
        }
      : {
          label: t('sales.quote.accept'),
          icon: <Check size={15} />,
          needs: 'order.accept',
          run: () =>
            hasOpenTerms(quote)
              ? openDialog({ form: 'order.quote', id, accepts: true })
              : runCommand({ type: 'order.accept', id }, `order:${id}`),
        },
    print: {
      label: t('sales.quote.print'),
      icon: <Printer size={15} />,
      run: () => openDialog({ form: 'order.quote', id }),
    },
  };
}
