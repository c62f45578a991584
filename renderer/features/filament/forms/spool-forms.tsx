import { Plus } from 'lucide-react';
import { useState } from 'react';
import { useFormContext, useWatch } from 'react-hook-form';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { isHex } from '#shared/domain/filaments/matching.ts';
import { filamentSuits } from '#shared/domain/jobs/suitability.ts';
import type { Spool } from '#shared/domain/model.ts';
import { isAsLabelled } from '#shared/domain/spools/schema.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { filamentsInOrder } from '../selectors.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { spoolDefaults } from '../../../components/forms/schemas/defaults.ts';
import { CheckboxField, DateTimeField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { ProductFields } from './product-fields.tsx';
import { formatNumberInput, formatPriceInput } from '../../../components/forms/format-input.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import type { DecimalSeparator } from '../../../components/forms/parse-input.ts';
import { PickerField } from '../../../components/forms/picker-field.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { Swatch } from '../../../components/swatch.tsx';
import { openDialog } from '../../../store/ui-store.ts';
import { buildWeighCommand } from './weigh-command.ts';
import { weighingQuestion, weightQuestion } from './weight-question.ts';
import { usualSpool } from '../new-spool.ts';

type AddSpoolProps = Readonly<{
  /** The shop's filament to preselect. */
  filament?: string | undefined;
  /** What a job lacks. The colour is a name or `#rrggbb`. */
  material?: string | undefined;
  colour?: string | null | undefined;
  /** How many spools were on order. */
  count?: number | undefined;
  /** What the previous spool of a delivery has in common with this one. */
  kept?: Values | undefined;
}>;

const KEPT = ['maker', 'material', 'totalMg', 'priceCents', 'location', 'another'];

/** Adds spools of one of the shop's filaments, or of a new one. */
export function AddSpool({
  material,
  colour = null,
  count = 1,
  kept,
  filament = onlyMatch(material, colour),
}: AddSpoolProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { spoolCreate, decimal } = useSchemas();
  const defaults = {
    ...spoolDefaults(decimal, null),
    ...usualValues(filament, decimal),
    filament,
    maker: '',
    material: material ?? 'PLA',
    colour: formatMaterial(translator, { colour }),
    hex: colour && isHex(colour) ? colour : '',
    count: String(count),
    remainingMg: '',
    id: '',
    location: '',
    another: '',
    ...kept,
  };
  return (
    <CommandForm
      title={t('forms.spool.add')}
      submit={t('forms.spool.add')}
      schema={spoolCreate}
      defaults={defaults}
      question={({ totalMg, remainingMg }) => weightQuestion(translator, totalMg, remainingMg)}
      command={(body) => ({ type: 'spool.create', ...body })}
      onSaved={(_, values) => {
        const same = Object.entries(values).filter(([name]) => KEPT.includes(name));
        if (values.another === 'yes') openDialog({ form: 'spool.create', kept: Object.fromEntries(same) });
      }}
    >
      <FilamentFields />
      <TextField name="count" label={t('forms.fields.count')} width={2} numeric />
      <TextField name="totalMg" label={t('forms.fields.totalMg')} width={2} numeric />
      <TextField name="priceCents" label={t('forms.fields.price')} width={2} numeric />
      <MoreFields
        names={['remainingMg', 'location', 'id', 'note', 'lot', 'emptyReelMg', 'openedAt', 'driedAt']}
      >
        <TextField
          name="remainingMg"
          label={t('forms.fields.remainingMg')}
          width={3}
          numeric
          placeholder={t('forms.full')}
        />
        <TextField
          name="location"
          label={t('forms.fields.location')}
          width={3}
          placeholder={t('forms.spool.shelfExample')}
        />
        <SpoolDetails />
        <TextField name="id" label={t('forms.fields.id')} placeholder={t('forms.numbered')} />
      </MoreFields>
      <CheckboxField name="another" label={t('forms.spool.another')} />
    </CommandForm>
  );
}

/** The shop's filament for a material and colour, if it has exactly one. */
function onlyMatch(material: string | undefined, colour: string | null): string {
  if (material === undefined) return '';
  const [only, another] = [...useReplica.getState().tables.filaments.values()].filter(
    (filament) => !filament.retired && filamentSuits({ material, colour, colourRequired: true }, filament),
  );
  return only && !another ? only.id : '';
}

function usualValues(id: string, decimal: DecimalSeparator) {
  const { tables } = useReplica.getState();
  const { totalMg, priceCents } = usualSpool(tables, id);
  const cents = priceCents ?? tables.filaments.get(id)?.priceCents ?? null;
  return {
    totalMg: formatNumberInput(totalMg, decimal, 1_000),
    priceCents: cents === null ? '' : formatPriceInput(cents, decimal),
  };
}

function FilamentFields() {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const { setValue } = useFormContext<Values>();
  const filaments = useTable('filaments');
  const isNew = useWatch<Values>({ name: 'filament' }) === '';
  const describe = (value: string) => {
    const filament = filaments.get(value);
    if (!filament) return { value, title: t('forms.spool.new'), icon: <Plus size={16} /> };
    const { hex, colour, moreHexes } = filament;
    return {
      value,
      title: productName(filament),
      icon: <Swatch hex={hex} colour={colour} more={moreHexes} />,
    };
  };
  const pick = (id: string) => {
    for (const [name, value] of Object.entries(usualValues(id, decimal)))
      setValue(name, value, { shouldDirty: true });
  };
  return (
    <>
      {filaments.size > 0 && (
        <PickerField
          name="filament"
          label={t('forms.fields.filament')}
          values={() => [
            '',
            ...filamentsInOrder(filaments).flatMap(({ id, retired }) => (retired ? [] : id)),
          ]}
          describe={describe}
          onPick={pick}
        />
      )}
      {isNew && <ProductFields />}
    </>
  );
}

/** The fields that most spools leave empty. */
function SpoolDetails() {
  const { t } = useTranslator();
  return (
    <>
      <TextField name="note" label={t('forms.fields.note')} />
      <TextField name="lot" label={t('forms.fields.lot')} width={3} />
      <TextField
        name="emptyReelMg"
        label={t('forms.fields.emptyReelMg')}
        width={3}
        numeric
        placeholder={t('forms.asFilament')}
      />
      <DateTimeField name="openedAt" label={t('forms.fields.opened')} width={3} />
      <DateTimeField name="driedAt" label={t('forms.fields.dried')} width={3} />
    </>
  );
}

/**
 * A gross weight needs the empty reel weight. If neither the spool nor its filament has one, the form asks
 * for it and saves it.
 */
export function WeighSpool({ spool }: Readonly<{ spool: Spool }>) {
  const translator = useTranslator();
  const { t, grams } = translator;
  const { spoolWeigh, spoolWeighReel, decimal } = useSchemas();
  const { id, reservedMg } = spool;
  const known = useReplica(
    ({ tables }) => spool.emptyReelMg ?? tables.filaments.get(spool.filament)?.emptyReelMg ?? null,
  );
  // Fixed when the form opens, so the field cannot disappear while the user types.
  const [reelMg] = useState(known);
  const total = grams(spool.totalMg);
  return (
    <CommandForm
      title={t('forms.spool.weigh.title', { spool: id })}
      description={
        spool.spoolman.weightUnknown
          ? t('filament.spool.unweighed')
          : reservedMg > 0
            ? t('forms.spool.weigh.reserved', { total, reserved: grams(reservedMg) })
            : t('forms.spool.weigh.description', { total })
      }
      submit={t('forms.spool.weigh.submit')}
      edits
      schema={reelMg === null ? spoolWeighReel : spoolWeigh}
      defaults={{
        remainingMg: spool.spoolman.weightUnknown ? '' : formatNumberInput(spool.remainingMg, decimal, 1_000),
        grossMg: '',
        emptyReelMg: '',
        withReel: '',
        note: '',
      }}
      question={(body) => weighingQuestion(translator, spool, body, reelMg)}
      command={(body) => buildWeighCommand(id, body)}
    >
      <WeightFields reelMg={reelMg} />
      <CheckboxField name="withReel" label={t('forms.fields.withReel')} />
      <TextField
        name="note"
        label={t('forms.fields.note')}
        placeholder={t('forms.spool.weigh.noteExample')}
      />
    </CommandForm>
  );
}

function WeightFields({ reelMg }: Readonly<{ reelMg: number | null }>) {
  const { t, grams } = useTranslator();
  const withReel = useWatch<Record<string, string>>({ name: 'withReel' }) === 'yes';
  if (!withReel)
    return (
      <TextField
        name="remainingMg"
        label={t('forms.fields.remainingMg')}
        numeric
        hint={t('forms.spool.weigh.withoutReel')}
      />
    );
  const gross = { name: 'grossMg', label: t('forms.fields.grossMg'), numeric: true };
  if (reelMg !== null)
    return <TextField {...gross} hint={t('forms.spool.weigh.reelWeighs', { reel: grams(reelMg) })} />;
  return (
    <>
      <TextField {...gross} width={3} />
      <TextField
        name="emptyReelMg"
        label={t('forms.fields.emptyReelMg')}
        width={3}
        numeric
        hint={t('forms.spool.weigh.reelUnknown')}
      />
    </>
  );
}

export function EditSpool({ spool }: Readonly<{ spool: Spool }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { spoolEdit, decimal } = useSchemas();
  const { id } = spool;
  const isFull = isAsLabelled(spool);
  return (
    <CommandForm
      title={t('forms.spool.edit', { spool: spool.id })}
      submit={t('forms.save')}
      edits
      schema={spoolEdit}
      defaults={spoolDefaults(decimal, spool)}
      question={({ totalMg }, changed) =>
        changed('totalMg') ? weightQuestion(translator, totalMg, isFull ? totalMg : spool.remainingMg) : null
      }
      command={(body, changed) => ({ type: 'spool.edit', id, ...pickChanged(body, changed) })}
    >
      <SpoolDetails />
      <TextField
        name="priceCents"
        label={t('forms.fields.price')}
        width={3}
        numeric
        placeholder={t('forms.asFilament')}
      />
      <TextField
        name="totalMg"
        label={t('forms.fields.totalMg')}
        width={3}
        numeric
        hint={isFull ? t('forms.spool.stillFull') : undefined}
      />
    </CommandForm>
  );
}
