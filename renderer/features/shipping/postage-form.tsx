import { z } from 'zod';
import { Commands } from '#shared/domain/commands.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { Price } from '#shared/domain/quantities.ts';
import { NotFoundDialog } from '../../components/define-dialog.tsx';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { formatPriceInput } from '../../components/forms/format-input.ts';
import { amount, blankAsNull, type DecimalSeparator, MONEY } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useShopSetting } from '../../store/replica/replica-store.ts';

export const postageSchema = (decimal: DecimalSeparator) =>
  z.object({
    postageCents: blankAsNull(amount(Price, MONEY, decimal)),
    trackingNumber: Commands['order.setPostage'].shape.trackingNumber,
  });

export function PostageFields() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <>
      <TextField
        name="postageCents"
        label={t('shipping.postage.amount')}
        hint={t('shipping.postage.hint')}
        placeholder={formatPriceInput(useShopSetting('postageCents'), decimal)}
        width={3}
        numeric
      />
      <TextField name="trackingNumber" label={t('shipping.postage.trackingNumber')} width={3} />
    </>
  );
}

/** @param shipment the shipment's `number` */
export function PostageForm({ order, shipment }: Readonly<{ order: Order; shipment: number }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const sent = order.shipments.find(({ number }) => number === shipment);
  if (sent === undefined) return <NotFoundDialog kind="order" id={order.id} />;
  return (
    <CommandForm
      title={t('shipping.postage.title', { name: order.customer })}
      submit={t('forms.save')}
      edits
      schema={postageSchema(decimal)}
      defaults={{
        postageCents: formatPriceInput(sent.postageCents, decimal),
        trackingNumber: sent.trackingNumber,
      }}
      command={(body, changed) => ({
        type: 'order.setPostage',
        id: order.id,
        shipment,
        ...pickChanged(body, changed),
      })}
    >
      <PostageFields />
    </CommandForm>
  );
}
