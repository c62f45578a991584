/** What makes an order's price differ from its lines, and what its cost lacks besides its prints. */
import { feeOf, isForeign, labourOf } from '#shared/domain/orders/charges.ts';
import { priceOf } from '#shared/domain/orders/price.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Fact } from '../../../components/fact.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useShopSettings, useTable } from '../../../store/replica/replica-store.ts';
import { UnpricedParts } from '../../buying/line-parts.tsx';
import { MissingInputs } from '../../reports/missing-inputs.tsx';
import { Money } from '../figures.tsx';

export function Adjustments({ order }: Readonly<{ order: Order }>) {
  const { t } = useTranslator();
  return (['setupCents', 'discountCents', 'refundedCents'] as const).map(
    (name) =>
      order[name] > 0 && (
        <Fact key={name} name={t(`sales.fields.${name}`)}>
          <Money amount={{ cents: order[name], complete: true }} currency={order.currency} />
        </Fact>
      ),
  );
}

export function MissingCharges({ order }: Readonly<{ order: Order }>) {
  const settings = useShopSettings();
  const products = useTable('products');
  const lacksRate = order.lines.some(
    (line) => labourOf(settings, order, line, products.get(line.product ?? '')) === null,
  );
  const lacksFees = feeOf(settings, order) === null && priceOf(order).complete && !isForeign(settings, order);
  return (
    <>
      <UnpricedParts order={order} />
      <MissingInputs
        missing={[
          ...(lacksRate ? (['labourRate'] as const) : []),
          ...(lacksFees ? (['storeFees'] as const) : []),
        ]}
      />
    </>
  );
}
