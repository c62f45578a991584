/** The fields for a part's colour and material, and for what its plates do not state. */
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import { formatPlateRef } from '#shared/domain/jobs/files.ts';
import { inColours } from '#shared/domain/catalogue/colours.ts';
import {
  canBeSameMaterial,
  defaultPlate,
  findPart,
  mainMaterial,
  platesFor,
  platesOf,
} from '#shared/domain/parts/plates.ts';
import type { PartChoice } from '#shared/domain/parts/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { SelectField, SuggestField, TextField } from '../../../components/forms/fields.tsx';
import type { Values } from '../../../components/forms/resolver.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { useTable } from '../../../store/replica/replica-store.ts';
import { MaterialField } from '../../filament/forms/product-fields.tsx';
import { coloursOf } from '../../filament/selectors.ts';
import { useLibrary } from '../../files/parts.ts';
import { PlateQuantity } from '../../files/plate-quantity.tsx';
import { requiredBy } from '../colours.ts';
import { NamedSwatch, useCatalogue } from '../line-name.tsx';
import { lineField, missingFor } from './lines.ts';

type PartsProps = Readonly<{ parts: readonly PartChoice[] }>;

/** The colours of the shop's filaments in these parts' materials. */
export function useShopColours(parts: readonly PartChoice[]): string[] {
  const shop = useCatalogue();
  const filaments = useTable('filaments');
  return distinct(parts.flatMap((part) => coloursOf(filaments, requiredBy(shop, part).material ?? '')));
}

type ColourFieldProps = PartsProps &
  Readonly<{
    name: string;
    /** A product's colours. If there are any, they are the only ones. */
    offered?: readonly string[] | undefined;
    /** What a blank field means, if not the colours of `parts`. */
    placeholder?: string | undefined;
  }>;

/** Renders nothing if none of the parts can take a colour. */
export function ColourField({ name, parts, offered = [], placeholder }: ColourFieldProps) {
  const translator = useTranslator();
  const { t } = translator;
  const shop = useCatalogue();
  const value = useWatch<Partial<Values>>({ name }) ?? '';
  const [initial] = useState(value);
  const recoloured = inColours(shop, parts, [value]);
  const open = parts.filter((part, position) => part !== recoloured[position]);
  const suggestions = useShopColours(open);
  if (open.length === 0) return null;
  const describe = (colour: string) => formatMaterial(translator, { colour });
  const sliced = placeholder ? [] : open.flatMap((part) => requiredBy(shop, part).colours);
  const names = distinct(sliced.map(({ colour }) => describe(colour)));
  const blank = placeholder ?? (names.join('/') || t('forms.choose.anyColour'));
  const shown = value.trim() || (names.length === 1 && sliced[0]?.colour);
  const field = { name, label: t('forms.fields.colour'), icon: shown && <NamedSwatch colour={shown} /> };
  if (offered.length === 0)
    return <SuggestField {...field} placeholder={blank} suggestions={suggestions} describe={describe} />;
  return (
    <SelectField {...field}>
      {distinct([...offered, initial, value]).map((colour) => (
        <option key={colour} value={colour}>
          {describe(colour) || blank}
        </option>
      ))}
    </SelectField>
  );
}

/** Offers the materials of a part that has plates in several, and asks for what its file does not state. */
export function PartDetails({ line, choice }: Readonly<{ line: string; choice: PartChoice }>) {
  const { t } = useTranslator();
  const library = useLibrary();
  const missing = missingFor(library, choice);
  const [initial] = useState(choice.material);
  const own = mainMaterial(defaultPlate(library, { ...choice, material: null })?.filaments ?? []);
  const first = initial ?? own;
  const materials = [
    first,
    ...platesOf(library, findPart(library, choice.part)).map(({ filaments }) => mainMaterial(filaments)),
  ]
    .filter((material) => material !== null)
    .filter(
      (material, position, all) => all.findIndex((other) => canBeSameMaterial(material, other)) === position,
    );
  const field = { name: lineField(line, 'material'), label: t('files.missing.material') };
  const canChoose = materials.length > 1 && !missing.includes('material');
  if (missing.length === 0 && !canChoose) return null;
  return (
    <div className="order-line-details">
      <p className="hint">{missing.length > 0 && t('orderScreens.form.notStated')}</p>
      {missing.includes('material') && <MaterialField {...field} />}
      {canChoose && (
        <SelectField {...field}>
          {materials.map((material) => (
            <option key={material} value={material === first ? (initial ?? '') : material}>
              {material}
            </option>
          ))}
        </SelectField>
      )}
      {missing.includes('weightMg') && (
        <TextField name={lineField(line, 'weightMg')} label={t('orderScreens.form.weight')} numeric />
      )}
    </div>
  );
}

/** Asks how many a plate makes where that is a guess. An answered question stays, so that it can be corrected. */
export function GuessedQuantities({ parts }: PartsProps) {
  const { t, modelName } = useTranslator();
  const library = useLibrary();
  const [asked, setAsked] = useState<readonly string[]>([]);
  const plates = new Map(
    parts.flatMap((choice) =>
      platesFor(library, choice).map((plate) => [formatPlateRef(plate), { plate, choice }] as const),
    ),
  );
  const shown = [...plates].filter(
    ([key, { plate }]) => plate.quantityFrom === 'guess' || asked.includes(key),
  );
  const keys = shown.map(([key]) => key);
  if (keys.some((key) => !asked.includes(key))) setAsked(keys);
  return shown.map(([key, { plate, choice }]) => (
    <div key={key} className="order-line-details">
      <p className="hint">
        {joinFacts(
          parts.length > 1 && findPart(library, choice.part)?.name,
          plates.size > 1 && plate.file.printerModel && modelName(plate.file.printerModel),
          t('orderScreens.form.howMany'),
        )}
      </p>
      <PlateQuantity plate={plate} of={choice.part} />
    </div>
  ));
}
