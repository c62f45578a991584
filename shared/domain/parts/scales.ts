/** Each scale of a model is a separate part, so that one order's size never affects another order. */
import { newRecord } from '../fields.ts';
import type { Draft } from '../state/draft.ts';
import { partsWithModel } from './plates.ts';
import { AS_DRAWN, Name, type Part, partFields, type PartModel, scaleOf, UNIT_SCALES } from './schema.ts';

/**
 * The scales that a part's name leaves out. Scaling from inches or metres only gives a model the size that it was meant
 * to have.
 */
const UNNAMED_SCALES: readonly number[] = [AS_DRAWN.scalePercent, ...Object.values(UNIT_SCALES)];

const suffixOf = (scalePercent: number) => (UNNAMED_SCALES.includes(scalePercent) ? '' : ` ${scalePercent}%`);

/** A part's name at another scale: at 200%, both `gear` and `gear 50%` become `gear 200%`. */
export function nameAtScale(part: Pick<Part, 'name' | 'model'>, scalePercent: number): string {
  const oldSuffix = suffixOf(scaleOf(part));
  const stem =
    oldSuffix !== '' && part.name.endsWith(oldSuffix) ? part.name.slice(0, -oldSuffix.length) : part.name;
  return Name.safeParse(stem + suffixOf(scalePercent)).data ?? stem;
}

/** One sender's parts for this part's model, one for each scale. */
export const scalesOf = (draft: Draft, { model, submittedBy }: Part): Part[] =>
  partsWithModel(draft, model?.fileId).filter(
    (other) => other.submittedBy === submittedBy && other.personal === null,
  );

/** The part of this model at a scale. It is added if there is none yet. */
export function atScale(draft: Draft, part: Part, model: PartModel, scalePercent: number): Part {
  const known = scalesOf(draft, part).find((other) => scaleOf(other) === scalePercent);
  if (known !== undefined) return known;
  const scaled = newRecord(partFields, {
    id: draft.newId('parts'),
    name: nameAtScale(part, scalePercent),
    distinct: true,
    plates: [],
    model: { ...model, settings: { ...model.settings, scalePercent }, reviewed: false },
    submittedBy: part.submittedBy,
    createdAt: draft.at,
  });
  draft.put('parts', scaled);
  return scaled;
}
