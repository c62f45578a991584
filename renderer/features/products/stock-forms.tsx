import { useState } from 'react';
import { useFormContext } from 'react-hook-form';
import { z } from 'zod';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { plateName } from '#shared/domain/jobs/files.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { type Part, type Product, StockCount } from '#shared/domain/orders/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { CommandForm } from '../../components/forms/command-form.tsx';
import { SelectField, TextField } from '../../components/forms/fields.tsx';
import { amount, WHOLE } from '../../components/forms/parse-input.ts';
import type { Values } from '../../components/forms/resolver.ts';
import { useSchemas } from '../../components/forms/schemas/use-schemas.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useTable } from '../../store/replica/replica-store.ts';
import { asOneCommand } from '../files/queue-plates.ts';
import { FormUploads } from '../files/uploads/form-uploads.tsx';
import { partList, partValues, platesOf, rowValues } from './part-rows.ts';
import { PlateFields } from './plate-fields.tsx';
import { partsOf } from './selectors.ts';

type ProductProps = Readonly<{ product: Product }>;

/** The product's parts when the form opened, with their current stock. */
function useParts(product: Product) {
  const [opened] = useState(product);
  return partsOf(useTable('parts'), opened);
}

const partLabel = (translator: Translator, { name, material, colour }: Part) =>
  joinFacts(name, formatMaterial(translator, { material: material ?? undefined, colour }));

const stockField = (position: number) => `stock${position}`;

export function CountStock({ product }: ProductProps) {
  const translator = useTranslator();
  const { t } = translator;
  const { decimal } = useSchemas();
  const parts = useParts(product);
  const shape = Object.fromEntries(
    parts.map((_, at) => [stockField(at), amount(StockCount, WHOLE, decimal)]),
  );
  return (
    <CommandForm
      title={t('products.count.title', { name: product.name })}
      description={t('products.count.text')}
      submit={t('products.save')}
      edits
      schema={z.object(shape)}
      defaults={Object.fromEntries(parts.map(({ stock }, at) => [stockField(at), String(stock)]))}
      command={(counts, changed) => {
        // An order may have taken parts since the form opened, so an untouched field gives the current stock.
        const commands = parts.map(({ id, stock }, at) => ({
          type: 'part.count' as const,
          id,
          stock: (changed(stockField(at)) ? counts[stockField(at)] : undefined) ?? stock,
        }));
        const edited = commands.filter((_, at) => changed(stockField(at)));
        return asOneCommand(edited.length > 0 ? edited : commands);
      }}
    >
      {parts.map((part, at) => (
        <TextField
          key={part.id}
          name={stockField(at)}
          label={partLabel(translator, part)}
          hint={part.quantity > 1 ? t('products.count.perProduct', { count: part.quantity }) : undefined}
          numeric
        />
      ))}
    </CommandForm>
  );
}

/** Gives one of the product's parts a file that was sliced again. */
export function ReplaceFile({ product }: ProductProps) {
  const { t } = useTranslator();
  const { decimal } = useSchemas();
  const files = useTable('files');
  const parts = useParts(product);
  return (
    <CommandForm
      title={t('products.replace.title', { name: product.name })}
      description={t('products.replace.text')}
      submit={t('products.replace.submit')}
      schema={z.intersection(z.object({ part: z.string() }), partList(files, decimal))}
      defaults={{ part: parts[0]?.id ?? '', ...partValues([], decimal) }}
      command={({ part: id, parts: [chosen] }) => {
        const { fileId, plateIndex, weightMg, material } = chosen ?? {};
        const part = parts.find((one) => one.id === id);
        const name = renamed(part, files.get(part?.fileId ?? ''), files.get(fileId ?? ''), plateIndex);
        return { type: 'part.edit', id, fileId, plateIndex, weightMg, material: material ?? undefined, name };
      }}
    >
      <ReplacementFields parts={parts} />
    </CommandForm>
  );
}

/** A part that is named after its file takes the new file's name. */
function renamed(part?: Part, old?: LibraryFile, next?: LibraryFile, plateIndex?: number | null) {
  const followsFile = part && (old === undefined || part.name === plateName(old, part.plateIndex));
  return followsFile && next ? plateName(next, plateIndex ?? 1) : undefined;
}

function ReplacementFields({ parts }: Readonly<{ parts: readonly Part[] }>) {
  const translator = useTranslator();
  const { setValue, clearErrors } = useFormContext<Values>();
  const choose = (file: LibraryFile) => {
    for (const [name, value] of Object.entries(rowValues(0, platesOf(file)[0] ?? {}, '.')))
      setValue(name, value, { shouldDirty: true });
    clearErrors();
  };
  return (
    <>
      <SelectField name="part" label={translator.t('products.fields.part')}>
        {parts.map((part) => (
          <option key={part.id} value={part.id}>
            {partLabel(translator, part)}
          </option>
        ))}
      </SelectField>
      <PlateFields row={0} />
      <FormUploads onFile={choose} />
    </>
  );
}

export function CountPart({ id }: Readonly<{ id: string }>) {
  return <p>{id}</p>;
}
