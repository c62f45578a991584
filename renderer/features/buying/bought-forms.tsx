import { omitFields } from '#shared/domain/fields.ts';
import { boughtFields } from '#shared/domain/parts/bought-schema.ts';
import { type Part, partFields } from '#shared/domain/parts/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

const FIELDS = { name: partFields.name, ...omitFields(boughtFields, 'retired') };

export function CreateBoughtPart() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  return (
    <CommandForm
      title={t('buying.new')}
      submit={t('buying.add')}
      schema={formSchema(FIELDS, decimal)}
      defaults={formValues(FIELDS, decimal, null)}
      command={({ name, ...bought }) => ({ type: 'part.create', name, bought })}
    >
      <Fields />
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
      defaults={formValues(FIELDS, decimal, bought && { ...bought, name, stock: Math.max(0, bought.stock) })}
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
      <TextField name="stock" label={t('products.columns.stock')} hint={t('buying.stockHint')} numeric />
      <TextField name="reorderBelow" label={t('buying.fields.reorderBelow')} width={3} numeric />
      <TextField name="onOrder" label={t('buying.fields.onOrder')} width={3} numeric />
    </>
  );
}
