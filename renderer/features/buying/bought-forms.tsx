import { z } from 'zod';
import { putOnOrder } from '#shared/domain/buying/to-buy.ts';
import { omitFields } from '#shared/domain/fields.ts';
import { boughtFields } from '#shared/domain/parts/bought-schema.ts';
import { type Part, partFields } from '#shared/domain/parts/schema.ts';
import { Parts, StockCount } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

const NEW_FIELDS = { name: partFields.name, ...omitFields(boughtFields, 'retired', 'onOrder') };
/** The stock is changed by counting, ordering and receiving. */
const FIELDS = omitFields(NEW_FIELDS, 'stock');

export function CreateBoughtPart() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('buying.new')}
      submit={t('buying.add')}
      schema={formSchema(NEW_FIELDS, decimal)}
      defaults={formValues(NEW_FIELDS, decimal, null)}
      command={({ name, ...bought }) => ({ type: 'part.create', name, bought })}
    >
      <Fields />
      <TextField name="stock" label={t('stock.columns.onHand')} width={3} numeric />
    </CommandForm>
  );
}

export function EditBoughtPart({ part: { id, name, bought } }: Readonly<{ part: Part }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('products.editTitle', { name })}
      submit={t('products.save')}
      edits
      schema={formSchema(FIELDS, decimal)}
      defaults={formValues(FIELDS, decimal, bought && { ...bought, name })}
      command={(body, changed) => {
        const { name: newName, ...rest } = pickChanged(body, changed);
        return { type: 'part.edit', id, name: newName, bought: rest };
      }}
    >
      <Fields />
    </CommandForm>
  );
}

function Fields() {
  const { t } = useTranslator();
  return (
    <>
      <TextField name="name" label={t('products.columns.name')} />
      <TextField name="priceCents" label={t('buying.fields.price')} width={3} numeric />
      <TextField name="packSize" label={t('buying.fields.packSize')} width={3} numeric />
      <TextField name="reorderBelow" label={t('buying.fields.reorderBelow')} width={3} numeric />
    </>
  );
}

/** Starts from what is on order already, or else from one pack. */
const expectedOf = ({ bought }: Part) => String(bought?.onOrder || (bought?.packSize ?? 1));

export function OrderBoughtPart({ part }: Readonly<{ part: Part }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('stock.order.title', { name: part.name })}
      submit={t('products.save')}
      schema={z.object({ onOrder: amount(StockCount, WHOLE, decimal) })}
      defaults={{ onOrder: expectedOf(part) }}
      command={({ onOrder }) => putOnOrder(part, onOrder)}
    >
      <TextField name="onOrder" label={t('buying.fields.onOrder')} hint={t('stock.order.hint')} numeric />
    </CommandForm>
  );
}

export function ReceiveBoughtPart({ part }: Readonly<{ part: Part }>) {
  const { t, number } = useTranslator();
  const { decimal } = useSchemas();
  const onOrder = part.bought?.onOrder ?? 0;
  return (
    <CommandForm
      title={t('stock.receive.title', { name: part.name })}
      submit={t('stock.receive.submit')}
      schema={z.object({ quantity: amount(Parts, WHOLE, decimal) })}
      defaults={{ quantity: expectedOf(part) }}
      command={({ quantity }) => ({ type: 'part.receive', id: part.id, quantity })}
    >
      <TextField
        name="quantity"
        label={t('stock.receive.field')}
        hint={onOrder > 0 ? t('buying.onOrder', { number: number(onOrder) }) : undefined}
        numeric
      />
    </CommandForm>
  );
}
