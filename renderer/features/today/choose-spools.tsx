/** The dialog that asks which spools a printer holds already. */
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import type { Printer } from '#shared/domain/model.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { formatReported } from '../printers/slot-selectors.ts';
import { SpoolPicker } from './spool-picker.tsx';
import { allOf } from './direct-start.ts';
import { ADD, answerCommand, NO_RECORD, type SlotChoice, slotChoices, UNLOAD } from './slot-choices.ts';
import { AlreadyDone } from './already-done.tsx';
import { resolveSpool } from '../filament/new-spool.ts';
import { useWaitsForSpool } from './spool-start.ts';
import { FilamentFields, filamentValues, requireFilaments } from './filament-fields.tsx';

/** Asks what the slots hold, where neither the printer's report nor the records settle that. */
export function ChooseSpools({ printer, slot }: Readonly<{ printer: Printer; slot?: number | undefined }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { id } = printer;
  // The command uses the slots as they were when the dialog opened, so it is refused if someone else has acted since.
  const [rows] = useState(() => slotChoices(useReplica.getState().tables, printer, slot));
  const tables = useReplica((replica) => replica.tables);
  const answers = (values: Partial<Values>) =>
    rows.flatMap((row) => {
      const [spool = '', material = '', colour = ''] = ['spool', 'material', 'colour'].map(
        (name) => values[`${name}${row.slot}`],
      );
      return spool === '' ? [] : { ...row, spool, material, colour };
    });
  return (
    <CommandForm
      title={t('tasks.choose.title', { printer: id, count: rows.length })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={t('forms.save')}
      schema={z.record(z.string(), z.string()).superRefine(requireFilaments)}
      defaults={Object.fromEntries(
        rows.flatMap(({ slot, from, preselected }) =>
          Object.entries({
            spool: preselected,
            ...filamentValues(translator, tables, printer, { slot, from }),
          }).map(([name, value]) => [`${name}${slot}`, value]),
        ),
      )}
      isBlocked={(values) => answers(values).length === 0}
      command={(values) =>
        allOf(
          ...answers(values).flatMap((answer) => {
            const { material, colour } = answer;
            const { spool, add } = resolveSpool(tables, answer.spool, answer.from, { material, colour });
            return [add, answerCommand(id, { ...answer, spool })];
          }),
        )
      }
    >
      <AlreadyDone when={rows.every(({ slot, from }) => (printer.loaded[slot - 1] ?? null) !== from)} />
      {rows.map((row) => (
        <SlotField key={row.slot} row={row} isOnly={rows.length === 1} />
      ))}
    </CommandForm>
  );
}

function SlotField({ row, isOnly }: Readonly<{ row: SlotChoice; isOnly: boolean }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { slot, label, tray, offered } = row;
  const name = `spool${slot}`;
  const taken = Object.entries(useWatch<Values>()).flatMap(([other, value]) =>
    other !== name && other.startsWith('spool') && !OTHER_CHOICES.has(value ?? '') ? value : [],
  );
  const reported = tray?.loaded === false ? t('materials.emptySlot') : formatReported(translator, tray);
  return (
    <>
      <SpoolPicker
        inline={isOnly}
        replaces={row.from}
        name={name}
        label={t('printers.slots.about', { slot: label, text: reported })}
        others={(value) => ({
          value,
          title: t(OTHER_CHOICES.get(value) ?? 'tasks.choose.later'),
          icon: value === ADD && <Swatch hex={tray?.colourHex} />,
        })}
        values={() => [...offered.filter((value) => !taken.includes(value)), ...(isOnly ? [] : [''])]}
      />
      <FilamentFields slot={slot} />
    </>
  );
}

const OTHER_CHOICES = new Map<string, 'printers.slots.add' | 'tasks.choose.empty' | 'tasks.spool.noRecord'>([
  [ADD, 'printers.slots.add'],
  [UNLOAD, 'tasks.choose.empty'],
  [NO_RECORD, 'tasks.spool.noRecord'],
]);
