/** The fields for filament that has no spool on record: its material and its colour. */
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { Feed } from '#shared/contract/run-out.ts';
import type { Printer, Shop } from '#shared/domain/model.ts';
import { recordedSlots } from '#shared/domain/machines/slot-states.ts';
import { currentPrintId } from '#shared/domain/printers/spool-change.ts';
import type { PrintFilament } from '#shared/domain/prints/schema.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { TextField } from '../../components/forms/fields.tsx';
import type { Values } from '../../components/forms/resolver.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { MaterialField } from '../filament/forms/product-fields.tsx';
import { filamentFor, needsDescription } from './spool-change.ts';

export const FILAMENT_FIELDS = { material: z.string(), colour: z.string() };

/** Requires the `FilamentFields` that are shown. */
export function requireFilaments(values: Readonly<Record<string, unknown>>, context: z.RefinementCtx): void {
  for (const [name, value] of Object.entries(values)) {
    const slot = /^(?:material|colour)(\d*)$/.exec(name)?.[1];
    if (slot !== undefined && needsDescription(String(values[`spool${slot}`])) && String(value).trim() === '')
      context.addIssue({ code: 'custom', path: [name], params: { reason: 'empty' } });
  }
}

export const formatFilament = (translator: Translator, { material, colour }: PrintFilament) => ({
  material,
  colour: formatMaterial(translator, { colour }),
});

/**
 * The initial values of `FilamentFields`: the filament that the running print takes from the slot, or else what the
 * slot is known to hold.
 */
export function filamentValues(
  translator: Translator,
  shop: Shop,
  printer: Printer,
  feed: Pick<Feed, 'slot' | 'from'>,
) {
  const printed = filamentFor(shop, printer, feed);
  if (printed) return formatFilament(translator, printed);
  const { content } = recordedSlots(shop, printer).find(({ slot }) => slot === feed.slot) ?? {};
  // A guess could continue a print in the wrong material.
  const usual = currentPrintId(printer) === null ? 'PLA' : '';
  return { material: content?.material ?? usual, colour: content?.colour ?? '' };
}

/** Asks for the material and colour, if the choice has none. */
export function FilamentFields({ slot = '' }: Readonly<{ slot?: number | '' }>) {
  const { t } = useTranslator();
  if (!needsDescription(useWatch<Values>({ name: `spool${slot}` }))) return null;
  return (
    <>
      <MaterialField name={`material${slot}`} label={t('forms.fields.material')} width={3} />
      <TextField name={`colour${slot}`} label={t('forms.fields.colour')} width={3} />
    </>
  );
}
