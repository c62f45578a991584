/** An order's figures, as the list and the page show them. */
import { CircleCheck, CircleSlash, Clock, FileText, PackageCheck } from 'lucide-react';
import type { OrderState } from '#shared/domain/orders/schema.ts';
import type { Amount, PartCounts } from '#shared/domain/orders/progress.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';
import { useReportFormats } from '../reports/formats.ts';

/** Returns a function that formats cents in the shop's currency. */
export const useMoney = () => useReportFormats(useShopSetting('currency')).money;

type MoneyProps = Readonly<{
  amount: Amount;
  /** How an incomplete amount relates to the real one. A margin can only shrink. */
  bound?: '≥' | '≤';
  /** By default, the shop's. */
  currency?: string | null;
}>;

export function Money({ amount: { cents, complete }, bound = '≥', currency }: MoneyProps) {
  const { t } = useTranslator();
  const own = useShopSetting('currency');
  const { money } = useReportFormats(currency ?? own);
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

export function OrderBadge({ state }: Readonly<{ state: OrderState }>) {
  const { t } = useTranslator();
  const Icon = ICONS[state];
  return (
    <span className="state" data-state={state}>
      <Icon size={14} />
      {t(`orderScreens.states.${state}`)}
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
