/** Bulk spool dialogs. Each sends a single command for all selected spools. */
import { useState } from 'react';
import { z } from 'zod';
import { Commands } from '#shared/domain/commands.ts';
import type { Spool } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { commonText, batchFor, formatSpoolNames } from '../spool-batch.ts';
import { pickChanged } from '../../../components/forms/pick-changed.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { ConfirmForm } from '../../../components/forms/confirm-form.tsx';
import { CheckboxField, TextField } from '../../../components/forms/fields.tsx';

type BulkProps = Readonly<{ ids: readonly string[] }>;

const spool = Commands['spool.create'].shape;
const moveSchema = z.object({ location: spool.location.unwrap() });
const checkbox = z.string();
const editSchema = z.object({
  note: spool.note.unwrap(),
  lot: spool.lot.unwrap(),
  openedNow: checkbox,
  driedNow: checkbox,
});

/** The value of a field that all the spools shared when the dialog opened. */
function useCommonValue(ids: readonly string[], field: (spool: Spool) => string): string {
  const spools = useTable('spools');
  const [common] = useState(() =>
    commonText(
      ids.flatMap((id) => {
        const record = spools.get(id);
        return record === undefined ? [] : [field(record)];
      }),
    ),
  );
  return common;
}

/** Moves the spools to one shelf location, unloading any that are in printers. */
export function MoveSpools({ ids }: BulkProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const location = useCommonValue(ids, (record) => record.location);
  return (
    <CommandForm
      title={t('filament.bulk.moveTitle', { count: ids.length, spools: number(ids.length) })}
      description={t('filament.bulk.allOrNothing', { which: formatSpoolNames(translator, ids) })}
      submit={t('filament.bulk.moveSubmit')}
      schema={moveSchema}
      defaults={{ location }}
      command={(body) =>
        batchFor(ids, (id) => ({ type: 'spool.move', id, printer: null, slot: null, ...body }))
      }
    >
      <TextField name="location" label={t('filament.bulk.shelf')} hint={t('filament.bulk.shelfHint')} />
    </CommandForm>
  );
}

export function EditSpools({ ids }: BulkProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const note = useCommonValue(ids, (record) => record.note);
  const lot = useCommonValue(ids, (record) => record.lot);
  const hint = t('filament.bulk.unchangedHint');
  return (
    <CommandForm
      title={t('filament.bulk.editTitle', { count: ids.length, spools: number(ids.length) })}
      description={t('filament.bulk.allOrNothing', { which: formatSpoolNames(translator, ids) })}
      submit={t('filament.bulk.save')}
      schema={editSchema}
      defaults={{ note, lot, openedNow: '', driedNow: '' }}
      command={({ openedNow, driedNow, ...texts }, changed) => {
        const now = Date.now();
        const timestamps = {
          ...(openedNow !== '' && { openedAt: now }),
          ...(driedNow !== '' && { driedAt: now }),
        };
        return batchFor(ids, (id) => ({
          type: 'spool.edit',
          id,
          ...pickChanged(texts, changed),
          ...timestamps,
        }));
      }}
    >
      <TextField name="note" label={t('filament.bulk.note')} hint={hint} />
      <TextField name="lot" label={t('filament.bulk.lot')} hint={hint} />
      <CheckboxField name="openedNow" label={t('filament.bulk.opened')} />
      <CheckboxField name="driedNow" label={t('filament.bulk.dried')} />
    </CommandForm>
  );
}

export function RetireSpools({ ids }: BulkProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const countParams = { count: ids.length, spools: number(ids.length) };
  return (
    <ConfirmForm
      title={t('filament.bulk.retireTitle', countParams)}
      description={t('filament.bulk.retireText', { which: formatSpoolNames(translator, ids) })}
      submit={t('filament.bulk.retireSubmit', countParams)}
      command={batchFor(ids, (id) => ({ type: 'spool.retire', id }))}
    />
  );
}
