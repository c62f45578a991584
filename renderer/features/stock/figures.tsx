/** A stock level in words, as the Stock page and a part's page show it. */
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import type { StockLevel } from '#shared/domain/inventory/levels.ts';
import type { MadeOf } from '#shared/domain/parts/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { NamedSwatch } from '../orders/line-name.tsx';

/** Such as `6 printing · 4 queued`. Empty if nothing is on its way. */
export const formatComing = ({ t, number }: Translator, { printing, queued, onOrder }: StockLevel): string =>
  joinFacts(
    printing > 0 && t('stock.printing', { number: number(printing) }),
    queued > 0 && t('stock.queued', { number: number(queued) }),
    onOrder > 0 && t('buying.onOrder', { number: number(onOrder) }),
  );

export function MadeOfName({ made }: Readonly<{ made: MadeOf }>) {
  return (
    <span className="colour-name">
      {made.colours.map(({ colour }) => (
        <NamedSwatch key={colour} colour={colour} />
      ))}
      {formatMadeOf(useTranslator(), made)}
    </span>
  );
}

/** How many are free, marked if that is too few. */
export function Available({ count, isLow }: Readonly<{ count: number; isLow: boolean }>) {
  const { t, number } = useTranslator();
  return (
    <span className="job-tone" data-tone={isLow ? 'task' : undefined}>
      {number(count)}
      {isLow && <span className="sr-only"> {t('stock.low')}</span>}
    </span>
  );
}
