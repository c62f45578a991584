/** The part, material and colour that a line or a product asks for. */
import { z } from 'zod';
import { isSameValue } from '../canonical.ts';
import { MaterialName } from '../filaments/schema.ts';
import { edit } from '../handler.ts';
import { resolveFiles } from '../jobs/files.ts';
import { resolveMaterials } from '../jobs/materials.ts';
import { isComplete, materialsOf } from '../jobs/variants.ts';
import { defaultPlate, getPart, type Library, libraryOf, lookUpPart, partOf } from '../parts/plates.ts';
import type { PartChoice } from '../parts/schema.ts';
import { inMainMaterial, type Wanted } from '../parts/stock.ts';
import { PlateIndex } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { Colour, type OrderLine, type Product } from './schema.ts';

export const ChoiceInput = z.object({
  part: Id.nullish(),
  fileId: Id.nullish().meta({ description: "Instead of `part`: a library file, meaning its plate's part." }),
  plateIndex: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
  material: MaterialName.nullish().meta({ description: "By default, the plate's." }),
  colour: Colour.nullish().meta({ description: "A name or #rrggbb. By default, the plate's." }),
});

/** The fields of `job.create` that print a choice. */
export function jobInputsOf(draft: Draft, choice: PartChoice) {
  const { part, material, colour } = choice;
  const { fileId = null, plateIndex = null, filaments = [] } = defaultPlate(libraryOf(draft), choice) ?? {};
  const inputs = { part, fileId, plateIndex, material };
  const stated = materialsOf(filaments, draft.settings).filter(isComplete);
  const [own, ...others] = inMainMaterial(stated);
  if (colour === null || stated.length < 2 || others.length > 0) return { ...inputs, colour };
  // The supports keep their colour.
  return {
    ...inputs,
    materials: stated.map((one) => (one === own ? { ...one, colour, colourRequired: true } : one)),
  };
}

/** Returns the choice with the name of its part, or the refusal that a job for it would get. */
export function resolveChoice(
  draft: Draft,
  given: z.output<typeof ChoiceInput>,
): Readonly<{ choice: PartChoice; name: string }> | Refusal {
  const found = lookUpPart(draft, given);
  if ('code' in found) return found;
  const { fileId = null, plateIndex = null } = found.entry ?? {};
  const { material = null, colour = null } = given;
  const choice = { part: found.part.id, fileId, plateIndex, material, colour };
  const job = resolveFiles(draft, jobInputsOf(draft, choice));
  const materials = 'code' in job ? job : resolveMaterials(job);
  return 'code' in materials ? materials : { choice, name: found.part.name };
}

/**
 * The filaments that a choice asks for, without those of its supports.
 * @param anyColour whether the plate's colours are only preferences
 */
export function wantedBy(library: Library, choice: PartChoice, anyColour: boolean): readonly Wanted[] {
  const stated = inMainMaterial(materialsOf(defaultPlate(library, choice)?.filaments ?? [], { anyColour }));
  if (stated.length > 1) return stated;
  const [{ material = null, colour = null, colourRequired = false } = {}] = stated;
  return [
    {
      material: choice.material ?? material,
      colour: choice.colour ?? colour,
      colourRequired: choice.colour !== null || colourRequired,
      weightMg: null,
    },
  ];
}

/**
 * A product's parts in the colour in which it is sold. That colour goes to the parts without one of their own, or to all
 * if each has one. A part in several colours keeps its plate's.
 */
export function inColour<T extends PartChoice>(
  library: Library,
  parts: readonly T[],
  colour: string | null,
): T[] {
  const plain = parts.filter((choice) => wantedBy(library, choice, false).length === 1);
  const open = plain.filter((choice) => choice.colour === null);
  const coloured = colour === null ? [] : open.length > 0 ? open : plain;
  return parts.map((choice) => (coloured.includes(choice) ? { ...choice, colour } : choice));
}

/** A product's parts, once for each colour in which it is sold. */
export const inEachColour = (library: Library, { parts, colours }: Product): Product['parts'][] =>
  colours.length > 0 ? colours.map((colour) => inColour(library, parts, colour)) : [parts];

/** The part as it was before the current command, if that has changed it. */
export const partBefore = (draft: Draft, id: Id | null) =>
  draft.touched().flatMap((one) => (one.table === 'parts' && one.id === id && one.before) || [])[0];

/** A choice follows the plate that it names. A merge makes it name one, so that it returns with that plate. */
export function withCurrentPart<T extends PartChoice | OrderLine>(draft: Draft, choice: T): T {
  if (choice.part === null) return choice;
  const isMerged = Boolean(draft.get('parts', choice.part)?.mergedInto);
  const first = isMerged ? partBefore(draft, choice.part)?.plates[0] : undefined;
  const { fileId, plateIndex } = choice.fileId === null && first ? first : choice;
  const part = partOf(draft, { fileId, plateIndex }) ?? getPart(draft, choice.part);
  return { ...choice, fileId, plateIndex, part: part?.id ?? choice.part };
}

/** Like `withCurrentPart`, and takes the part's new name unless the record has its own. */
function withCurrentName<T extends (PartChoice | OrderLine) & Readonly<{ name: string }>>(
  draft: Draft,
  record: T,
): T {
  const next = withCurrentPart(draft, record);
  const oldName = (partBefore(draft, record.part) ?? draft.get('parts', record.part ?? ''))?.name;
  return record.name === oldName
    ? { ...next, name: draft.get('parts', next.part ?? '')?.name ?? oldName }
    : next;
}

/**
 * Moves orders, their jobs and products along when parts are merged, split or renamed.
 * @param parts those that the command has changed
 */
export function followParts(draft: Draft, parts: ReadonlySet<Id>): void {
  for (const key of [...parts].map(byPart)) {
    for (const product of draft.find('products', key))
      edit(draft, 'products', product.id, { parts: product.parts.map((one) => withCurrentPart(draft, one)) });
    // A closed order's job may be printing still, or be reopened.
    const owners = draft.find('jobs', key).flatMap(({ order }) => draft.get('orders', order ?? '') ?? []);
    for (const order of new Set([...draft.find('orders', key), ...owners])) {
      const items = order.items.map((item) => withCurrentName(draft, item));
      if (isSameValue(items, order.items)) continue;
      edit(draft, 'orders', order.id, {
        items,
        lines: order.lines.map((line) => withCurrentName(draft, line)),
      });
      for (const { jobs, part } of items) for (const job of jobs) edit(draft, 'jobs', job, { part });
    }
  }
}
