import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Spool } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../../store/replica/replica-store.ts';
import { filamentsInOrder } from '../selectors.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { spoolDefaults } from '../../../components/forms/schemas/defaults.ts';
import { CheckboxField, DateTimeField, SelectField, TextField } from '../../../components/forms/fields.tsx';
import { MoreFields } from '../../../components/forms/more-fields.tsx';
import { emptyProduct, ProductFields } from './product-fields.tsx';
import { formatNumberInput } from '../../../components/forms/format-input.ts';
import { useSchemas } from '../../../components/forms/schemas/use-schemas.ts';
import { buildWeighCommand } from './weigh-command.ts';

/** Preselects `filament` if given. */
export function AddSpool({ filament }: Readonly<{ filament?: string | undefined }>) {
  const { t } = useTranslator();
  const { spoolCreate, decimal } = useSchemas();
  const hasFilaments = useReplica(({ tables }) => tables.filaments.size > 0);
  const defaults = {
    of: hasFilaments ? 'listed' : 'new',
    filament: filament ?? '',
    ...emptyProduct,
    ...spoolDefaults(decimal, null),
    totalMg: '1000',
    remainingMg: '',
    id: '',
    location: '',
    count: '1',
  };
  return (
    <CommandForm
      title={t('forms.spool.add')}
      submit={t('forms.spool.add')}
      schema={spoolCreate}
      defaults={defaults}
      command={(body) => ({ type: 'spool.create', ...body })}
    >
      <FilamentFields />
      <TextField name="totalMg" label={t('forms.fields.totalMg')} width={3} numeric />
      <TextField
        name="remainingMg"
        label={t('forms.fields.remainingMg')}
        width={3}
        numeric
        placeholder={t('forms.full')}
      />
      <TextField name="id" label={t('forms.fields.id')} width={3} hint={t('forms.emptyNumbered')} />
      <TextField name="note" label={t('forms.fields.note')} width={3} />
      <MoreFields names={['count', 'location', 'lot', 'emptyReelMg', 'openedAt', 'driedAt']}>
        <TextField name="count" label={t('forms.fields.count')} width={3} numeric />
        <TextField
          name="location"
          label={t('forms.fields.location')}
          width={3}
          placeholder={t('forms.spool.shelfExample')}
        />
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
      </MoreFields>
    </CommandForm>
  );
}

function FilamentFields() {
  const { t } = useTranslator();
  const filaments = useTable('filaments');
  const of = useWatch<Record<string, string>>({ name: 'of' });
  const chosen = useWatch<Record<string, string>>({ name: 'filament' });
  return (
    <>
      <SelectField name="of" label={t('forms.fields.filamentIs')} width={6}>
        <option value="listed">{t('forms.spool.listed')}</option>
        <option value="new">{t('forms.spool.new')}</option>
      </SelectField>
      {of === 'new' ? (
        <ProductFields />
      ) : (
        <SelectField name="filament" label={t('forms.fields.filament')}>
          <option value="">{t('forms.choose.filament')}</option>
          {filamentsInOrder(filaments)
            .filter((option) => !option.retired || option.id === chosen)
            .map((option) => (
              <option key={option.id} value={option.id}>
                {productName(option)} ({option.id})
              </option>
            ))}
        </SelectField>
      )}
    </>
  );
}

/**
 * A gross weight needs the empty reel weight. If neither the spool nor its filament has one, the form asks
 * for it and saves it.
 */
export function WeighSpool({ spool }: Readonly<{ spool: Spool }>) {
  const { t, grams } = useTranslator();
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
      title={t('forms.spool.weigh.title', { id })}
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
  const { t } = useTranslator();
  const { spoolEdit, decimal } = useSchemas();
  return (
    <CommandForm
      title={t('forms.spool.edit', { id: spool.id })}
      submit={t('forms.save')}
      edits
      schema={spoolEdit}
      defaults={spoolDefaults(decimal, spool)}
      command={(body, changed) => ({ type: 'spool.edit', id: spool.id, ...pickChanged(body, changed) })}
    >
      <TextField name="note" label={t('forms.fields.note')} />
      <TextField name="lot" label={t('forms.fields.lot')} width={3} />
      <TextField
        name="emptyReelMg"
        label={t('forms.fields.emptyReelMg')}
        width={3}
        numeric
        placeholder={t('forms.asFilament')}
      />
      <DateTimeField
        name="openedAt"
        label={t('forms.fields.opened')}
        width={3}
        hint={t('forms.spool.openedHint')}
      />
      <DateTimeField
        name="driedAt"
        label={t('forms.fields.dried')}
        width={3}
        hint={t('forms.spool.driedHint')}
      />
    </CommandForm>
  );
}
