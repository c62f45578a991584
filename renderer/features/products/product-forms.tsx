import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { Shop } from '#shared/domain/model.ts';
import { bySku } from '#shared/domain/state/keys.ts';
import { hasUnknownSku } from '#shared/domain/orders/schema.ts';
import {
  MAX_PRODUCT_PARTS,
  PartsPerProduct,
  type Product,
  productFields,
} from '#shared/domain/catalogue/schema.ts';
import { titleOf } from '#shared/domain/catalogue/title.ts';
import { isSameValue } from '#shared/domain/canonical.ts';
import { optionsOf } from '#shared/domain/catalogue/configure.ts';
import { toOption } from '#shared/domain/catalogue/option-input.ts';
import { isMadeToOrder } from '#shared/domain/catalogue/stocked.ts';
import type { VariantInput } from '#shared/domain/catalogue/variant-input.ts';
import { omitFields } from '#shared/domain/fields.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { formatPriceInput } from '../../components/forms/format-input.ts';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import {
  BoughtPartFields,
  useBoughtParts,
  useBoughtSchema,
  useBoughtValues,
} from '../buying/product-parts.tsx';
import { useLibrary } from '../files/parts.ts';
import { useFormUploads } from '../files/uploads/form-uploads.tsx';
import { isActive as isUploading } from '../files/uploads/upload-panel.tsx';
import { AddLines } from '../orders/form/add-lines.tsx';
import { LineRows } from '../orders/form/line-rows.tsx';
import { addLines, choiceIn, lineKeys, lineTexts, storedLineValues } from '../orders/form/lines.ts';
import { linesSchema, newLine } from '../orders/form/order-schema.ts';
import { TemplateFields } from '../personalised/template-fields.tsx';
import { OptionFields } from './options/option-fields.tsx';
import { parseOptions, storedOptionValues } from './options/option-values.ts';
import { unstockedValues, withShortColours } from './options/colour-values.ts';
import { VariantFields } from './variants/variant-fields.tsx';
import { parseVariants, storedVariantValues, VARIANTS_FIELD } from './variants/variant-values.ts';

/** `colours` has no field of its own: it is the short form of the colour option. */
const FIELDS = omitFields(productFields, 'colours');

/** @param hadNoParts whether the product was saved without parts, as an import or the API allows */
function useProductSchema(hadNoParts = false) {
  const { decimal } = useSchemas();
  const bought = useBoughtParts().map(({ id }) => id);
  const lines = linesSchema(decimal, useLibrary(), MAX_PRODUCT_PARTS, 'noParts', PartsPerProduct);
  const contents = z.custom<Partial<Values>>().transform((values, context) => {
    const { options, issues } = parseOptions(values, decimal);
    const { variants, issues: variantIssues } = parseVariants(values, bought, decimal);
    // A product that is personalised by hand needs no part.
    const isByHand =
      lineKeys(values).length === 0 && (hadNoParts || options.some(({ kind }) => kind === 'text'));
    const parsed = isByHand ? undefined : lines.safeParse(values);
    for (const issue of [...(parsed?.error?.issues ?? []), ...issues, ...variantIssues])
      context.addIssue({ ...issue });
    const parts = (parsed?.data?.lines ?? [])
      .map(newLine)
      .map(({ priceCents: _, values: __, discountCents: ___, ...part }) => part);
    return { parts, variants, ...withShortColours(values, options) };
  });
  return formSchema(FIELDS, decimal).and(contents).and(useBoughtSchema());
}

/** The newest line that waits for this SKU. It may have a name and a price from the online shop. */
const waitingLine = ({ orders }: Shop, sku: string) =>
  [...orders.values()]
    .flatMap(({ state, lines }) => (state === 'open' ? lines.filter(hasUnknownSku) : []))
    .findLast((line) => bySku(line.sku) === bySku(sku));

type CreateProductProps = Readonly<{ sku?: string | undefined; parts?: readonly string[] | undefined }>;

export function CreateProduct({ sku = '', parts = [] }: CreateProductProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const schema = useProductSchema();
  const isWaiting = useFormUploads().some(isUploading);
  const bought = useBoughtValues();
  const [defaults] = useState(() => {
    const { tables } = useReplica.getState();
    const line = waitingLine(tables, sku);
    return {
      ...formValues(FIELDS, decimal, null),
      sku,
      name: line ? titleOf(line.name) : (tables.parts.get(parts[0])?.name ?? ''),
      priceCents: formatPriceInput(line?.priceCents ?? null, decimal),
      ...storedLineValues([], decimal),
      ...bought,
      ...storedOptionValues([]),
      [VARIANTS_FIELD]: '',
      ...addLines(
        {},
        parts.map((part) => ({ part, quantity: '1' })),
      ),
    };
  });
  return (
    <CommandForm
      title={t('products.new')}
      submit={t('products.add')}
      wide
      schema={schema}
      isBlocked={() => isWaiting}
      defaults={defaults}
      command={(body) => ({ type: 'product.create', ...body })}
    >
      <ProductFields />
    </CommandForm>
  );
}

export function EditProduct({ product }: Readonly<{ product: Product }>) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const schema = useProductSchema(product.parts.length === 0);
  const isWaiting = useFormUploads().some(isUploading);
  const bought = useBoughtValues(product.boughtParts);
  const options = optionsOf(product);
  // Options name parts by their position, so they are saved together.
  const rows = {
    ...storedLineValues(
      product.parts.map((part, id) => ({ ...part, id, sku: null, priceCents: null })),
      decimal,
    ),
    ...storedOptionValues(options),
    ...unstockedValues(product),
  };
  const variants = storedVariantValues(options, product.variants, product.boughtParts, decimal);
  return (
    <CommandForm
      title={t('products.editTitle', { name: product.name })}
      description={t('products.editText')}
      submit={t('products.save')}
      edits
      wide
      schema={schema}
      isBlocked={() => isWaiting}
      defaults={{ ...formValues(FIELDS, decimal, product), ...rows, ...variants, ...bought }}
      command={(body, changed) => ({
        type: 'product.edit',
        id: product.id,
        ...pickChanged(body, (field) => {
          if (['parts', 'options', 'colours'].includes(field)) return Object.keys(rows).some(changed);
          if (field === 'variants')
            return (
              Object.keys({ ...rows, ...variants }).some(changed) ||
              hasOtherBoughtParts(body.variants, product.variants)
            );
          return field === 'boughtParts' ? Object.keys(bought).some(changed) : changed(field);
        }),
      })}
    >
      <ProductFields />
    </CommandForm>
  );
}

/** A variant's field for a bought part has no default, so `changed` does not know it. */
const hasOtherBoughtParts = (given: readonly VariantInput[], stored: Product['variants']) =>
  given.some(({ boughtParts }, position) => !isSameValue(boughtParts, stored[position]?.boughtParts));

function ProductFields() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const library = useLibrary();
  const values = useWatch<Values>();
  const parts = lineKeys(values).map((key) => ({
    ...choiceIn(library, lineTexts(values, key)),
    quantity: 1,
  }));
  const options = parseOptions(values, decimal).options.map(toOption);
  const isUndecided = parts.length === 0 && !options.some(({ kind }) => kind === 'text');
  const hasMinimum = isUndecided || !isMadeToOrder(library, { parts, options });
  return (
    <>
      <TextField name="name" label={t('products.columns.name')} />
      <TextField name="sku" label={t('products.columns.sku')} width={2} />
      <TextField name="priceCents" label={t('products.columns.price')} width={2} numeric />
      {hasMinimum && (
        <TextField name="minimumStock" label={t('products.fields.minimumStock')} width={2} numeric />
      )}
      <TextField name="labourMinutes" label={t('sales.fields.labourMinutes')} width={3} numeric />
      <AddLines inProduct />
      <LineRows inProduct />
      <TemplateFields />
      <BoughtPartFields />
      <OptionFields />
      <VariantFields hasMinimum={hasMinimum} />
      <MoreFields label={t('products.fields.aliases')} names={['aliases']}>
        <TextField name="aliases" label={t('products.fields.aliases')} hint={t('products.aliasHint')} />
      </MoreFields>
    </>
  );
}
