/** Counts the stock of a product's parts, or of one part, by colour. */
import { useState } from 'react';
import { z } from 'zod';
import { formatMadeOf } from '#shared/contract/blocker-messages.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import { inEachColour } from '#shared/domain/catalogue/colours.ts';
import { Colour, type Product } from '#shared/domain/catalogue/schema.ts';
import { defaultPlate, findPart, mainMaterial, platesOf } from '#shared/domain/parts/plates.ts';
import type { Part, PartChoice } from '#shared/domain/parts/schema.ts';
import { StockCount } from '#shared/domain/quantities.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { TextField } from '../../components/forms/fields.tsx';
import { amount, blankAsNull, type Reason, WHOLE } from '../../components/forms/parse-input.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { ColourField } from '../orders/form/choice-fields.tsx';
import { useCatalogue } from '../orders/line-name.tsx';
import { countsFor } from './selectors.ts';

export function CountProduct({ product }: Readonly<{ product: Product }>) {
  return <CountForm name={product.name} choices={inEachColour(useCatalogue(), product).flat()} />;
}

/** Lists the colours that the part is sold or stocked in, and takes one more. */
export function CountPart({ part }: Readonly<{ part: Part }>) {
  const shop = useCatalogue();
  const sold = [...useTable('products').values()]
    .flatMap((product) => (product.retired ? [] : inEachColour(shop, product).flat()))
    .filter((choice) => choice.part === part.id);
  const plain = { part: part.id, fileId: null, plateIndex: null, material: null, colour: null };
  const sliced = platesOf(shop, part).map(({ filaments }) => ({
    ...plain,
    material: mainMaterial(filaments),
  }));
  return <CountForm name={part.name} choices={[...sold, plain, ...sliced]} other={plain} />;
}

type CountFormProps = Readonly<{
  name: string;
  choices: readonly PartChoice[];
  /** The part that can be counted in a further colour. */
  other?: PartChoice;
}>;

function CountForm({ name, choices, other }: CountFormProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const shop = useCatalogue();
  const current = countsFor(shop, choices);
  const [rows] = useState(current);
  // An order may have taken parts since the form opened.
  const stockOf = (field: string) => current.find((row) => row.field === field)?.quantity ?? 0;
  const count = amount(StockCount, WHOLE, decimal);
  const params: Reason = { reason: 'empty' };
  const further = z
    .object({ colour: blankAsNull(Colour), stock: blankAsNull(count) })
    .refine(({ colour, stock }) => colour !== null || stock === null, { path: ['colour'], params })
    .refine(({ colour, stock }) => colour === null || stock !== null, { path: ['stock'], params });
  const listed = z.object(Object.fromEntries(rows.map(({ field }) => [field, count])));
  return (
    <CommandForm
      title={t('products.count.title', { name })}
      description={t('products.count.text')}
      submit={t('products.save')}
      edits
      schema={z.intersection(
        listed.transform((counts) => ({ counts })),
        further,
      )}
      defaults={{
        ...Object.fromEntries(rows.map(({ field }) => [field, String(stockOf(field))])),
        colour: '',
        stock: '',
      }}
      command={({ counts, colour, stock }, changed) => {
        const commands = rows.map(({ field, part, material, colours }) => ({
          type: 'part.count' as const,
          id: part,
          madeOf: { material, colours: [...colours] },
          stock: (changed(field) ? counts[field] : undefined) ?? stockOf(field),
        }));
        const edited: SingleInput[] = commands.filter((_, position) => changed(rows[position]?.field ?? ''));
        if (other && stock !== null) edited.push({ type: 'part.count', id: other.part, colour, stock });
        return asOneCommand(edited.length > 0 ? edited : commands);
      }}
    >
      {rows.map((row) => (
        <TextField
          key={row.field}
          name={row.field}
          label={
            joinFacts(other === undefined && findPart(shop, row.part)?.name, formatMadeOf(translator, row)) ||
            name
          }
          width={3}
          numeric
        />
      ))}
      {other && (defaultPlate(shop, other)?.filaments.length ?? 1) === 1 && (
        <div role="group" className="fields count-other" aria-label={t('products.count.other')}>
          <ColourField name="colour" parts={[other]} placeholder={t('products.count.other')} />
          <TextField name="stock" label={t('products.columns.stock')} numeric />
        </div>
      )}
    </CommandForm>
  );
}
