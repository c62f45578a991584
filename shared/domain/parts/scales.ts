/** Another scale of a model is another part, so that no order inherits the size of another. */
import { newRecord } from '../fields.ts';
import type { Draft } from '../state/draft.ts';
import { partsWithModel } from './plates.ts';
import { AS_DRAWN, Name, type Part, partFields, type PartModel, scaleOf, UNIT_SCALES } from './schema.ts';

/** A model that was drawn in another unit is not larger than it was meant to be. */
const UNNAMED_SCALES: readonly number[] = [AS_DRAWN.scalePercent, ...Object.values(UNIT_SCALES)];

const suffixOf = (scalePercent: number) => (UNNAMED_SCALES.includes(scalePercent) ? '' : ` ${scalePercent}%`);

/** Such as `gear 200%`, for `gear` and for `gear 50%`. */
export function nameAtScale(part: Pick<Part, 'name' | 'model'>, scalePercent: number): string {
  const own = suffixOf(scaleOf(part));
  const stem = own !== '' && part.name.endsWith(own) ? part.name.slice(0, -own.length) : part.name;
  return Name.safeParse(stem + suffixOf(scalePercent)).data ?? stem;
}

/** The parts that one sender has of a part's model, one for each scale. */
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
