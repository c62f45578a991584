import { Package } from 'lucide-react';
import { useCallback } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { plateName } from '#shared/domain/jobs/files.ts';
import type { Shop } from '#shared/domain/model.ts';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../../components/forms/picker-rows.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { byName } from '../../../lib/collections.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { FormUploads } from '../../files/uploads/form-uploads.tsx';
import { fileOption } from '../../today/record-pickers.tsx';
import { useMoney } from '../figures.tsx';
import {
  addLines,
  formatSource,
  lineForProduct,
  linesForFile,
  type LineTexts,
  parseSource,
} from './lines.ts';
import { ADD_FIELD } from './order-schema.ts';
import { useSetValues } from './use-set-values.ts';

/** Adds lines from the library, from the products, and from files that are dropped or chosen. */
export function AddLines() {
  const setValues = useSetValues();
  const add = (lines: readonly LineTexts[]) =>
    setValues((values) => ({ ...addLines(values, lines), [ADD_FIELD]: '' }));
  return (
    <FormUploads onFile={(file) => add(linesForFile(file))}>
      <SourcePicker onPick={add} />
    </FormUploads>
  );
}

type Catalogue = Pick<Shop, 'files' | 'products'>;

/** Products by name, then every plate of the library, the newest first. A product's value is its id. */
function sourcesOf({ files, products }: Catalogue): readonly string[] {
  const onSale = [...products.values()].filter(({ retired }) => !retired).sort(byName);
  const plates = [...files.values()]
    .sort((a, b) => b.createdAt - a.createdAt)
    .flatMap(({ id, plates }) => plates.map(({ index }) => formatSource({ fileId: id, plateIndex: index })));
  return [...onSale.map(({ id }) => id), ...plates];
}

function plateOf({ files }: Pick<Shop, 'files'>, value: string) {
  const source = parseSource(value);
  const file = 'fileId' in source ? files.get(source.fileId) : undefined;
  return file && 'fileId' in source ? { file, index: source.plateIndex ?? 1 } : undefined;
}

function SourcePicker({ onPick }: Readonly<{ onPick: (lines: readonly LineTexts[]) => void }>) {
  const translator = useTranslator();
  const { decimal } = useSchemas();
  const money = useMoney();
  const shop = useReplica(useShallow(({ tables: { files, products } }) => ({ files, products })));
  const values = useCallback(() => sourcesOf(shop), [shop]);
  const describe = useCallback(
    (value: string): PickerOption => {
      const product = shop.products.get(value);
      const plate = plateOf(shop, value);
      if (plate)
        return {
          value,
          ...fileOption(translator, plate.file, plate.index),
          title: plateName(plate.file, plate.index),
        };
      if (!product) return { value, title: translator.t('orderScreens.form.pick') };
      const { name, sku, aliases, priceCents } = product;
      const amount = priceCents === null ? undefined : money(priceCents);
      return { value, title: name, detail: sku, terms: aliases.join(' '), amount, icon: <ProductIcon /> };
    },
    [shop, translator, money],
  );
  const pick = (value: string) => {
    const product = shop.products.get(value);
    const plate = plateOf(shop, value);
    if (plate) onPick(linesForFile(plate.file, plate.index));
    else onPick(product ? [lineForProduct(product, decimal)] : []);
  };
  return (
    <PickerField
      name={ADD_FIELD}
      label={translator.t('orderScreens.form.lines')}
      values={values}
      describe={describe}
      onPick={pick}
    />
  );
}

export function ProductIcon() {
  return (
    <span className="thumbnail" aria-hidden>
      <Package strokeWidth={1.25} />
    </span>
  );
}
