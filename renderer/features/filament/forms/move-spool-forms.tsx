import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import type { Spool } from '#shared/domain/model.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { CommandForm } from '../../../components/forms/command-form.tsx';
import { useTable } from '../../../store/replica/replica-store.ts';
import { SelectField, TextField } from '../../../components/forms/fields.tsx';
import { SlotOptions } from '../../jobs/forms/record-options.tsx';
import { spoolMove } from '../../../components/forms/schemas/entity-schemas.ts';

/** Moves a spool to a shelf or a printer slot, unloading the spool that is there. */
export function MoveSpool({ spool }: Readonly<{ spool: Spool }>) {
  const { t } = useTranslator();
  const { id, printer, slot, location } = spool;
  const printers = useTable('printers');
  const [printersAtOpen] = useState(printers);
  return (
    <CommandForm
      title={t('forms.spool.move', { spool: id })}
      submit={t('forms.spool.moveSubmit')}
      schema={spoolMove}
      defaults={{ to: printer === null ? '' : `${printer}/${slot ?? 1}`, location }}
      command={(body) => {
        const move = { type: 'spool.move', id, ...body } as const;
        const [seen, loaded] = [printersAtOpen, printers].map(
          (table) => table.get(body.printer)?.loaded[(body.slot ?? 1) - 1],
        );
        // If someone has loaded the slot in the meantime, the move is refused.
        if (!loaded || loaded === id || loaded !== seen) return move;
        return { type: 'batch', commands: [{ type: 'spool.move', id: loaded }, move] };
      }}
    >
      <SelectField name="to" label={t('forms.fields.whereTo')}>
        <SlotOptions spool={id} />
      </SelectField>
      <ShelfField />
    </CommandForm>
  );
}

function ShelfField() {
  const { t } = useTranslator();
  const to = useWatch<Record<string, string>>({ name: 'to' });
  if (to !== '') return null;
  return (
    <TextField
      name="location"
      label={t('forms.fields.shelf')}
      placeholder={t('forms.spool.shelfExample')}
      hint={t('forms.mayBeEmpty')}
    />
  );
}
