/** What makes an order's price differ from its lines, and what its cost lacks besides its prints. */
import type { OrderCost } from '#shared/contract/orders.ts';
import { hasForeignCurrency } from '#shared/domain/orders/charges.ts';
import { priceOf } from '#shared/domain/orders/price.ts';
import { type Order, refundedCentsOf } from '#shared/domain/orders/schema.ts';
import { Fact } from '../../../components/fact.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useShopSettings } from '../../../store/replica/replica-store.ts';
import { UnpricedParts } from '../../buying/line-parts.tsx';
import { MissingInputs } from '../../reports/missing-inputs.tsx';
import { Money } from '../figures.tsx';
import { cancelledPriceOf } from './cancelled-price.ts';

export function Adjustments({ order }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  const amounts = {
    ...order,
    cancelledCents: cancelledPriceOf(order),
    refundedCents: refundedCentsOf(order),
  };
  return (['setupCents', 'shippingCents', 'discountCents', 'cancelledCents', 'refundedCents'] as const).map(
    (name) =>
      amounts[name] > 0 && (
        <Fact key={name} name={t(`sales.fields.${name}`)}>
          <Money amount={{ cents: amounts[name], complete: true }} currency={order.currency} />
        </Fact>
      ),
  );
}

export function MissingCharges({
  order,
  unpriced,
}: Readonly<{ order: Order }> & Pick<OrderCost, 'unpriced'>) {
  const { t } = useTranslator();
  const settings = useShopSettings();
  const lacksRate = unpriced.includes('labour');
  const lacksFees =
    unpriced.includes('fees') && priceOf(order).complete && !hasForeignCurrency(settings, order);
  return (
    <>
      <UnpricedParts order={order} />
      {unpriced.includes('postage') && <p className="hint">{t('shipping.postage.missing')}</p>}
      <MissingInputs
        missing={[
          ...(lacksRate ? (['labourRate'] as const) : []),
          ...(lacksFees ? (['storeFees'] as const) : []),
        ]}
      />
    </>
  );
}
