/** The dialog that loads several slots for a printer's next job. */
import { z } from 'zod';
import type { SingleInput } from '#shared/domain/commands.ts';
import type { Printer } from '#shared/domain/model.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import { Id } from '#shared/domain/text.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { SpoolPicker } from './spool-picker.tsx';
import { rankedIds } from './spool-ranking.ts';
import { useWaitsForSpool } from './spool-start.ts';

export const Load = z.object({ spool: z.string(), slot: z.int(), replaces: z.string().nullable() });
type LoadProps = Readonly<{ printer: Printer; loads: readonly z.output<typeof Load>[] }>;

/** `loads` is fixed when the dialog opens, so the suggestion does not change while a person fetches the spools. */
export function LoadSpools({ printer, loads }: LoadProps) {
  const { t } = useTranslator();
  const { id } = printer;
  const tables = useReplica((replica) => replica.tables);
  const field = (slot: number) => `slot${slot}`;
  const choicesFor = (spool: string) =>
    rankedIds(
      tables,
      { first: [spool], like: tables.filaments.get(tables.spools.get(spool)?.filament) },
      ({ spool: { retired, printingMg } }) => !retired && printingMg === 0,
    );
  return (
    <CommandForm
      title={t('tasks.spool.titleSeveral', { printer: id })}
      description={useWaitsForSpool(id) ? t('tasks.spool.mayStart') : undefined}
      submit={t('tasks.spool.loaded', { count: loads.length })}
      schema={z.object(Object.fromEntries(loads.map(({ slot }) => [field(slot), Id])))}
      defaults={Object.fromEntries(loads.map(({ slot, spool }) => [field(slot), spool]))}
      command={(values) => {
        const spools = loads.map(({ slot }) => values[field(slot)] ?? '');
        const commands = loads.map(({ slot, replaces }, position): SingleInput => {
          const hasMoved = replaces !== null && spools.slice(0, position).includes(replaces);
          const from = hasMoved ? null : replaces;
          return { type: 'printer.changeSpool', id, slot, from, spool: spools[position] ?? '' };
        });
        return { type: 'batch', commands };
      }}
    >
      {loads.map(({ slot, spool }) => (
        <SpoolPicker
          key={slot}
          name={field(slot)}
          label={t('materials.slot', { slot: slotLabel(printer, slot) })}
          hint={tables.spools.get(spool)?.location}
          values={() => choicesFor(spool)}
        />
      ))}
    </CommandForm>
  );
}
