/** An order's figures, as the list and the page show them. */
import { CircleCheck, CircleSlash, Clock, FileText, PackageCheck } from 'lucide-react';
import type { Order } from '#shared/domain/orders/schema.ts';
import type { Amount, PartCounts } from '#shared/domain/orders/progress.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { useReportFormats } from '../reports/formats.ts';

/** Returns a function that formats cents in a currency, by default the shop's. */
export function useMoney(currency: string | null = null) {
  const own = useShopSetting('currency');
  return useReportFormats(currency ?? own).money;
}

type MoneyProps = Readonly<{
  amount: Amount;
  /** How an incomplete amount relates to the real one. A margin can only shrink. */
  bound?: '≥' | '≤';
  /** By default, the shop's. */
  currency?: string | null;
}>;

export function Money({ amount: { cents, complete }, bound = '≥', currency }: MoneyProps) {
  const { t } = useTranslator();
  const money = useMoney(currency);
  if (cents === null)
    return (
      <span role="img" className="muted" aria-label={t('reports.unknown')} title={t('reports.unknown')}>
        –
      </span>
    );
  return (
    <span className="job-tone" data-tone={cents < 0 ? 'trouble' : undefined}>
      {complete ? money(cents) : `${bound}\u00a0${money(cents)}`}
    </span>
  );
}

const ICONS = {
  quote: FileText,
  open: Clock,
  ready: PackageCheck,
  delivered: CircleCheck,
  cancelled: CircleSlash,
} as const;

/** An order whose last parts were collected is not called shipped. */
export const formatState = ({ t }: Translator, { state, shipments }: Order): string =>
  t(
    state === 'delivered' && shipments.at(-1)?.handedOver
      ? 'shipping.handedOver'
      : `orderScreens.states.${state}`,
  );

export function OrderBadge({ order }: Readonly<{ order: Order }>) {
  const translator = useTranslator();
  const { state } = order;
  const Icon = ICONS[state];
  return (
    <span className="state" data-state={state}>
      <Icon size={14} />
      {formatState(translator, order)}
    </span>
  );
}

export function PartsBar({ good, wanted }: Pick<PartCounts, 'good' | 'wanted'>) {
  const { t } = useTranslator();
  return (
    <div
      role="progressbar"
      className="progress-bar"
      aria-label={t('orderScreens.goodParts')}
      aria-valuenow={good}
      aria-valuemax={wanted}
    >
      <span style={{ inlineSize: `${(100 * good) / Math.max(1, wanted)}%` }} />
    </div>
  );
}
