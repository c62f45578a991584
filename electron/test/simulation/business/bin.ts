/** What people throw away without being asked, and what they fetch back. */
import { COLOURS, move, put, sizeOf, take } from './piles.ts';
import { type Design, designOf, dueOf, dueParts, type Line, type Order, type World } from './world.ts';

/** How many more pieces anybody could use. It is negative if too many are on the shelf. */
export function roomFor(world: World, design: Design): number {
  if (design.isCondemned) return -sizeOf(design.shelf);
  return design.isPersonal ? dueOf(world, design) - sizeOf(design.shelf) : Infinity;
}

/** Condemned parts go into the bin, and so do personalised ones that their buyer no longer wants. */
export function tidyShelves(world: World): void {
  for (const design of Object.values(world.designs))
    for (const colour of COLOURS) {
      const surplus = design.shelf.colours[colour] > 0 ? -roomFor(world, design) : 0;
      if (surplus > 0)
        put(design.scrap, take(design.shelf, Math.min(surplus, design.shelf.colours[colour]), colour));
    }
}

/** Fetches back the personalised parts of `units` that a line wants again. */
export function fetchFromBin(world: World, order: Order, line: Line, units: number): void {
  for (const slot of line.slots) {
    const { isPersonal, shelf, scrap } = designOf(world, slot.design);
    const count = Math.min(units * slot.perUnit, dueParts(order, line, slot) - sizeOf(shelf), sizeOf(scrap));
    if (isPersonal && count > 0) put(shelf, take(scrap, count, line.colour));
  }
}

export function reinstate(world: World, order: Order): void {
  order.isCancelled = false;
  for (const line of order.lines) fetchFromBin(world, order, line, Infinity);
}

export function pardon(design: Design): void {
  Object.assign(design, { next: null, isCondemned: false });
  move(design.scrap, design.shelf);
}
