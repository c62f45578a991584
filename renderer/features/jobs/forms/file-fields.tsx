import { useEffect, useMemo, useRef } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { formatPlateRef } from '#shared/domain/jobs/files.ts';
import { findPlate } from '#shared/domain/parts/plates.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { fitsModel } from '#shared/domain/machines/sliced-for.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { SelectField, TextField } from '../../../components/forms/fields.tsx';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import { formatNumberInput } from '../../../components/forms/format-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { ALTERNATE_FIELDS, plateValues } from '../../../components/forms/schemas/job-files.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { fileOption } from '../../today/record-pickers.tsx';

const NO_FILE: Values = { plateIndex: '', printerModel: '' };

const missing = ({ t }: Translator, value: string) => ({
  title: t(value ? 'jobFiles.deleted' : 'jobFiles.none'),
});

/** A job's name and library files. Choosing a file or a plate fills in the rest of the form. */
export function FileFields({ anyColour }: Readonly<{ anyColour: boolean }>) {
  const translator = useTranslator();
  const { t, number, duration } = translator;
  const { decimal } = useSchemas();
  const { setValue, getValues, clearErrors, formState } = useFormContext<Values>();
  const [fileId = '', plateIndex] = useWatch<Values>({ name: ['fileId', 'plateIndex'] });
  const table = useTable('files');
  // The newest upload is the likeliest to be queued.
  const files = useMemo(() => [...table.values()].sort((a, b) => b.createdAt - a.createdAt), [table]);
  const file = table.get(fileId);
  const hasPlates = file !== undefined && file.plates.length > 1;
  const hasModel = fileId !== '' || Boolean(formState.defaultValues?.printerModel);
  const filaments = (file && findPlate(file, Number(plateIndex))?.filaments) ?? [];

  const choose = (id: string, index?: number) => {
    const chosen = table.get(id);
    const plate = chosen && findPlate(chosen, index);
    // A spool that was chosen first stays chosen.
    const values = plate
      ? { ...plateValues(chosen, plate, decimal, anyColour), spool: getValues('spool') }
      : NO_FILE;
    for (const [name, value] of Object.entries(values)) setValue(name, value, { shouldDirty: true });
    clearErrors(Object.keys(values));
  };

  return (
    <>
      {(files.length > 0 || fileId !== '') && (
        <PickerField
          name="fileId"
          label={t('forms.fields.fileId')}
          width={hasPlates ? 4 : 6}
          values={() => ['', ...files.map(({ id }) => id)]}
          describe={(value) => {
            const option = table.get(value);
            return { value, ...(option ? fileOption(translator, option) : missing(translator, value)) };
          }}
          onPick={choose}
        />
      )}
      {hasPlates && (
        <SelectField
          key={fileId}
          name="plateIndex"
          label={t('forms.fields.plateIndex')}
          width={2}
          onPick={(index) => choose(fileId, Number(index))}
        >
          {file.plates.map(({ index, estimateSeconds }) => (
            <option key={index} value={index}>
              {joinFacts(number(index), estimateSeconds && duration(estimateSeconds * 1_000))}
            </option>
          ))}
        </SelectField>
      )}
      <TextField
        name="file"
        label={t(file ? 'jobFiles.name' : 'forms.fields.file')}
        width={hasModel ? 3 : 6}
        placeholder={t('forms.example', { example: 'bracket-v3.gcode' })}
      />
      {hasModel && <ModelField />}
      <AlternateFields files={files} main={file} />
      {filaments
        .filter(({ weightMg }) => weightMg === null)
        .map((filament) => (
          <WeightFromLength key={`${fileId} ${filament.tool}`} filament={filament} />
        ))}
    </>
  );
}

/** Shows a hint if no printer matches the model that the file was sliced for. */
function ModelField() {
  const { t } = useTranslator();
  const model = useWatch<Values>({ name: 'printerModel' });
  const isUnmatched = useReplica(({ tables }) => {
    const printers = [...tables.printers.values()].filter(({ retired }) => !retired);
    return printers.length > 0 && !printers.some((printer) => fitsModel(model, printer));
  });
  return (
    <TextField
      name="printerModel"
      label={t('forms.fields.printerModel')}
      width={3}
      placeholder={t('forms.any')}
      hint={isUnmatched ? t('jobFiles.noSuchModel') : undefined}
    />
  );
}

type AlternateFieldsProps = Readonly<{ files: readonly LibraryFile[]; main: LibraryFile | undefined }>;

/** One selector for each alternate file, and an empty one for the next. */
function AlternateFields({ files, main }: AlternateFieldsProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const values = useWatch<Values, string[]>({ name: ALTERNATE_FIELDS });
  const isForOtherPrinter = ({ printerModel, nozzleUm }: LibraryFile) =>
    main !== undefined && (printerModel !== main.printerModel || nozzleUm !== main.nozzleUm);
  const offered = files.filter(
    (file) => isForOtherPrinter(file) || values.some((value) => value.startsWith(file.id)),
  );
  const rows = values.findLastIndex((value) => value !== '') + (offered.length > 0 ? 2 : 1);
  const plates = new Map(
    offered.flatMap((file) =>
      file.plates.map((plate) => [
        formatPlateRef({ fileId: file.id, plateIndex: plate.index }),
        { file, plate },
      ]),
    ),
  );
  const describe = (value: string) => {
    const { file, plate } = plates.get(value) ?? {};
    if (!file || !plate) return { value, ...missing(translator, value) };
    return { value, ...fileOption(translator, file, plate.index), title: file.name };
  };
  return ALTERNATE_FIELDS.slice(0, rows).map((name, row) => (
    <PickerField
      key={name}
      name={name}
      label={row === 0 ? t('jobFiles.alternate') : t('jobFiles.nextAlternate', { number: number(row + 1) })}
      values={() => ['', ...plates.keys()]}
      describe={describe}
    />
  ));
}

/** Keeps the weight of a filament with only a length in step with its material, until someone types a weight. */
function WeightFromLength({ filament }: Readonly<{ filament: PlateFilament }>) {
  const { decimal } = useSchemas();
  const { setValue, getValues } = useFormContext<Values>();
  const { tool } = filament;
  const [typed = '', spool = ''] = useWatch<Values>({
    name: [toolField(tool, 'material'), toolField(tool, 'spool')],
  });
  const material = useReplica(
    ({ tables }) => tables.filaments.get(tables.spools.get(spool)?.filament ?? '')?.material ?? typed.trim(),
  );
  const estimate = formatNumberInput(weightOf(filament, material || null), decimal, 1_000);
  const previous = useRef('');
  useEffect(() => {
    const name = toolField(tool, 'weightMg');
    if (['', previous.current].includes(getValues(name)))
      setValue(name, estimate, { shouldDirty: true, shouldValidate: estimate !== '' });
    previous.current = estimate;
  }, [estimate, tool, getValues, setValue]);
  return null;
}
