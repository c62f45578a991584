import { Plus, X } from 'lucide-react';
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { useFormContext, useWatch } from 'react-hook-form';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { MAX_PRODUCT_PARTS, type Part } from '#shared/domain/orders/schema.ts';
import { SuggestField, TextField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useTable } from '../../store/replica/replica-store.ts';
import { coloursOf } from '../filament/selectors.ts';
import { FormUploads } from '../files/uploads/form-uploads.tsx';
import { parseRows, platesOf, rowField, rowValues } from './part-rows.ts';
import { PlateFields, useRowValue } from './plate-fields.tsx';

/** @param saved the parts that the form's first rows started with */
export function PartFields({ saved }: Readonly<{ saved: readonly Part[] }>) {
  const { t, number } = useTranslator();
  const { decimal } = useSchemas();
  const { setValue, getValues, setFocus, clearErrors } = useFormContext<Values>();
  const rows = parseRows(useWatch<Values>({ name: 'rows' }));
  const addButton = useRef<HTMLButtonElement>(null);

  const update = (values: Values) => {
    for (const [name, value] of Object.entries(values)) setValue(name, value, { shouldDirty: true });
    clearErrors(Object.keys(values));
  };
  const append = (kept: readonly number[], part: Parameters<typeof rowValues>[1]) => {
    const row = Math.max(saved.length - 1, ...kept) + 1;
    update({ ...rowValues(row, part, decimal), rows: [...kept, row].join() });
    return row;
  };
  const addFile = (file: LibraryFile) => {
    for (const plate of platesOf(file))
      append(
        parseRows(getValues('rows')).filter((row) => getValues(rowField(row, 'fileId')) !== ''),
        plate,
      );
  };
  // These render at once, so that the focus can move to a new element.
  const add = () =>
    setFocus(
      rowField(
        flushSync(() => append(rows, {})),
        'fileId',
      ),
    );
  const remove = (row: number) => {
    flushSync(() => update({ rows: rows.filter((other) => other !== row).join() }));
    addButton.current?.focus();
  };

  return (
    <div className="material-list product-parts">
      {rows.map((row, position) => {
        const params = { number: number(position + 1) };
        return (
          <div key={row} className="fields" role="group" aria-label={t('products.part', params)}>
            <p className="material-head">
              {t('products.part', params)}
              {rows.length > 1 && (
                <button
                  type="button"
                  className="button icon quiet small"
                  aria-label={t('products.removePart', params)}
                  title={t('products.removePart', params)}
                  onClick={() => remove(row)}
                >
                  <X size={14} />
                </button>
              )}
            </p>
            <PartRow row={row} saved={saved[row]} />
          </div>
        );
      })}
      <FormUploads onFile={addFile}>
        {rows.length < MAX_PRODUCT_PARTS && (
          <button ref={addButton} type="button" className="button" onClick={add}>
            <Plus size={16} />
            {t('products.addPart')}
          </button>
        )}
      </FormUploads>
    </div>
  );
}

function PartRow({ row, saved }: Readonly<{ row: number; saved: Part | undefined }>) {
  const translator = useTranslator();
  const { t } = translator;
  const filaments = useTable('filaments');
  const fileId = useRowValue(row, 'fileId');
  const plateIndex = Number(useRowValue(row, 'plateIndex'));
  const colour = useRowValue(row, 'colour').trim();
  const material = useRowValue(row, 'material').trim();
  const file = useRecord('files', fileId);
  const plate = file && findPlate(file, plateIndex);
  const perPlate = plate?.objectCount ?? 1;
  const losesStock = saved && saved.stock > 0 && (saved.fileId !== fileId || saved.plateIndex !== plateIndex);
  return (
    <>
      <PlateFields row={row} />
      <TextField
        name={rowField(row, 'quantity')}
        label={t('products.fields.quantity')}
        hint={perPlate > 1 ? t('products.perPlate', { count: perPlate }) : undefined}
        width={3}
        numeric
      />
      <SuggestField
        name={rowField(row, 'colour')}
        label={t('forms.fields.colour')}
        width={3}
        placeholder={t('products.asSliced')}
        suggestions={coloursOf(filaments, material || (plate?.filaments[0]?.material ?? ''))}
        describe={(value) => formatMaterial(translator, { colour: value })}
        icon={colour !== '' && <Swatch colour={colour} />}
      />
      {losesStock && (
        <p role="status" className="material-note hint">
          {t('products.newPart', { count: saved.stock })}
        </p>
      )}
    </>
  );
}
