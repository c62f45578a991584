/**
 * Keeps each part's lots equal to what is on hand. A lot is the pieces that came from one print. A change
 * that no print, shipment or return explains is recorded as an adjustment.
 */
import { addTo } from '../../lib/maps.ts';
import { edit } from '../handler.ts';
import type { Order, Part } from '../model.ts';
import type { ChargedTo, Lots } from '../parts/lot-schema.ts';
import { getPart } from '../parts/plates.ts';
import { countOf } from '../parts/stock.ts';
import type { Draft } from '../state/draft.ts';
import { type Id, inIdOrder } from '../text.ts';
import { countOfLots, joinLots, negatedLots, originOf, takeLots } from './lots.ts';

/** Why parts were lost or found. `print` is set if the cause is a correction of that print's good parts. */
export type Reason = Readonly<{ cause: string; chargedTo: ChargedTo; print?: Id | null; member?: number }>;

export const setLots = (draft: Draft, { id }: Part, lots: Lots) =>
  edit(draft, 'parts', id, { lots, hasHistory: true });

/**
 * The adjustments that a cause has made so far, as lots with signed quantities. All parts are searched, since
 * this one may have been merged or split since.
 */
export function adjustedBy(draft: Draft, part: Part, cause: string): Lots {
  const hasCause = (other: Part) =>
    other.id !== part.id && other.adjustments.some((adjustment) => adjustment.cause === cause);
  return [part, ...draft.all('parts').filter(hasCause).toArray().sort(inIdOrder)]
    .flatMap(({ adjustments }) => adjustments)
    .flatMap((adjustment) => (adjustment.cause === cause ? adjustment.lots : []));
}

function addAdjustment(
  draft: Draft,
  { id, adjustments }: Part,
  { cause, chargedTo }: Reason,
  lots: Lots,
): void {
  if (lots.length > 0)
    edit(draft, 'parts', id, { adjustments: [...adjustments, { at: draft.at, cause, chargedTo, lots }] });
}

/**
 * Writes off `count` pieces, dated today. It first takes the lots that the same cause added, then those of
 * the reason's print, and then the oldest. Counting 2 fewer clips of 0.75 each writes off 1.50.
 */
export function writeOff(draft: Draft, id: Id | null, count: number, reason: Reason): void {
  const part = draft.get('parts', id);
  if (part === undefined || count <= 0) return;
  const added = joinLots(adjustedBy(draft, part, reason.cause));
  const ofPrint = reason.print ? [{ ...originOf(reason.print, reason.member), quantity: count }] : [];
  const { taken, rest } = takeLots(part.lots, count, [...added, ...ofPrint]);
  setLots(draft, part, rest);
  addAdjustment(draft, part, reason, negatedLots(taken));
}

/**
 * Adds `count` pieces, dated today. It first brings back the lots that the same cause wrote off, and makes a
 * new lot of the rest. Parts that were only counted cost nothing.
 */
export function writeBack(draft: Draft, id: Id | null, count: number, reason: Reason): void {
  const part = draft.get('parts', id);
  if (part === undefined || count <= 0) return;
  const { taken } = takeLots(joinLots(negatedLots(adjustedBy(draft, part, reason.cause))), count);
  const fresh = joinLots([
    { ...originOf(reason.print ?? null, reason.member), quantity: count - countOfLots(taken) },
  ]);
  setLots(draft, part, joinLots(taken, part.lots, fresh));
  addAdjustment(draft, part, reason, joinLots(taken, fresh));
}

/** For each part that the command has changed, how many more are on hand than its lots hold. */
function unexplainedGains(draft: Draft): Map<Id, number> {
  const gains = new Map<Id, number>();
  const addPart = (part: Part | undefined, sign: 1 | -1) => {
    if (part) addTo(gains, part.id, sign * (countOf(part.stock) - countOfLots(part.lots)));
  };
  const addOrder = (order: Order | undefined, sign: 1 | -1) => {
    for (const { part, allocated } of order?.items ?? [])
      if (allocated.length > 0) addTo(gains, part, sign * countOf(allocated));
  };
  for (const { table, id, before } of draft.touched()) {
    if (table === 'parts') {
      addPart(draft.get(table, id), 1);
      addPart(before, -1);
    } else if (table === 'orders') {
      addOrder(draft.get(table, id), 1);
      addOrder(before, -1);
    }
  }
  return gains;
}

/**
 * The reason for the current command's adjustments. An undo gets the cause of the activity that it reverses,
 * so that it brings back the same lots.
 */
function reasonOfCommand(draft: Draft): Reason {
  let activity = draft.getArchived('activity', String(draft.archiveLength('activity')));
  while (activity?.undoes) activity = draft.getArchived('activity', activity.undoes);
  return { cause: `activity/${activity?.id ?? 0}`, chargedTo: null };
}

/** The lots that were printed as this part. They return to it when its merge is undone. */
const printedAs = (draft: Draft, lots: Lots, { id }: Part): Lots =>
  lots.filter(({ print }) =>
    draft.getLiveOrArchived('prints', print)?.outputs.some(({ part }) => getPart(draft, part)?.id === id),
  );

/**
 * Makes each part's lots add up to what it has on hand, at the end of `settle`. If one part has lost 5 and another has
 * gained 3, as in a merge, 3 move over with their cost and 2 are written off. An unexplained gain is written back.
 */
export function matchLots(draft: Draft): void {
  const gains = unexplainedGains(draft);
  for (const to of gains.keys())
    for (const from of (gains.get(to) ?? 0) > 0 ? gains.keys() : []) {
      const count = Math.min(gains.get(to) ?? 0, -(gains.get(from) ?? 0));
      const [source, target] = count > 0 ? [draft.get('parts', from), draft.get('parts', to)] : [];
      if (source === undefined || target === undefined) continue;
      const { taken, rest } = takeLots(source.lots, count, printedAs(draft, source.lots, target));
      setLots(draft, source, rest);
      setLots(draft, target, joinLots(target.lots, taken));
      addTo(gains, from, count);
      addTo(gains, to, -count);
    }
  for (const [part, gain] of gains) {
    if (gain > 0) writeBack(draft, part, gain, reasonOfCommand(draft));
    else if (gain < 0) writeOff(draft, part, -gain, reasonOfCommand(draft));
  }
}

/** Puts back lots that had left a part. */
export function restoreLots(draft: Draft, id: Id, lots: Lots): void {
  const part = getPart(draft, id);
  if (part !== undefined) setLots(draft, part, joinLots(lots, part.lots));
}
