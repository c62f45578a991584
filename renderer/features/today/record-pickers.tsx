/** The pickers for spools, products and parts. */
import { useCallback } from 'react';
import { productName } from '#shared/contract/refusal-messages.ts';
import { findPart, type Library, platesOf } from '#shared/domain/parts/plates.ts';
import type { Product, Shop } from '#shared/domain/model.ts';
import { slotLabel } from '#shared/domain/machines/slot-states.ts';
import { freeOn } from '#shared/domain/spools/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { isolateRtl, joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { PickerField, PickerList, type PickerProps } from '../../components/forms/picker-field.tsx';
import type { PickerOption } from '../../components/forms/picker-rows.ts';
import { Swatch } from '../../components/swatch.tsx';
import { byName } from '../../lib/collections.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica, useTable } from '../../store/replica/replica-store.ts';
import { PartThumbnail } from '../files/thumbnail.tsx';
import { rowOf } from '../files/selectors.ts';

type SpoolPickerProps = Omit<PickerProps, 'describe'> &
  Readonly<{
    /** Shows the list in the dialog rather than behind a field. */
    inline?: boolean;
    /** Describes the values that are not spools, such as the empty one. */
    others?: (value: string) => PickerOption;
  }>;

export function SpoolPicker({ inline = false, others, ...field }: SpoolPickerProps) {
  const { t, roundedWeight, printerName } = useTranslator();
  const spools = useTable('spools');
  const filaments = useTable('filaments');
  const describe = useCallback(
    (value: string): PickerOption => {
      const spool = spools.get(value);
      const filament = filaments.get(spool?.filament);
      if (!spool || !filament) return others?.(value) ?? { value, title: value };
      const printer = useReplica.getState().tables.printers.get(spool.printer);
      const slot = printer && printer.slots > 1 && slotLabel(printer, spool.slot ?? 1);
      const place = printer
        ? [isolateRtl(printerName(printer.id)), slot].filter(Boolean).join(' ')
        : spool.location;
      const reserved =
        spool.reservedMg > 0 && t('tasks.picker.free', { weight: roundedWeight(Math.max(0, freeOn(spool))) });
      return {
        value,
        title: productName(filament),
        detail: joinFacts(spool.retired ? t('tasks.picker.retired') : place, reserved),
        amount: spool.spoolman.weightUnknown ? '?' : roundedWeight(spool.remainingMg),
        icon: <Swatch hex={filament.hex} colour={filament.colour} more={filament.moreHexes} />,
        terms: `${value} ${spool.lot} ${spool.note}`,
        group: JSON.stringify([filament.id, spool.remainingMg, spool.reservedMg, place, spool.retired]),
      };
    },
    [spools, filaments, others, t, roundedWeight, printerName],
  );
  const Picker = inline ? PickerList : PickerField;
  return <Picker {...field} describe={describe} />;
}

/** The ids of the products that are not retired, by name. */
export const productsOnSale = (products: Shop['products']): string[] =>
  [...products.values()]
    .filter(({ retired }) => !retired)
    .sort(byName)
    .map(({ id }) => id);

export const productOption = ({ id, name, sku, aliases, colours, parts }: Product): PickerOption => ({
  value: id,
  title: name,
  detail: joinFacts(sku, colours.join(', ')),
  icon: <PartThumbnail part={parts[0]?.part} />,
  terms: aliases.join(' '),
});

/** The ids of the parts that have a plate to print or a model, the newest first. */
export const printableParts = (shop: Pick<Shop, 'parts' | 'files'>): string[] =>
  [...shop.parts.values()]
    .filter((part) => part.model !== null || platesOf(shop, part).length > 0)
    .sort((a, b) => b.createdAt - a.createdAt)
    .map(({ id }) => id);

/** A part's picture, name and printer models. A search also finds it by its files' names and tags. */
export function partOption({ t, modelName }: Translator, library: Library, id: string): PickerOption {
  const part = findPart(library, id);
  const files = platesOf(library, part).map(({ file }) => file);
  return {
    value: id,
    title: part?.name ?? t('jobFiles.deleted'),
    detail: joinFacts(
      files.length === 0 && part?.model && t('slicing.notSliced'),
      ...distinct(files.map(({ printerModel }) => printerModel && modelName(printerModel))),
    ),
    icon: <PartThumbnail part={id} />,
    terms: (part ? rowOf(library, part).files : []).flatMap(({ name, tags }) => [name, ...tags]).join(' '),
  };
}
