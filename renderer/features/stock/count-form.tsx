/** Counts a part by colour. A person counts the shelf, so the figures include what is set aside for orders. */
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import { Colour } from '#shared/domain/catalogue/schema.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { defaultPlate } from '#shared/domain/parts/plates.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { StockCount } from '#shared/domain/quantities.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, blankAsNull, type Reason, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { ColourField } from '../orders/form/choice-fields.tsx';
import { useCatalogue } from '../orders/line-name.tsx';
import { useLevels } from './levels.ts';
import { countsFor } from './selectors.ts';

/** Lists the colours that the part is sold or stocked in, and takes one more. */
export function CountPart({ part }: Readonly<{ part: Part }>) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const shop = useCatalogue();
  const { id, name, bought } = part;
  const current = countsFor(shop, part, useLevels(part));
  const [rows] = useState(current);
  // Parts may have been shipped or cleared from a plate since the form opened.
  const levelOf = (field: string) => current.find((row) => row.field === field);
  const onHandOf = (field: string) => levelOf(field)?.onHand ?? 0;
  const count = amount(StockCount, WHOLE, decimal);
  const params: Reason = { reason: 'empty' };
  const further = z
    .object({ colour: blankAsNull(Colour), stock: blankAsNull(count) })
    .refine(({ colour, stock }) => colour !== null || stock === null, { path: ['colour'], params })
    .refine(({ colour, stock }) => colour === null || stock !== null, { path: ['stock'], params });
  const listed = z.object(Object.fromEntries(rows.map(({ field }) => [field, count])));
  const plain = { part: id, fileId: null, plateIndex: null, material: null, colour: null };
  const counted = { type: 'part.count', id, includesAllocated: true } as const;
  return (
    <CommandForm
      title={t('stock.count.title', { name })}
      description={t('stock.count.text')}
      submit={t('products.save')}
      edits
      schema={z.intersection(
        listed.transform((counts) => ({ counts })),
        further,
      )}
      defaults={{
        ...Object.fromEntries(rows.map(({ field }) => [field, String(onHandOf(field))])),
        colour: '',
        stock: '',
      }}
      command={({ counts, colour, stock }, changed) => {
        const commands = rows.map(({ field, material, colours }) => ({
          ...counted,
          madeOf: { material, colours: [...colours] },
          stock: (changed(field) ? counts[field] : undefined) ?? onHandOf(field),
        }));
        const edited: SingleInput[] = commands.filter((_, position) => changed(rows[position]?.field ?? ''));
        if (stock !== null) edited.push({ ...counted, colour, stock });
        return asOneCommand(edited.length > 0 ? edited : commands);
      }}
    >
      {rows.map((row) => (
        <CountField
          key={row.field}
          name={row.field}
          label={formatMadeOf(translator, row) || t('stock.columns.onHand')}
          allocated={levelOf(row.field)?.allocated ?? 0}
          isPrinted={bought === null}
        />
      ))}
      {bought === null && (defaultPlate(shop, plain)?.filaments.length ?? 1) === 1 && (
        <div role="group" className="fields count-other" aria-label={t('stock.count.other')}>
          <ColourField name="colour" parts={[plain]} placeholder={t('stock.count.other')} />
          <TextField name="stock" label={t('stock.columns.onHand')} numeric />
        </div>
      )}
    </CommandForm>
  );
}

type CountFieldProps = Readonly<{ name: string; label: string; allocated: number; isPrinted: boolean }>;

/** Says what a count below the parts that are set aside would do, before it is saved. */
function CountField({ name, label, allocated, isPrinted }: CountFieldProps) {
  const { t, number } = useTranslator();
  const typed = (useWatch<Partial<Values>>({ name }) ?? '').trim();
  const lost = isPrinted && /^\d+$/.test(typed) ? allocated - Number(typed) : 0;
  const hint =
    lost > 0
      ? t('stock.count.tooFew', { number: number(lost) })
      : t('stock.count.allocated', { number: number(allocated) });
  return <TextField name={name} label={label} hint={allocated > 0 ? hint : undefined} width={3} numeric />;
}
