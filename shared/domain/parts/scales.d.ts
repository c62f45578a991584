import type { Draft } from '../state/draft.ts';
import { type Part, type PartModel } from './schema.ts';
/** Such as `gear 200%`, for `gear` and for `gear 50%`. */
export declare function nameAtScale(part: Pick<Part, 'name' | 'model'>, scalePercent: number): string;
/** The parts that one sender has of a part's model, one for each scale. */
export declare const scalesOf: (draft: Draft, { model, submittedBy }: Part) => Part[];
/** The part of this model at a scale. It is added if there is none yet. */
export declare function atScale(draft: Draft, part: Part, model: PartModel, scalePercent: number): Part;
