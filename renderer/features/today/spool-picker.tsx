/** Picks a spool, which may be one that is not on record yet. */
import { Plus } from 'lucide-react';
import { useCallback } from 'react';
import { useFormContext } from 'react-hook-form';
import { productName } from '#shared/contract/refusal-messages.ts';
import type { Filament } from '#shared/domain/model.ts';
import { freeOn } from '#shared/domain/spools/schema.ts';
import { isolateRtl, joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { PickerField, PickerList, type PickerProps } from '../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../components/forms/picker-rows.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { Swatch } from '../../components/swatch.tsx';
import { useClients } from '../../store/clients.ts';
import { useAllows } from '../../store/access/auth-store.ts';
import { newKey } from '../../store/commands/command-client.ts';
import { formatOutcome } from '../../store/commands/format-outcome.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { addFullSpool, filamentToAdd, NEW_FILAMENT, newSpoolOf, usualSpool } from '../filament/new-spool.ts';
import { filamentsInOrder } from '../filament/selectors.ts';
import { formatWeightLeft } from '../filament/spool-weight.ts';

type SpoolPickerProps = Omit<PickerProps, 'describe' | 'onPick'> &
  Readonly<{
    /**
     * Shows the list in the dialog rather than behind a field. The highlighted row is then the choice, so a new spool is
     * left for the dialog to add, with `resolveSpool`. Behind a field, it is added when it is picked.
     */
    inline?: boolean;
    /** Describes the values that are not spools, such as the empty one. */
    others?: (value: string) => PickerOption;
    /** The filaments of which a new spool is offered, after `values`. By default, all. */
    suits?: (filament: Filament) => boolean;
    /** The spool that is being replaced. A new spool of the same filament gets its size and price. */
    replaces?: string | null;
  }>;

export function SpoolPicker({ inline = false, others, suits, replaces, ...field }: SpoolPickerProps) {
  const translator = useTranslator();
  const { commandClient } = useClients();
  const { setValue, setError, getValues } = useFormContext<Values>();
  const spools = useTable('spools');
  const filaments = useTable('filaments');
  const mayAdd = useAllows()('spool.create');
  const describe = useCallback(
    (value: string): PickerOption => {
      const { t, roundedWeight, printerName, slotName } = translator;
      const added = filamentToAdd({ spools, filaments }, value);
      const icon = <Plus size={16} />;
      if (value === NEW_FILAMENT) return { value, icon, title: t('tasks.picker.newSpoolOther') };
      if (added) {
        const { totalMg } = usualSpool({ spools, filaments }, added.id, spools.get(replaces));
        const title = t('tasks.picker.newSpool', { product: productName(added) });
        return { value, icon, title, amount: roundedWeight(totalMg) };
      }
      const spool = spools.get(value);
      const filament = filaments.get(spool?.filament);
      if (!spool || !filament) return others?.(value) ?? { value, title: value };
      const { printer, slot } = spool;
      const place =
        printer === null
          ? spool.location
          : [isolateRtl(printerName(printer)), slotName(printer, slot ?? 1)].filter(Boolean).join(' ');
      const reserved =
        spool.reservedMg > 0 && t('tasks.picker.free', { weight: roundedWeight(Math.max(0, freeOn(spool))) });
      return {
        value,
        title: productName(filament),
        detail: joinFacts(value, spool.retired ? t('tasks.picker.retired') : place, reserved),
        amount: spool.spoolman.weightUnknown ? '?' : formatWeightLeft(translator, spool),
        icon: <Swatch hex={filament.hex} colour={filament.colour} more={filament.moreHexes} />,
        terms: `${spool.lot} ${spool.note}`,
      };
    },
    [spools, filaments, others, replaces, translator],
  );
  const values = () => {
    const addable = filamentsInOrder(filaments).filter(
      (filament) => mayAdd && !filament.retired && (suits?.(filament) ?? true),
    );
    return distinct([
      ...field.values(),
      ...addable.map(({ id }) => newSpoolOf(id)),
      ...(mayAdd && inline ? [NEW_FILAMENT] : []),
    ]);
  };
  const addIfNew = async (value: string) => {
    const { tables } = useReplica.getState();
    const filament = filamentToAdd(tables, value);
    if (!filament) return;
    const command = addFullSpool(tables, { id: filament.id }, spools.get(replaces));
    const outcome = await commandClient.send(command, newKey());
    if (getValues(field.name) !== value) return;
    setValue(field.name, outcome.kind === 'accepted' ? outcome.id : '', { shouldDirty: true });
    if (outcome.kind !== 'accepted') setError(field.name, { message: formatOutcome(translator, outcome) });
  };
  return inline ? (
    <PickerList {...field} values={values} describe={describe} />
  ) : (
    <PickerField {...field} values={values} describe={describe} onPick={(value) => void addIfNew(value)} />
  );
}
