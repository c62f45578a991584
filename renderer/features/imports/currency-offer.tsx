import { BusyButton } from '../../components/busy-button.tsx';
import { FormError } from '../../components/forms/form-error.tsx';
import { useAllows } from '../../store/access/auth-store.ts';
import { useSendCommand } from '../../store/commands/use-send-command.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useShopSetting } from '../../store/replica/replica-store.ts';
import { hasAmounts, onlyCurrency } from './currency.ts';

type CurrencyOfferProps = Readonly<{ currency: string | null; onChanged?: () => void }>;

/** Offers a shop that has no amounts yet to work in the currency of the prices that arrive. */
export function CurrencyOffer({ currency, onChanged }: CurrencyOfferProps) {
  const { t } = useTranslator();
  const own = useShopSetting('currency');
  const mayChange = useAllows()('settings.edit');
  const isOffered = useReplica(({ tables }) => currency !== null && currency !== own && !hasAmounts(tables));
  const { busy, errorMessage, send } = useSendCommand();
  if (currency === null || !isOffered || !mayChange) return null;
  const change = async () => {
    if (await send({ type: 'settings.edit', currency })) onChanged?.();
  };
  return (
    <div className="currency-offer">
      <p>
        <strong>{t('checklist.currency.question', { currency })}</strong>{' '}
        {t('checklist.currency.reason', { currency, own })}
      </p>
      <BusyButton kind="primary" busy={busy} onClick={() => void change()}>
        {t('checklist.currency.use', { currency })}
      </BusyButton>
      {errorMessage !== null && <FormError message={errorMessage} />}
    </div>
  );
}

/** The same offer for the orders that the shop already has, such as a connected store's. */
export function OrdersCurrencyOffer() {
  const currency = useReplica(({ tables }) =>
    onlyCurrency(Array.from(tables.orders.values(), (order) => order.currency)),
  );
  return <CurrencyOffer currency={currency} />;
}
