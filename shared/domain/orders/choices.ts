/** The part, material and colour that a line or a product asks for. */
import { z } from 'zod';
import { distinct, lowestBy } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { MaterialName } from '../filaments/schema.ts';
import { edit } from '../handler.ts';
import { missingFromPlate, resolveFiles } from '../jobs/files.ts';
import { resolveMaterials } from '../jobs/materials.ts';
import type { JobMaterial } from '../jobs/schema.ts';
import { isComplete, materialsOf } from '../jobs/variants.ts';
import { putPlate } from '../parts/handlers.ts';
import {
  awaitsSlicing,
  canBeSame,
  defaultPlate,
  entryOf,
  getPart,
  hasMaterialOf,
  type Library,
  libraryOf,
  lookUpPart,
  mainFilament,
  mainMaterial,
  partOf,
  partOfModel,
} from '../parts/plates.ts';
import { choiceOf, type PartChoice, refOf } from '../parts/schema.ts';
import { inMainMaterial, madeOf, sameAs, type Wanted } from '../parts/stock.ts';
import { PlateIndex, PositiveMg } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { Colour, type OrderItem, type OrderLine, type Product } from './schema.ts';
import type { Part, Table } from '../model.ts';

export const ChoiceInput = z.object({
  part: Id.nullish(),
  fileId: Id.nullish().meta({
    description: 'Instead of `part`: a sliced file or a model, meaning its part.',
  }),
  plateIndex: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
  material: MaterialName.nullish().meta({ description: "By default, the plate's." }),
  colour: Colour.nullish().meta({ description: "A name or #rrggbb. By default, the plate's." }),
  weightMg: PositiveMg.nullish().meta({
    description: 'For one print, if neither the file nor the part states it.',
  }),
});

/** The fields of `job.create` that print a choice. */
export function jobInputsOf(draft: Draft, choice: PartChoice) {
  const { part, material, colour } = choice;
  const { fileId = null, plateIndex = null, filaments = [] } = defaultPlate(libraryOf(draft), choice) ?? {};
  const inputs = { part, fileId, plateIndex, material };
  const stated = materialsOf(filaments, draft.settings).filter(isComplete);
  if (stated.length < 2) return { ...inputs, colour };
  return {
    ...inputs,
    material: canBeSame(material, mainMaterial(stated)) ? null : material,
    ...(colour !== null && { materials: withColour(stated, colour) }),
  };
}

/** Gives the main filament a choice's colour, if it names one. */
export function withColour(materials: readonly JobMaterial[], colour: string | null): JobMaterial[] {
  const main = colour === null ? undefined : mainFilament(materials);
  return materials.map((one) => (one === main ? { ...one, colour, colourRequired: true } : one));
}

/** Stores the weight of a choice's default plate, unless that is known already. */
export function fillInWeight(draft: Draft, choice: PartChoice, weightMg?: number | null): void {
  const plate = defaultPlate(libraryOf(draft), choice);
  const entry = plate && entryOf(getPart(draft, choice.part), plate);
  if (weightMg && entry && missingFromPlate(plate).includes('weightMg'))
    putPlate(draft, choice.part, { ...entry, weightMg });
}

/** Returns the choice with the name of its part, or the refusal that a job for it would get. */
export function resolveChoice(
  draft: Draft,
  given: z.output<typeof ChoiceInput>,
): Readonly<{ choice: PartChoice; name: string }> | Refusal {
  const found = lookUpPart(draft, given);
  if ('code' in found) return found;
  const { fileId = found.part.model?.fileId ?? null, plateIndex = null } = found.entry ?? {};
  const { material = null, colour = null } = given;
  const choice = { part: found.part.id, fileId, plateIndex, material, colour };
  if (awaitsSlicing(libraryOf(draft), choice)) return { choice, name: found.part.name };
  fillInWeight(draft, choice, given.weightMg);
  const job = resolveFiles(draft, jobInputsOf(draft, choice));
  const materials = 'code' in job ? job : resolveMaterials(job);
  return 'code' in materials ? materials : { choice, name: found.part.name };
}

/**
 * The filaments that a choice asks for, without those of its supports. Its material and colour are for the main one, which
 * comes first.
 * @param anyColour whether the plate's colours are only preferences
 */
export function wantedBy(library: Library, choice: PartChoice, anyColour: boolean): readonly Wanted[] {
  const stated = inMainMaterial(materialsOf(defaultPlate(library, choice)?.filaments ?? [], { anyColour }));
  const main = mainFilament(stated);
  const chosen = {
    material: choice.material ?? main?.material ?? null,
    colour: choice.colour ?? main?.colour ?? null,
    colourRequired: choice.colour !== null || main?.colourRequired === true,
    weightMg: main?.weightMg ?? null,
  };
  return [chosen, ...stated.filter((one) => one !== main)];
}

/**
 * A product's parts in the colour in which it is sold. That colour goes to the parts without one of their own, or to all
 * if each has one. Beside plain parts, one in several colours keeps its plate's.
 */
export function inColour<T extends PartChoice>(
  library: Library,
  parts: readonly T[],
  colour: string | null,
): T[] {
  const plain = lowestBy(parts, (choice) => Number(wantedBy(library, choice, false).length > 1));
  const coloured = colour === null ? [] : lowestBy(plain, (choice) => Number(choice.colour !== null));
  return parts.map((choice) => (coloured.includes(choice) ? { ...choice, colour } : choice));
}

/** A product's parts, once for each colour in which it is sold. */
export const inEachColour = (library: Library, { parts, colours }: Product): Product['parts'][] =>
  colours.length > 0 ? colours.map((colour) => inColour(library, parts, colour)) : [parts];

/** The library as it was before the current command. */
export function libraryBefore(draft: Draft): Library {
  const parts: Table<Part | undefined> = new Map(
    draft.touched().flatMap((one) => (one.table === 'parts' ? [[one.id, one.before]] : [])),
  );
  return {
    parts: { get: (id) => parts.get(id) ?? draft.get('parts', id) },
    files: { get: (id) => draft.get('files', id) ?? draft.original('files', id) },
  };
}

/** A choice follows the plate or the model that it names, or else its part. */
export function withCurrentPart<T extends PartChoice | OrderLine>(draft: Draft, choice: T): T {
  const part =
    partOf(draft, choice, choice.part) ??
    partOfModel(draft, choice.fileId, choice.part) ??
    getPart(draft, choice.part);
  return { ...choice, part: part?.id ?? choice.part };
}

/**
 * Like `withCurrentPart`. A merge makes the choice name its plate, so that it returns with that plate. So does a split
 * that would leave it without a plate in its material.
 */
function followPlate<T extends PartChoice>(draft: Draft, before: Library, choice: T): T {
  const next = withCurrentPart(draft, choice);
  const plate = defaultPlate(before, choice);
  if (plate === undefined || partOfModel(draft, choice.fileId)) return next;
  const isMerged = choice.fileId === null && next.part !== choice.part;
  return isMerged || !hasMaterialOf(libraryOf(draft), draft.get('parts', next.part), plate)
    ? withCurrentPart(draft, { ...choice, ...refOf(plate) })
    : next;
}

/** Like `followPlate`. A material or colour that was left to the plate is written down if the plate now has another, or is to be sliced again. */
function followChoice<T extends PartChoice>(draft: Draft, before: Library, choice: T): T {
  const { anyColour } = draft.settings;
  const asked = wantedBy(before, choice, anyColour);
  const { material = null, colour = null, colourRequired = false } = asked[0] ?? {};
  const wantedNow = (one: PartChoice) => wantedBy(libraryOf(draft), one, anyColour);
  const moved = followPlate(draft, before, choice);
  // The material decides the plate, and so which colour that has.
  const keepsMaterial =
    canBeSame(material, mainMaterial(wantedNow(moved))) && !awaitsSlicing(libraryOf(draft), moved);
  const next = keepsMaterial ? moved : { ...moved, material };
  const current = wantedNow(next);
  // Another of the same colours may be the main one on a plate that has about as much of each.
  const isSame = current[0]?.colour === colour || sameAs(madeOf(asked))(madeOf(current));
  return colourRequired && !isSame ? { ...next, colour } : next;
}

/** Like `followChoice`. It also takes the part's new name, unless it has its own. */
function followOrdered<T extends OrderItem | OrderLine>(draft: Draft, before: Library, record: T): T {
  if (record.part === null) return record;
  const next = followChoice(draft, before, { ...record, part: record.part });
  const hasOwnName = record.name !== before.parts.get(record.part)?.name;
  return {
    ...record,
    ...choiceOf(next),
    name: hasOwnName ? record.name : (draft.get('parts', next.part)?.name ?? record.name),
  };
}

/** A product that is sold in several colours leaves its parts' colours open, so that each line can choose. */
const followSold = (draft: Draft, before: Library, { parts, colours }: Product) =>
  parts.map((one) => ({
    ...followChoice(draft, before, one),
    ...(colours.length > 0 && { colour: one.colour }),
  }));

/**
 * Moves orders, their jobs and products along when parts are merged, split or renamed.
 * @param parts those that the command has changed
 */
export function followParts(draft: Draft, parts: ReadonlySet<Id>): void {
  if (parts.size === 0) return;
  const before = libraryBefore(draft);
  // Each record is followed once, since `before` says nothing about the part that it has moved to.
  const findAll = <T extends 'products' | 'orders' | 'jobs'>(table: T) =>
    distinct([...parts].flatMap((part) => draft.find(table, byPart(part))));
  for (const product of findAll('products'))
    edit(draft, 'products', product.id, { parts: followSold(draft, before, product) });
  // A closed order's job may be printing still, or be reopened.
  const owners = findAll('jobs').flatMap(({ order }) => draft.get('orders', order) ?? []);
  for (const order of distinct([...findAll('orders'), ...owners])) {
    const items = order.items.map((item) => followOrdered(draft, before, item));
    if (isSameValue(items, order.items)) continue;
    edit(draft, 'orders', order.id, {
      items,
      lines: order.lines.map((line) => followOrdered(draft, before, line)),
    });
    for (const { jobs, part } of items) for (const job of jobs) edit(draft, 'jobs', job, { part });
  }
}
