/** Places different models on a bed, in rows of their bounding boxes. */
import type { Placement } from '../parts/schema.ts';

/** In mm. */
export type Size = Readonly<{ width: number; depth: number }>;
/** The front left corner of a box. If it is turned by 90°, its width and depth are swapped. */
export type Place = Readonly<{ x: number; y: number; isTurned: boolean }>;

type Row = { y: number; depth: number; width: number };

/**
 * Packs boxes in rows. A box never moves once it is placed, so a plate can be filled in queue order until the
 * next box does not fit.
 */
export class Packing {
  readonly #room: Size;
  readonly #gapMm: number;
  #rows: Row[] = [];

  constructor(room: Size, gapMm: number) {
    this.#room = room;
    this.#gapMm = gapMm;
  }

  /** How much of the room is taken, from its front left corner. */
  get used(): Size {
    const last = this.#rows.at(-1);
    return {
      width: Math.max(0, ...this.#rows.map(({ width }) => width - this.#gapMm)),
      depth: last ? last.y + last.depth : 0,
    };
  }

  /** Places as many of the copies as fit. */
  add(size: Size, copies: number): Place[] {
    const places: Place[] = [];
    while (places.length < copies) {
      const place = this.#place(size, size.depth > size.width) ?? this.#place(size, size.depth <= size.width);
      if (place === undefined) break;
      places.push(place);
    }
    return places;
  }

  /** Places all of the copies, or none. */
  addAll(size: Size, copies: number): boolean {
    const before = this.#rows.map((row) => ({ ...row }));
    const fits = this.add(size, copies).length === copies;
    if (!fits) this.#rows = before;
    return fits;
  }

  #place(size: Size, isTurned: boolean): Place | undefined {
    const [width, depth] = isTurned ? [size.depth, size.width] : [size.width, size.depth];
    const last = this.#rows.at(-1);
    const next = { y: last ? last.y + last.depth + this.#gapMm : 0, depth, width: 0 };
    // Only the last row can still grow deeper.
    const hasRoom = (row: Row) =>
      row.width + width <= this.#room.width &&
      (row === last || row === next ? row.y + depth <= this.#room.depth : depth <= row.depth);
    const row = [...this.#rows, next].find(hasRoom);
    if (row === undefined) return undefined;
    if (row === next) this.#rows.push(next);
    const place = { x: row.width, y: row.y, isTurned };
    row.width += width + this.#gapMm;
    row.depth = Math.max(row.depth, depth);
    return place;
  }
}

/** PrusaSlicer's own distance between objects. */
export const GAP_MM = 6;
/** The strip at the back that is left to the wipe tower of a plate in two colours. */
export const TOWER_MM = 50;
/** Room for a skirt, and for the line that primes the nozzle. */
const MARGIN_MM = 10;
/** The bed of a Prusa Mini or an A1 mini. What fits on it fits on nearly any other bed. */
export const SMALL_BED: Size = { width: 180, depth: 180 };

/**
 * The room for objects on a bed, after allowing for margins and a wipe tower. It is an estimate for when the
 * slicer's settings are not known.
 */
export const roomOn = ({ width, depth }: Size, colours: number): Size => ({
  width: width - 2 * MARGIN_MM,
  depth: depth - 2 * MARGIN_MM - (colours > 1 ? TOWER_MM : 0),
});

export type Copy = Place & Readonly<{ name: string }>;
/** A model on a plate. `tools` has the tool for each of its bodies, counted from 0. */
export type PlacedModel = Readonly<{
  placement: Placement;
  tools: readonly number[];
  copies: readonly Copy[];
}>;
/** A placed model, with the id of the library file that has its triangles. */
export type PlacedFile = PlacedModel & Readonly<{ id: string }>;

/**
 * Arranges models around `middle`. A model's origin is the front left corner of its box, as it was before it
 * was turned.
 * @returns the copies of each model, one for each of its `names` until the room is full
 */
export function arrangeModels(
  models: readonly Readonly<{ size: Size; names: readonly string[] }>[],
  room: Size,
  middle: readonly [x: number, y: number],
  gapMm = GAP_MM,
): Copy[][] {
  const packing = new Packing(room, gapMm);
  const places = models.map(({ size, names }) => packing.add(size, names.length));
  const { width, depth } = packing.used;
  return models.map(({ size, names }, model) =>
    (places[model] ?? []).map(({ x, y, isTurned }, copy) => ({
      name: names[copy] ?? '',
      x: middle[0] - width / 2 + x + (isTurned ? size.depth : 0),
      y: middle[1] - depth / 2 + y,
      isTurned,
    })),
  );
}
