/** The order in which the printers stand in the shop. */
import type { Printer, Shop } from '#shared/domain/model.ts';
import { printersInOrder } from '../../../store/replica/printer-selectors.ts';
import { groupNames } from '../group-selectors.ts';

/**
 * All printers, with retired ones last.
 * @param placed the ids that someone has arranged. The others follow, by group and name.
 */
export function inRackOrder(printers: Shop['printers'], placed: readonly string[]): readonly Printer[] {
  const places = new Map(placed.map((id, place) => [id, place]));
  const groups = groupNames(printers);
  const placeOf = ({ id, group }: Printer) => places.get(id) ?? placed.length + groups.indexOf(group);
  return printersInOrder(printers).toSorted(
    (a, b) => Number(a.retired) - Number(b.retired) || placeOf(a) - placeOf(b),
  );
}

/** The place that a key leads to in a grid of `count` places, or null if it is another key. */
export function placeAfterKey(key: string, place: number, columns: number, count: number): number | null {
  const target = new Map([
    ['ArrowLeft', place - 1],
    ['ArrowRight', place + 1],
    ['ArrowUp', place < columns ? place : place - columns],
    ['ArrowDown', place + columns],
    ['Home', 0],
    ['End', count - 1],
  ]).get(key);
  return target === undefined ? null : Math.max(0, Math.min(count - 1, target));
}
