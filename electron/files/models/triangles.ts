/** The triangles of a model, whatever its format. */
import type { Mesh } from '#shared/domain/files/schema.ts';
import type { Copy } from '#shared/domain/slicing/packing.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { Hull, type Outline } from '../slicer/hull.ts';

/** As many as in a binary STL of 250 MB. The `modelTooComplex` message states it. */
export const MAX_TRIANGLES = 5_000_000;
/** A thousand kilometres. A number beyond that is damaged. */
const MAX_MM = 1e9;

/** Nine numbers for each triangle: X, Y and Z in mm of its corners, anticlockwise as seen from outside. */
export type Triangles = Float32Array;
export type Geometry = Readonly<{ triangles: Triangles }> &
  Pick<Mesh, 'loses' | 'alsoLoses' | 'objects' | 'bodies'>;
export type Point = readonly [x: number, y: number, z: number];

/** One colour of a model. `tool` counts from 0. */
export type Body = Readonly<{ triangles: Triangles; tool: number }>;
/** A turned copy is turned anticlockwise about its origin. */
export type ProjectModel = Readonly<{ bodies: readonly Body[]; copies: readonly Copy[] }>;

/** A list outside the heap that grows up to the size of the largest model. It holds indices exactly, too. */
export class Numbers {
  length = 0;
  #values = new Float32Array(9 * 1024);

  push(a: number, b: number, c: number): void {
    if (this.length === this.#values.length) {
      if (this.length === 9 * MAX_TRIANGLES) throw new SlicedFileError('tooComplex');
      const values = new Float32Array(Math.min(2 * this.length, 9 * MAX_TRIANGLES));
      values.set(this.#values);
      this.#values = values;
    }
    this.#values[this.length++] = a;
    this.#values[this.length++] = b;
    this.#values[this.length++] = c;
  }

  get values(): Float32Array {
    return this.#values.subarray(0, this.length);
  }
}

/** The point that starts at an offset. Outside the list it is NaN, which `boundsOf` refuses. */
export const pointAt = (values: Float32Array, at: number): Point => [
  values[at] ?? NaN,
  values[at + 1] ?? NaN,
  values[at + 2] ?? NaN,
];

/** The unit normal of the triangle that starts at an offset. Zero if it has no area. */
export function normalAt(triangles: Triangles, at: number): Point {
  const edge = (to: number) => (triangles[at + to] ?? 0) - (triangles[at + (to % 3)] ?? 0);
  const x = edge(4) * edge(8) - edge(5) * edge(7);
  const y = edge(5) * edge(6) - edge(3) * edge(8);
  const z = edge(3) * edge(7) - edge(4) * edge(6);
  const length = Math.sqrt(x * x + y * y + z * z) || 1;
  return [x / length, y / length, z / length];
}

/** Replaces every corner. */
export function move(triangles: Triangles, to: (point: Point) => Point): void {
  for (let at = 0; at < triangles.length; at += 3) {
    const point = to(pointAt(triangles, at));
    triangles[at] = point[0];
    triangles[at + 1] = point[1];
    triangles[at + 2] = point[2];
  }
}

/**
 * The lowest coordinate and the extent along each axis.
 * @throws SlicedFileError unless there is a shape, and every coordinate is plausible
 */
export function boundsOf(triangles: Triangles): Readonly<{ low: Point; size: Point }> {
  const along = (axis: number) => {
    let low = Infinity;
    let high = -Infinity;
    for (let at = axis; at < triangles.length; at += 3) {
      const value = triangles[at] ?? NaN;
      if (!(Math.abs(value) < MAX_MM)) throw new SlicedFileError('damaged');
      if (value < low) low = value;
      if (value > high) high = value;
    }
    return { low, size: high - low };
  };
  const x = along(0);
  const y = along(1);
  const z = along(2);
  if (Math.max(x.size, y.size, z.size) <= 0) throw new SlicedFileError('noShape');
  return { low: [x.low, y.low, z.low], size: [x.size, y.size, z.size] };
}

/** The convex outline from above. */
export function outlineOf(triangles: Triangles): Outline {
  const hull = new Hull();
  for (let at = 0; at < triangles.length; at += 3) hull.add(triangles[at] ?? NaN, triangles[at + 1] ?? NaN);
  return hull.outline();
}

export function mix(hash: number, value: number): number {
  const mixed = Math.imul(Math.imul(hash, 0x9e3779b1) ^ value, 0x85ebca6b);
  return Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) ^ (mixed >>> 13);
}

/** In a closed surface every edge is also there backwards, so hashes that change sign with the direction add up to 0. */
function isOpen(triangles: Triangles, extentMm: number): boolean {
  // Exporters write one corner as both 0 and 1e-16.
  const grid = 2 ** 22 / extentMm;
  const snap = (at: number) => Math.round((triangles[at] ?? 0) * grid);
  const corner = (at: number) => mix(mix(mix(1, snap(at)), snap(at + 1)), snap(at + 2));
  const edge = (from: number, to: number) => mix(from, to) - mix(to, from);
  let sum = 0;
  for (let at = 0; at < triangles.length; at += 9) {
    const a = corner(at);
    const b = corner(at + 3);
    const c = corner(at + 6);
    sum = (sum + edge(a, b) + edge(b, c) + edge(c, a)) | 0;
  }
  return sum !== 0;
}

/** Throws like `boundsOf`. */
export function measure(triangles: Triangles): Mesh {
  const { size } = boundsOf(triangles);
  return {
    sizeMm: size.map((mm) => Number(mm.toPrecision(6))),
    triangles: triangles.length / 9,
    isOpen: isOpen(triangles, Math.max(...size)),
  };
}
