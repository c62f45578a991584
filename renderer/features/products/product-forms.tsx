import { useState } from 'react';
import { z } from 'zod';
import type { Shop } from '#shared/domain/model.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { hasUnknownSku, type Product, productFields } from '#shared/domain/orders/schema.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { formatPriceInput } from '../../components/forms/format-input.ts';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { useFormUploads } from '../files/uploads/form-uploads.tsx';
import { isActive as isUploading } from '../files/uploads/upload-panel.tsx';
import { PartFields } from './part-fields.tsx';
import { partList, partValues, platesOf } from './part-rows.ts';
import { partsOf } from './selectors.ts';

function useProductSchema() {
  const { decimal } = useSchemas();
  const files = useTable('files');
  return z.intersection(formSchema(productFields, decimal), partList(files, decimal));
}

/** The newest line that waits for this SKU. It may have a name and a price from the online shop. */
const waitingLine = ({ orders }: Shop, sku: string) =>
  [...orders.values()]
    .flatMap(({ state, lines }) => (state === 'open' ? lines.filter(hasUnknownSku) : []))
    .findLast((line) => bySku(line.sku) === bySku(sku));

/** `files` become its parts. */
type CreateProductProps = Readonly<{ sku?: string | undefined; files?: readonly string[] | undefined }>;

export function CreateProduct({ sku = '', files = [] }: CreateProductProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const schema = useProductSchema();
  const isWaiting = useFormUploads().some(isUploading);
  const [defaults] = useState(() => {
    const { tables } = useReplica.getState();
    const line = waitingLine(tables, sku);
    const chosen = files.flatMap((id) => tables.files.get(id) ?? []);
    return {
      ...formValues(productFields, decimal, null),
      sku,
      name: line?.name ?? chosen[0]?.name.replace(/(\.gcode)?\.\w+$/, '') ?? '',
      priceCents: formatPriceInput(line?.priceCents ?? null, decimal),
      ...partValues(chosen.flatMap(platesOf), decimal),
    };
  });
  return (
    <CommandForm
      title={t('products.new')}
      submit={t('products.add')}
      schema={schema}
      isBlocked={() => isWaiting}
      defaults={defaults}
      command={(body) => ({ type: 'product.create', ...body })}
    >
      <ProductFields />
      <PartFields saved={[]} />
      <AliasField />
    </CommandForm>
  );
}

export function EditProduct({ product }: Readonly<{ product: Product }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const schema = useProductSchema();
  const isWaiting = useFormUploads().some(isUploading);
  const parts = partsOf(useTable('parts'), product);
  const rows = partValues(parts, decimal);
  return (
    <CommandForm
      title={t('products.editTitle', { name: product.name })}
      description={t('products.editText')}
      submit={t('products.save')}
      edits
      schema={schema}
      isBlocked={() => isWaiting}
      defaults={{ ...formValues(productFields, decimal, product), ...rows }}
      command={(body, changed) => ({
        type: 'product.edit',
        id: product.id,
        ...pickChanged(body, (field) =>
          field === 'parts' ? Object.keys(rows).some(changed) : changed(field),
        ),
      })}
    >
      <ProductFields />
      <PartFields saved={parts} />
      <AliasField />
    </CommandForm>
  );
}

function ProductFields() {
  const { t } = useTranslator();
  return (
    <>
      <TextField name="name" label={t('products.columns.name')} />
      <TextField name="sku" label={t('products.columns.sku')} width={2} />
      <TextField name="priceCents" label={t('products.columns.price')} width={2} numeric />
      <TextField name="minimumStock" label={t('products.fields.minimumStock')} width={2} numeric />
    </>
  );
}

function AliasField() {
  const { t } = useTranslator();
  return (
    <MoreFields label={t('products.fields.aliases')} names={['aliases']}>
      <TextField name="aliases" label={t('products.fields.aliases')} hint={t('products.aliasHint')} />
    </MoreFields>
  );
}
