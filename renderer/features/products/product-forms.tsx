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
import { sameText } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { formSchema, formValues } from '../../components/forms/entity-form.ts';
import { TextField } from '../../components/forms/fields.tsx';
import { formatListInput, formatPriceInput } from '../../components/forms/format-input.ts';
import { MoreFields } from '../../components/forms/more-fields.tsx';
import { pickChanged } from '../../components/forms/pick-changed.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { BoughtPartFields, useBoughtSchema, useBoughtValues } from '../buying/product-parts.tsx';
import { useLibrary } from '../files/parts.ts';
import { useFormUploads } from '../files/uploads/form-uploads.tsx';
import { isActive as isUploading } from '../files/uploads/upload-panel.tsx';
import { AddLines } from '../orders/form/add-lines.tsx';
import { useShopColours } from '../orders/form/choice-fields.tsx';
import { LineRows } from '../orders/form/line-rows.tsx';
import { addLines, choiceIn, lineKeys, lineTexts, storedLineValues } from '../orders/form/lines.ts';
import { linesSchema, newLine } from '../orders/form/order-schema.ts';
import { useSetValues } from '../orders/form/use-set-values.ts';
import { NamedSwatch } from '../orders/line-name.tsx';
import { TemplateFields } from '../personalised/template-fields.tsx';
import { OptionFields } from './options/option-fields.tsx';
import { parseOptions, storedOptionValues } from './options/option-values.ts';

function useProductSchema() {
  const { decimal } = useSchemas();
  const parts = linesSchema(decimal, useLibrary(), MAX_PRODUCT_PARTS, 'noParts', PartsPerProduct).transform(
    ({ lines }) => ({
      parts: lines.map(newLine).map(({ priceCents: _, values: __, discountCents: ___, ...part }) => part),
    }),
  );
  const options = z.custom<Partial<Values>>().transform((values, context) => {
    const { options, issues } = parseOptions(values, decimal);
    for (const issue of issues) context.addIssue({ ...issue });
    return { options };
  });
  return formSchema(productFields, decimal).and(parts).and(options).and(useBoughtSchema());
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
      ...formValues(productFields, decimal, null),
      sku,
      name: line ? titleOf(line.name) : (tables.parts.get(parts[0])?.name ?? ''),
      priceCents: formatPriceInput(line?.priceCents ?? null, decimal),
      ...storedLineValues([], decimal),
      ...bought,
      ...storedOptionValues([]),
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
  const schema = useProductSchema();
  const isWaiting = useFormUploads().some(isUploading);
  const bought = useBoughtValues(product.boughtParts);
  // Options name parts by their position, so they are saved together.
  const rows = {
    ...storedLineValues(
      product.parts.map((part, id) => ({ ...part, id, sku: null, priceCents: null })),
      decimal,
    ),
    ...storedOptionValues(product.options),
  };
  return (
    <CommandForm
      title={t('products.editTitle', { name: product.name })}
      description={t('products.editText')}
      submit={t('products.save')}
      edits
      wide
      schema={schema}
      isBlocked={() => isWaiting}
      defaults={{ ...formValues(productFields, decimal, product), ...rows, ...bought }}
      command={(body, changed) => ({
        type: 'product.edit',
        id: product.id,
        ...pickChanged(body, (field) =>
          field === 'parts' || field === 'options'
            ? Object.keys(rows).some(changed)
            : field === 'boughtParts'
              ? Object.keys(bought).some(changed)
              : changed(field),
        ),
      })}
    >
      <ProductFields />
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
      <TextField name="labourMinutes" label={t('sales.fields.labourMinutes')} width={3} numeric />
      <AddLines inProduct />
      <LineRows inProduct />
      <TemplateFields />
      <BoughtPartFields />
      <ColoursField />
      <OptionFields />
      <MoreFields label={t('products.fields.aliases')} names={['aliases']}>
        <TextField name="aliases" label={t('products.fields.aliases')} hint={t('products.aliasHint')} />
      </MoreFields>
    </>
  );
}

/** The colours in which the product is sold. They can be typed, or ticked among those of the shop's filaments. */
function ColoursField() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const library = useLibrary();
  const setValues = useSetValues();
  const values = useWatch<Values>();
  const offered = useShopColours(lineKeys(values).map((key) => choiceIn(library, lineTexts(values, key))));
  const chosen = formSchema(productFields, decimal).shape.colours.safeParse(values.colours).data ?? [];
  const choose = (colour: string, isChosen: boolean) => {
    const others = chosen.filter((other) => !sameText(other, colour));
    setValues(() => ({ colours: formatListInput(isChosen ? [...others, colour] : others) }));
  };
  return (
    <>
      <TextField name="colours" label={t('products.fields.colours')} hint={t('products.coloursHint')} />
      {offered.length > 0 && (
        <fieldset className="choices" aria-label={t('products.shopColours')}>
          {offered.map((colour) => (
            <label key={colour}>
              <input
                type="checkbox"
                checked={chosen.some((other) => sameText(other, colour))}
                onChange={({ target }) => choose(colour, target.checked)}
              />
              <NamedSwatch colour={colour} />
              {colour}
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}
