/** Bulk spool dialogs. Each sends a single command for all selected spools. */
import { useState } from 'react';
import { z } from 'zod';
import { Commands } from '../../shared/domain/commands.ts';
import type { Spool } from '../../shared/domain/model.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { commonText, forEach, whichWords } from '../view/many-spools.ts';
import { changedOnly } from './changed-only.ts';
import { CommandForm } from './command-form.tsx';
import { ConfirmForm } from './confirm-form.tsx';
import { CheckField, TextField } from './fields.tsx';

type ManyProps = Readonly<{ ids: readonly string[] }>;

const spool = Commands['spool.create'].shape;
const shelf = z.object({ location: spool.location.unwrap() });
const ticked = z.string();
const edited = z.object({
  note: spool.note.unwrap(),
  lot: spool.lot.unwrap(),
  openedNow: ticked,
  driedNow: ticked,
});

/** The value of a field that all the spools shared when the dialog opened. */
function useCommon(ids: readonly string[], field: (spool: Spool) => string): string {
  const spools = useReplica(({ tables }) => tables.spools);
  const [common] = useState(() =>
    commonText(
      ids.flatMap((id) => {
        const one = spools.get(id);
        return one === undefined ? [] : [field(one)];
      }),
    ),
  );
  return common;
}

/** Moves the spools to one shelf location, unloading any that are in printers. */
export function MoveSpools({ ids }: ManyProps) {
  const words = useWords();
  const { t, number } = words;
  const location = useCommon(ids, (one) => one.location);
  return (
    <CommandForm
      title={t('filament.many.moveTitle', { count: ids.length, spools: number(ids.length) })}
      description={t('filament.many.together', { which: whichWords(words, ids) })}
      submit={t('filament.many.moveSubmit')}
      schema={shelf}
      defaults={{ location }}
      command={(body) =>
        forEach(ids, (id) => ({ type: 'spool.move', id, printer: null, slot: null, ...body }))
      }
    >
      <TextField name="location" label={t('filament.many.shelf')} hint={t('filament.many.shelfHint')} />
    </CommandForm>
  );
}

export function EditSpools({ ids }: ManyProps) {
  const words = useWords();
  const { t, number } = words;
  const note = useCommon(ids, (one) => one.note);
  const lot = useCommon(ids, (one) => one.lot);
  const hint = t('filament.many.keeps');
  return (
    <CommandForm
      title={t('filament.many.editTitle', { count: ids.length, spools: number(ids.length) })}
      description={t('filament.many.together', { which: whichWords(words, ids) })}
      submit={t('filament.many.save')}
      schema={edited}
      defaults={{ note, lot, openedNow: '', driedNow: '' }}
      command={({ openedNow, driedNow, ...texts }, changed) => {
        const now = Date.now();
        const moments = {
          ...(openedNow !== '' && { openedAt: now }),
          ...(driedNow !== '' && { driedAt: now }),
        };
        return forEach(ids, (id) => ({
          type: 'spool.edit',
          id,
          ...changedOnly(texts, changed),
          ...moments,
        }));
      }}
    >
      <TextField name="note" label={t('filament.many.note')} hint={hint} />
      <TextField name="lot" label={t('filament.many.lot')} hint={hint} />
      <CheckField name="openedNow" label={t('filament.many.opened')} />
      <CheckField name="driedNow" label={t('filament.many.dried')} />
    </CommandForm>
  );
}

export function RetireSpools({ ids }: ManyProps) {
  const words = useWords();
  const { t, number } = words;
  const counted = { count: ids.length, spools: number(ids.length) };
  return (
    <ConfirmForm
      title={t('filament.many.retireTitle', counted)}
      description={t('filament.many.retireText', { which: whichWords(words, ids) })}
      submit={t('filament.many.retireSubmit', counted)}
      command={forEach(ids, (id) => ({ type: 'spool.retire', id }))}
    />
  );
}
