import { useCallback } from 'react';
import type { Attachment } from '#shared/domain/files/attachment-schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { Product } from '#shared/domain/model.ts';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../../components/forms/picker-rows.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { useLibrary } from '../../files/parts.ts';
import { FormUploads } from '../../files/uploads/form-uploads.tsx';
import { partOption, printableParts, productOption, productsOnSale } from '../../today/record-pickers.tsx';
import { useMoney } from '../figures.tsx';
import { attach } from './attachments.ts';
import {
  addUploadedLines,
  times,
  ADD_FIELD,
  addLines,
  lineForPart,
  lineForProduct,
  linesForFile,
  type NewLine,
} from './lines.ts';
import { useSetValues } from './use-set-values.ts';

/** A part and a product can have the same id. */
const PRODUCT_PREFIX = 'product:';

/**
 * Adds lines from the parts, and from files that are dropped or chosen. An order's can also be products.
 * @param inProduct whether the lines are a product's parts
 */
export function AddLines({ inProduct = false }: Readonly<{ inProduct?: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const money = useMoney();
  const setValues = useSetValues();
  const library = useLibrary();
  const products = useTable('products');
  const productOf = useCallback(
    (value: string): Product | undefined =>
      value.startsWith(PRODUCT_PREFIX) ? products.get(value.slice(PRODUCT_PREFIX.length)) : undefined,
    [products],
  );
  const values = useCallback(
    () => [
      ...(inProduct ? [] : productsOnSale(products).map((id) => PRODUCT_PREFIX + id)),
      ...printableParts(library),
    ],
    [inProduct, products, library],
  );
  const describe = useCallback(
    (value: string): PickerOption => {
      if (value === '') return { value, title: t(inProduct ? 'products.addPart' : 'orderScreens.form.pick') };
      const product = productOf(value);
      if (product === undefined) return partOption(translator, library, value);
      const amount = product.priceCents === null ? undefined : money(product.priceCents);
      return { ...productOption(product), value, amount };
    },
    [inProduct, productOf, library, translator, t, money],
  );
  const counted = (lines: readonly NewLine[], copies = 1) =>
    times(inProduct ? lines.map((line) => ({ ...line, quantity: '1' })) : lines, copies);
  const pick = (value: string) => {
    const product = productOf(value);
    const line = product ? lineForProduct(product, decimal) : lineForPart(library, value);
    setValues((current) => addLines(current, counted([line])));
  };
  const addFile = (file: LibraryFile, copies: number) => {
    const { tables } = useReplica.getState();
    setValues((current) => addUploadedLines(tables, current, counted(linesForFile(tables, file), copies)));
  };
  const addAttachment = (attachment: Attachment) => setValues((current) => attach(current, attachment));
  return (
    <FormUploads onFile={addFile} onAttachment={inProduct ? undefined : addAttachment}>
      <PickerField
        name={ADD_FIELD}
        label={t(inProduct ? 'products.fields.parts' : 'orderScreens.form.lines')}
        values={values}
        describe={describe}
        onPick={pick}
      />
    </FormUploads>
  );
}
