import { useEffect, useEffectEvent, useRef } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import type { PlateFilament } from '#shared/domain/files/schema.ts';
import { weightOf } from '#shared/domain/files/weight.ts';
import { fitsModel } from '#shared/domain/machines/sliced-for.ts';
import {
  awaitsSlicing,
  defaultPlate,
  findPart,
  type LibraryPlate,
  platesOf,
} from '#shared/domain/parts/plates.ts';
import { isSamePlate } from '#shared/domain/parts/schema.ts';
import { TextField } from '../../../components/forms/fields.tsx';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import { formatNumberInput } from '../../../components/forms/format-input.ts';
import type { Values } from '../../../components/forms/resolver.ts';
import { plateValues } from '../../../components/forms/schemas/job-files.ts';
import { toolField } from '../../../components/forms/schemas/material-list.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica } from '../../../store/replica/replica-store.ts';
import { useLibrary } from '../../files/parts.ts';
import { partOption, printableParts } from '../../today/record-pickers.tsx';
import { orderModels } from '../../files/uploads/upload-context.ts';

/** The plate that the form's figures are from, chosen as the shop will choose it. */
export function useFormPlate(): LibraryPlate | undefined {
  const [part = '', fileId = '', plateIndex, tools = '', material = ''] = useWatch<Values>({
    name: ['part', 'fileId', 'plateIndex', 'tools', 'material'],
  });
  // Only the first of several materials is in `material`, and it may be that of the supports.
  const main = tools.includes(',') ? null : material.trim() || null;
  return defaultPlate(useLibrary(), { part, fileId, plateIndex: Number(plateIndex), material: main });
}

type PartFieldsProps = Readonly<{ anyColour: boolean; canChoose: boolean; isNew?: boolean }>;

/** What a job makes: a part, which fills in the rest of the form, or else only a name. */
export function PartFields({ anyColour, canChoose, isNew = false }: PartFieldsProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const { setValue, getValues, clearErrors } = useFormContext<Values>();
  const library = useLibrary();
  const part = useWatch<Values>({ name: 'part' });
  const plate = useFormPlate();

  const fill = (values: Values) => {
    for (const [name, value] of Object.entries(values)) setValue(name, value, { shouldDirty: true });
    clearErrors(Object.keys(values));
  };
  const choose = (id: string) => {
    if (awaitsSlicing(library, { part: id })) {
      orderModels([id]);
      return;
    }
    const first = defaultPlate(library, { part: id });
    const quantities = new Set(platesOf(library, findPart(library, id)).map(({ quantity }) => quantity));
    fill({
      ...(first ? plateValues(first, decimal, anyColour) : { printerModel: '' }),
      // Copies say little where each printer makes another number.
      ...(quantities.size > 1 && { parts: getValues('parts') || String(first?.quantity) }),
      fileId: '',
      plateIndex: '',
      // A spool that was chosen first stays chosen.
      spool: getValues('spool'),
    });
  };
  // Another material can mean another plate, with other figures.
  const shown = useRef({ part, plate });
  const followPlate = useEffectEvent(() => {
    const before = shown.current;
    shown.current = { part, plate };
    if (!plate || !before.plate || before.part !== part || isSamePlate(before.plate, plate)) return;
    const { material = '', colour = '', colourRequired = '', spool = '' } = getValues();
    fill({ ...plateValues(plate, decimal, anyColour), material, colour, colourRequired, spool });
  });
  useEffect(() => followPlate(), [part, plate?.fileId, plate?.plateIndex]);

  return (
    <>
      {canChoose && library.files.size > 0 && (
        <PickerField
          name="part"
          label={t('jobFiles.part')}
          values={() => [
            '',
            ...printableParts(library).filter(
              (id) => (isNew && !library.parts.get(id)?.template) || !awaitsSlicing(library, { part: id }),
            ),
          ]}
          describe={(value) =>
            value ? partOption(translator, library, value) : { value, title: t('jobFiles.none') }
          }
          onPick={choose}
        />
      )}
      {part === '' && (
        <TextField
          name="file"
          label={t('forms.fields.file')}
          placeholder={t('forms.example', { example: 'bracket-v3.gcode' })}
        />
      )}
      {plate?.filaments
        .filter(({ weightMg }) => weightMg === null)
        .map((filament) => (
          <WeightFromLength key={`${plate.fileId} ${filament.tool}`} filament={filament} />
        ))}
    </>
  );
}

/** The model that the file was sliced for, with a hint if no printer matches. A part with several plates has no one model. */
export function ModelField() {
  const { t, modelName } = useTranslator();
  const library = useLibrary();
  const plate = useFormPlate();
  const part = useWatch<Values>({ name: 'part' });
  const model = useWatch<Values>({ name: 'printerModel' });
  const isUnmatched = useReplica(({ tables }) => {
    const printers = [...tables.printers.values()].filter(({ retired }) => !retired);
    return printers.length > 0 && !printers.some((printer) => fitsModel(model, printer));
  });
  if (plate && platesOf(library, findPart(library, part)).length > 1) {
    const { printerModel, name } = plate.file;
    return (
      <p className="material-note hint">
        {t('jobFiles.ownPlates', { name: printerModel ? modelName(printerModel) : name })}
      </p>
    );
  }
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

/** Keeps the weight of a filament with only a length in step with its material, until someone types a weight. */
function WeightFromLength({ filament }: Readonly<{ filament: PlateFilament }>) {
  const { decimal } = useSchemas();
  const { setValue, getValues } = useFormContext<Values>();
  const { tool } = filament;
  const [typed = '', spool = ''] = useWatch<Values>({
    name: [toolField(tool, 'material'), toolField(tool, 'spool')],
  });
  const material = useReplica(
    ({ tables }) => tables.filaments.get(tables.spools.get(spool)?.filament)?.material ?? typed.trim(),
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
