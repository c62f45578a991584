/**
 * Finds the things that stand apart on a plate, by laying its lines on a grid. Labels alone would not do: a file may
 * have none, and one model may hold several pieces. They only keep close neighbours apart.
 */
import { MAX_OBJECTS, type PlateObject } from '#shared/domain/files/schema.ts';
import { type Head, MAX_REACH_MM } from './head.ts';

/** Cells of 1 mm along each side. Coordinates wrap around, so the bed's origin does not matter. A power of two. */
const SIZE = 1024;
const MAX_LABELS = 0xffff;
/** What stays on the bed or comes off with a part. A wipe tower has to be pushed off like one. */
const AIDS = /skirt|brim|raft|support|shield/i;
/** Above the first layers, this lies within walls that are drawn anyway. */
const FILL = /internal|sparse|solid|top|ironing|:FILL/i;
const FIRST_LAYERS_MM = 1;
/** The work that a plate may take, in cells: about a second, and some more for each move. */
const BUDGET = { initial: 1e8, perMove: 50 };

const indexOf = (column: number, row: number) => (column & (SIZE - 1)) * SIZE + (row & (SIZE - 1));

export type Place = Pick<PlateObject, 'x' | 'y'>;

export class Footprints {
  /** What the things with each label cover together. `finish` fills it. */
  readonly places = new Map<string, Place>();
  /** The highest line of the current feature that is drawn. */
  #upToMm = Infinity;
  readonly #labels = new Map<string | null, number>([[null, 1]]);
  #label = 1;
  /** The label that first reached each cell, or 0. */
  readonly #owners = new Uint16Array(SIZE * SIZE);
  readonly #heights = new Float32Array(SIZE * SIZE);
  readonly #bounds = { left: Infinity, right: -Infinity, front: Infinity, back: -Infinity };
  #heightMm = 0;
  /** Negative once the plate has been given up. */
  #budget = BUDGET.initial;

  /** Takes a comment such as `;TYPE:Skirt`. */
  setFeature(comment: string): void {
    this.#upToMm = AIDS.test(comment) ? -Infinity : FILL.test(comment) ? FIRST_LAYERS_MM : Infinity;
  }

  setLabel(name: string | null): void {
    if (!this.#labels.has(name) && this.#labels.size < MAX_LABELS)
      this.#labels.set(name, this.#labels.size + 1);
    this.#label = this.#labels.get(name) ?? MAX_LABELS;
  }

  /** Adds the extruding move that `head` has just made. */
  add(head: Head): void {
    this.#heightMm = head.heightMm;
    if (this.#budget < 0) return;
    this.#budget += BUDGET.perMove;
    if (this.#heightMm <= this.#upToMm) head.trace(this.#line);
  }

  /** From front left to back right. Empty if there are too many, or if the plate was given up. */
  finish(): PlateObject[] {
    const { left, right, front, back } = this.#bounds;
    const objects: PlateObject[] = [];
    for (let column = left; column <= right && this.#budget >= 0; column++)
      for (let row = front; row <= back; row++)
        if (this.#owners[indexOf(column, row)] && objects.push(this.#take(column, row)) > MAX_OBJECTS)
          return [];
    return objects;
  }

  readonly #line = (fromX: number, fromY: number, x: number, y: number): void => {
    if (Number.isNaN(x + y)) return;
    const isPoint = Number.isNaN(fromX + fromY);
    const dx = isPoint ? 0 : fromX - x;
    const dy = isPoint ? 0 : fromY - y;
    const bounds = this.#bounds;
    bounds.left = Math.min(bounds.left, Math.floor(Math.min(x, x + dx)));
    bounds.right = Math.max(bounds.right, Math.floor(Math.max(x, x + dx)));
    bounds.front = Math.min(bounds.front, Math.floor(Math.min(y, y + dy)));
    bounds.back = Math.max(bounds.back, Math.floor(Math.max(y, y + dy)));
    const steps = Math.ceil(Math.max(Math.abs(dx), Math.abs(dy))) || 1;
    // A larger plate would wrap onto itself.
    const reach = Math.max(-bounds.left, bounds.right, -bounds.front, bounds.back);
    const extent = Math.max(bounds.right - bounds.left, bounds.back - bounds.front);
    this.#budget = reach < MAX_REACH_MM && extent < SIZE - 1 ? this.#budget - steps : -Infinity;
    for (let step = 0; step <= steps && this.#budget >= 0; step++) {
      const index = indexOf(Math.floor(x + (dx * step) / steps), Math.floor(y + (dy * step) / steps));
      this.#owners[index] ||= this.#label;
      if (this.#heightMm > (this.#heights[index] ?? 0)) this.#heights[index] = this.#heightMm;
    }
  };

  /** Empties the cells that touch this one and have its label, and returns what they cover. */
  #take(firstColumn: number, firstRow: number): PlateObject {
    const owner = this.#owners[indexOf(firstColumn, firstRow)];
    const box = { left: firstColumn, right: firstColumn, front: firstRow, back: firstRow, topMm: 0 };
    const open: [number, number][] = [];
    const visit = (column: number, row: number) => {
      const index = indexOf(column, row);
      if (this.#owners[index] !== owner) return;
      this.#owners[index] = 0;
      box.left = Math.min(box.left, column);
      box.right = Math.max(box.right, column);
      box.front = Math.min(box.front, row);
      box.back = Math.max(box.back, row);
      box.topMm = Math.max(box.topMm, this.#heights[index] ?? 0);
      open.push([column, row]);
    };
    visit(firstColumn, firstRow);
    for (let cell = open.pop(); cell; cell = open.pop())
      for (let n = 0; n < 9; n++) visit(cell[0] - 1 + (n % 3), cell[1] - 1 + Math.floor(n / 3));
    // Adding 0 turns a negative zero, which JSON would lose, into a plain one.
    const place: Place = { x: [box.left + 0, box.right + 1], y: [box.front + 0, box.back + 1] };
    this.#addPlace(owner, place);
    return { ...place, heightMm: Math.round(Math.min(box.topMm, MAX_REACH_MM) * 100) / 100 };
  }

  #addPlace(owner: number | undefined, place: Place): void {
    const [name] = this.#labels.entries().find(([, label]) => label === owner) ?? [];
    if (!name) return;
    const known = this.places.get(name) ?? place;
    const joined = (axis: keyof Place) =>
      [Math.min(known[axis][0], place[axis][0]), Math.max(known[axis][1], place[axis][1])] as const;
    this.places.set(name, { x: joined('x'), y: joined('y') });
  }
}
