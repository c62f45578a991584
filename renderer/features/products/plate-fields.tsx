import { type ReactNode, useMemo, useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { MATERIALS } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { SelectField, SuggestField, TextField } from '../../components/forms/fields.tsx';
import { PickerField } from '../../components/forms/picker-field.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { fileOption } from '../today/record-pickers.tsx';
import { lackingFields, rowField } from './part-rows.ts';

export const useRowValue = (row: number, field: string): string =>
  useWatch<Partial<Values>>({ name: rowField(row, field) }) ?? '';

/** A part's file and plate, and whatever that plate does not state. */
export function PlateFields({ row }: Readonly<{ row: number }>) {
  const translator = useTranslator();
  const { t, number, duration } = translator;
  const { setValue } = useFormContext<Values>();
  const table = useTable('files');
  const newestFirst = useMemo(() => [...table.values()].sort((a, b) => b.createdAt - a.createdAt), [table]);
  const fileId = useRowValue(row, 'fileId');
  const plateIndex = useRowValue(row, 'plateIndex');
  const material = useRowValue(row, 'material');
  const weightMg = useRowValue(row, 'weightMg');
  const plates = table.get(fileId)?.plates ?? [];
  const lacking = lackingFields(table, fileId, plateIndex);
  const set = (field: string, value: string) => setValue(rowField(row, field), value, { shouldDirty: true });
  return (
    <>
      <PickerField
        name={rowField(row, 'fileId')}
        label={t('products.fields.file')}
        width={plates.length > 1 ? 4 : 6}
        values={() => newestFirst.map(({ id }) => id)}
        describe={(value) => {
          const file = table.get(value);
          if (file === undefined)
            return { value, title: t(value ? 'jobFiles.deleted' : 'products.chooseFile') };
          return {
            value,
            ...fileOption(translator, file, value === fileId ? Number(plateIndex) : undefined),
          };
        }}
        onPick={(id) => {
          set('plateIndex', String(table.get(id)?.plates[0]?.index ?? ''));
          set('weightMg', '');
        }}
      />
      {plates.length > 1 && (
        <SelectField
          key={fileId}
          name={rowField(row, 'plateIndex')}
          label={t('forms.fields.plateIndex')}
          width={2}
          onPick={() => set('weightMg', '')}
        >
          {plates.map(({ index, estimateSeconds }) => (
            <option key={index} value={index}>
              {joinFacts(number(index), estimateSeconds && duration(estimateSeconds * 1_000))}
            </option>
          ))}
        </SelectField>
      )}
      <Override shown={lacking.includes('material') || material !== ''} key={`material ${fileId}`}>
        <SuggestField
          name={rowField(row, 'material')}
          label={t('forms.fields.material')}
          width={3}
          suggestions={MATERIALS}
        />
      </Override>
      <Override shown={lacking.includes('weightMg') || weightMg !== ''} key={`weight ${fileId}`}>
        <TextField name={rowField(row, 'weightMg')} label={t('products.fields.weight')} width={3} numeric />
      </Override>
    </>
  );
}

/** Once shown, it stays, so that a field does not vanish while someone clears it. */
function Override({ shown, children }: Readonly<{ shown: boolean; children: ReactNode }>) {
  const [wasShown, setWasShown] = useState(shown);
  if (shown && !wasShown) setWasShown(true);
  return wasShown && children;
}
