/** The part, material and colour that a line or a product asks for. */
import { z } from 'zod';
import { distinct } from '../../lib/arrays.ts';
import { isSameValue } from '../canonical.ts';
import { MaterialName } from '../filaments/schema.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { edit } from '../handler.ts';
import { missingFromPlate, resolveFiles } from '../jobs/files.ts';
import { resolveMaterials } from '../jobs/materials.ts';
import { isComplete, materialsOf } from '../jobs/variants.ts';
import { putPlate } from '../parts/handlers.ts';
import {
  awaitsSlicing,
  canBeSame,
  colourCount,
  defaultPlate,
  entryOf,
  getPart,
  isInMaterial,
  isVersionOf,
  latestVersion,
  type Library,
  libraryBefore,
  libraryOf,
  type LibraryPlate,
  lookUpPart,
  mainMaterial,
  partOf,
  partOfModel,
  platesOf,
} from '../parts/plates.ts';
import { type Colours, coloursOf, type PartChoice, refOf } from '../parts/schema.ts';
import { visibleFilaments, type Wanted } from '../parts/stock.ts';
import { PlateIndex, PositiveMg } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { byPart } from '../state/keys.ts';
import { Id } from '../text.ts';
import { inColours, requiredColour, wantedBy, withColours, withFixedColours } from './colours.ts';
import { Colour, type OrderItem, type OrderLine, type Product } from './schema.ts';

export const ChoiceInput = z.object({
  part: Id.nullish(),
  fileId: Id.nullish().meta({
    description: 'Instead of `part`: a sliced file or a model, meaning its part.',
  }),
  plateIndex: PlateIndex.nullish().meta({ description: 'Counted from 1. By default, the first sliced one.' }),
  material: MaterialName.nullish().meta({ description: "By default, the plate's." }),
  colour: Colour.nullish().meta({
    description:
      "The main colour, as a name or #rrggbb. By default, the plate's. `Blue/Red` is short for `colours`.",
  }),
  colours: z.array(Colour.nullable()).max(MAX_TOOLS).readonly().optional().meta({
    description:
      "Instead of `colour`: one for each filament that shows, the main one first. Null keeps the plate's.",
  }),
  weightMg: PositiveMg.nullish().meta({
    description: 'For one print, if neither the file nor the part states it.',
  }),
});

/** The fields of `job.create` that print a choice, apart from its colours. */
export function jobInputsOf(draft: Draft, choice: PartChoice) {
  const { part, material } = choice;
  const { fileId = null, plateIndex = null, filaments = [] } = defaultPlate(libraryOf(draft), choice) ?? {};
  const stated = materialsOf(filaments).filter(isComplete);
  const isStated = stated.length > 1 && canBeSame(material, mainMaterial(stated));
  return { part, fileId, plateIndex, material: isStated ? null : material };
}

/** Stores the weight of a choice's default plate, unless that is known already. */
export function fillInWeight(draft: Draft, choice: PartChoice, weightMg?: number | null): void {
  const plate = defaultPlate(libraryOf(draft), choice);
  const entry = plate && entryOf(getPart(draft, choice.part), plate);
  if (weightMg && entry && missingFromPlate(plate).includes('weightMg'))
    putPlate(draft, choice.part, { ...entry, weightMg });
}

/** Returns the refusal that a job for a choice would get, or null. */
export function checkChoice(draft: Draft, choice: PartChoice, weightMg?: number | null): Refusal | null {
  if (awaitsSlicing(libraryOf(draft), choice)) return null;
  fillInWeight(draft, choice, weightMg);
  const job = resolveFiles(draft, jobInputsOf(draft, choice));
  const materials = 'code' in job ? job : resolveMaterials(job);
  return 'code' in materials ? materials : null;
}

/** Returns the choice with the name of its part, or the refusal that a job for it would get. */
export function resolveChoice(
  draft: Draft,
  given: z.output<typeof ChoiceInput>,
): Readonly<{ choice: PartChoice; name: string }> | Refusal {
  const found = lookUpPart(draft, given);
  if ('code' in found) return found;
  if (found.part.personal) return { code: 'notShared', params: { name: found.part.name } };
  const { fileId = found.part.model?.fileId ?? null, plateIndex = null } = found.entry ?? {};
  const plain = { part: found.part.id, fileId, plateIndex, material: given.material ?? null, colour: null };
  const [choice = plain] = inColours<PartChoice>(libraryOf(draft), [plain], coloursOf(given));
  const filaments = wantedBy(libraryOf(draft), choice, false).length;
  if (!awaitsSlicing(libraryOf(draft), choice) && coloursOf(choice).length > filaments)
    return { code: 'tooManyColours', params: { name: found.part.name, filaments } };
  return checkChoice(draft, choice, given.weightMg) ?? { choice, name: found.part.name };
}

/**
 * A choice follows the plate or the model that it names, or else its part. It never changes version in this way, and goes
 * on naming the old version's file, so that an undo returns it.
 * @param before as for `partOfModel`
 */
export function withCurrentPart<T extends PartChoice | OrderLine>(
  draft: Draft,
  choice: T,
  before?: Library,
): T {
  const named = partOf(draft, choice, choice.part) ?? partOfModel(draft, choice.fileId, choice.part, before);
  const isMoved = named !== undefined && !isVersionOf(libraryOf(draft), named.id, choice.part);
  return { ...choice, part: (isMoved ? named : getPart(draft, choice.part))?.id ?? choice.part };
}

/** Moves a choice to the latest version of its part. */
export function inLatestVersion<T extends PartChoice | OrderLine>(draft: Draft, choice: T): T {
  const old = getPart(draft, choice.part);
  const part = latestVersion(libraryOf(draft), choice.part);
  if (old === undefined || part === undefined || old.id === part.id) return choice;
  const [plate] = old.plates;
  const named = old.model ? { fileId: old.model.fileId } : plate && refOf(plate);
  return { ...choice, ...(choice.fileId === null && named), part: part.id };
}

/**
 * Like `withCurrentPart`. A merge makes the choice name its plate, so that it returns with that plate. So does a split
 * that would leave it without a plate in its material, or with as many colours.
 */
function followPlate<T extends PartChoice>(draft: Draft, before: Library, choice: T): T {
  const next = withCurrentPart(draft, choice, before);
  const plate = defaultPlate(before, choice);
  if (plate === undefined || partOfModel(draft, choice.fileId, next.part)) return next;
  const isMerged = choice.fileId === null && next.part !== choice.part;
  const isAlike = (one: LibraryPlate) =>
    isInMaterial(one, mainMaterial(plate.filaments)) &&
    colourCount(one.filaments) === colourCount(plate.filaments);
  return isMerged || !platesOf(libraryOf(draft), draft.get('parts', next.part)).some(isAlike)
    ? withCurrentPart(draft, { ...choice, ...refOf(plate) })
    : next;
}

/** The colours of what a choice asked for, on the filaments of its plate now. */
function carriedOver(draft: Draft, asked: readonly Wanted[], choice: PartChoice): Colours {
  const materials = asked.map((one, tool) => ({ ...one, tool, weightMg: one.weightMg ?? 0, spool: null }));
  const { filaments } = defaultPlate(libraryOf(draft), choice) ?? {};
  const { anyColour } = draft.settings;
  return (filaments ? visibleFilaments(materialsOf(filaments, { materials, anyColour })) : asked).map(
    requiredColour,
  );
}

/** Like `followPlate`. A material or colour that a product left to the plate is written down if the plate now has another. */
function followSold(draft: Draft, before: Library, choice: Product['parts'][number], isOpen: boolean) {
  const library = libraryOf(draft);
  const asked = wantedBy(before, choice, draft.settings.anyColour);
  const material = asked[0]?.material ?? null;
  const moved = inLatestVersion(draft, followPlate(draft, before, choice));
  // The material decides the plate, and so which colour that has.
  const keepsMaterial =
    canBeSame(material, mainMaterial(wantedBy(library, moved, false))) && !awaitsSlicing(library, moved);
  const next = keepsMaterial ? moved : { ...moved, material };
  const colours = carriedOver(draft, asked, next);
  const isSame = !colours[0] || colours[0] === wantedBy(library, next, false)[0]?.colour;
  return isOpen || isSame ? next : withColours(next, colours);
}

/** Like `followPlate`. It also takes the part's new name, unless it has its own. */
function followOrdered<T extends OrderItem | OrderLine>(draft: Draft, before: Library, record: T): T {
  if (record.part === null) return record;
  const next = followPlate(draft, before, { ...record, part: record.part });
  const hasOwnName = record.name !== before.parts.get(record.part)?.name;
  const name = hasOwnName ? undefined : draft.get('parts', next.part)?.name;
  return { ...record, ...next, name: name ?? record.name };
}

/**
 * An item keeps its colours on another plate. Only a filament that this adds, or a first plate, adds to them.
 * @param before the library in which `given` was
 */
export function withSameColours(
  draft: Draft,
  before: Library,
  given: OrderItem,
  moved: OrderItem,
): OrderItem {
  const { anyColour } = draft.settings;
  if (defaultPlate(before, given) === undefined) return withFixedColours(libraryOf(draft), moved, anyColour);
  const colours = carriedOver(draft, wantedBy(before, { ...given, held: [] }, anyColour), moved);
  return { ...moved, colour: colours[0] ?? null, colours };
}

function followItem(draft: Draft, before: Library, item: OrderItem): OrderItem {
  const fixed = withFixedColours(before, item, draft.settings.anyColour);
  return withSameColours(draft, before, item, followOrdered(draft, before, fixed));
}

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
  // A product that is sold in several colours leaves its parts' colours open, so that each line can choose.
  for (const { id, parts, colours } of findAll('products'))
    edit(draft, 'products', id, {
      parts: parts.map((one) => followSold(draft, before, one, colours.length > 0)),
    });
  // A closed order's job may be printing still, or be reopened.
  const owners = findAll('jobs').flatMap(({ order }) => draft.get('orders', order) ?? []);
  for (const order of distinct([...findAll('orders'), ...owners])) {
    const items = order.items.map((item) => followItem(draft, before, item));
    if (isSameValue(items, order.items)) continue;
    edit(draft, 'orders', order.id, {
      items,
      lines: order.lines.map((line) => followOrdered(draft, before, line)),
    });
    for (const { jobs, part } of items) for (const job of jobs) edit(draft, 'jobs', job, { part });
  }
}
