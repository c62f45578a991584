/** The part, material and colour that a line or a product asks for. */
import { z } from 'zod';
import { MaterialName } from '../filaments/schema.ts';
import { MAX_TOOLS } from '../files/schema.ts';
import { missingFromPlate, resolveFiles } from '../jobs/files.ts';
import { resolveMaterials } from '../jobs/materials.ts';
import { isCompleteMaterial, materialsOf } from '../jobs/plates.ts';
import { putPlate } from '../parts/handlers.ts';
import {
  awaitsSlicing,
  canBeSameMaterial,
  defaultPlate,
  entryOf,
  getPart,
  isVersionOf,
  latestVersion,
  type Library,
  libraryOf,
  lookUpPart,
  mainMaterial,
  partOf,
  partOfModel,
} from '../parts/plates.ts';
import { coloursOf, type PartChoice, refOf } from '../parts/schema.ts';
import { PlateIndex, PositiveMg } from '../quantities.ts';
import type { Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { Id } from '../text.ts';
import { inColours, wantedBy } from './colours.ts';
import { Colour } from './schema.ts';
import type { OrderLine } from '../orders/schema.ts';

export const ChoiceInput = z.object({
  part: Id.nullish(),
  fileId: Id.nullish().meta({
    description: 'Instead of `part`: a sliced file or a model, whose part is used.',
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

/** The `job.create` fields for a job that prints a choice, apart from its colours. */
export function jobInputsOf(draft: Draft, choice: PartChoice) {
  const { part, material } = choice;
  const { fileId = null, plateIndex = null, filaments = [] } = defaultPlate(libraryOf(draft), choice) ?? {};
  const stated = materialsOf(filaments).filter(isCompleteMaterial);
  const isStated = stated.length > 1 && canBeSameMaterial(material, mainMaterial(stated));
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
  const uncoloured = {
    part: found.part.id,
    fileId,
    plateIndex,
    material: given.material ?? null,
    colour: null,
  };
  const [choice = uncoloured] = inColours<PartChoice>(libraryOf(draft), [uncoloured], coloursOf(given));
  const filamentCount = wantedBy(libraryOf(draft), choice, false).length;
  if (!awaitsSlicing(libraryOf(draft), choice) && coloursOf(choice).length > filamentCount)
    return { code: 'tooManyColours', params: { name: found.part.name, filaments: filamentCount } };
  return checkChoice(draft, choice, given.weightMg) ?? { choice, name: found.part.name };
}

/**
 * Points a choice at the part that now has its plate or model, after a merge or a split. This never moves the
 * choice to another version of its own part. The choice keeps its `fileId`, so that an undo can find the
 * original part again.
 * @param before as for `partOfModel`
 */
export function withCurrentPart<T extends PartChoice | OrderLine>(
  draft: Draft,
  choice: T,
  before?: Library,
): T {
  const named = partOf(draft, choice, choice.part) ?? partOfModel(draft, choice.fileId, choice.part, before);
  const isMoved = named !== undefined && !isVersionOf(libraryOf(draft), named.id, choice.part);
  // The file may belong to an old version of the other part. If that part's version 3 is undone, a choice
  // with version 1's file belongs with version 2.
  const part = isMoved ? latestVersion(libraryOf(draft), named.id) : getPart(draft, choice.part);
  return { ...choice, part: part?.id ?? choice.part };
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
