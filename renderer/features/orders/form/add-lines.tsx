import { FileUp, Package } from 'lucide-react';
import { useCallback, useEffect, useEffectEvent } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { plateName } from '../../../../shared/domain/jobs/files.ts';
import type { Shop } from '../../../../shared/domain/model.ts';
import { Allowed } from '../../../components/allowed.tsx';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../../components/forms/picker-rows.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { byName } from '../../../lib/collections.ts';
import { useClients } from '../../../store/clients.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { useUiStore } from '../../../store/ui-store.ts';
import { usePickFiles } from '../../files/uploads/file-picker.tsx';
import { UploadRow } from '../../files/uploads/upload-panel.tsx';
import { draftOf, type Upload } from '../../files/uploads/uploader.ts';
import { fileOption } from '../../tasks/record-pickers.tsx';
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

/** The uploads of the open form that have not become lines yet. */
export function useFormUploads(): readonly Upload[] {
  const draftId = useUiStore((ui) => ui.draftId);
  return useStore(
    useClients().uploader.store,
    useShallow(({ uploads }) => uploads.filter(({ target }) => draftOf(target) === draftId)),
  );
}

/** Adds lines from the library, from the products, and from files that are dropped or chosen. */
export function AddLines() {
  const { t } = useTranslator();
  const setValues = useSetValues();
  const { uploader } = useClients();
  const pickFiles = usePickFiles();
  const draft = useUiStore((ui) => ui.draftId) ?? '';
  const uploads = useFormUploads();
  const add = (lines: readonly LineTexts[]) =>
    setValues((values) => ({ ...addLines(values, lines), [ADD_FIELD]: '' }));
  const takeUploaded = useEffectEvent(() => {
    for (const { key, target, status } of uploader.store.getState().uploads) {
      if (draftOf(target) !== draft || !('record' in status)) continue;
      uploader.remove(key);
      add(linesForFile(status.record));
    }
  });
  useEffect(() => takeUploaded(), [uploads]);
  return (
    <>
      <div className="order-add">
        <SourcePicker onPick={add} />
        <Allowed needs="files.upload">
          <button type="button" className="button" onClick={() => pickFiles({ draft })}>
            <FileUp aria-hidden size={16} />
            {t('orderScreens.form.upload')}
          </button>
        </Allowed>
      </div>
      {uploads.length > 0 && (
        <ul className="order-uploads" aria-label={t('files.uploads.title')}>
          {uploads.map((upload) => (
            <UploadRow key={upload.key} upload={upload} />
          ))}
        </ul>
      )}
    </>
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
      const [product, plate] = [shop.products.get(value), plateOf(shop, value)];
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
    const [product, plate] = [shop.products.get(value), plateOf(shop, value)];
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
