/** Reads the vertices and faces of a Wavefront OBJ. Nothing that it refers to, such as a material library, is opened. */
import { SlicedFileError } from '../slicer/errors.ts';
import { type Chunks, scanTokens } from './tokens.ts';
import { MAX_TRIANGLES, Numbers, type Point, pointAt, type Triangles } from './triangles.ts';

/** A comment, or a statement. A backslash continues that on the next line. */
const STATEMENT = /#[^\r\n]*|(?:[^\r\n#\\]+|\\\r?\n?)+/g;
/** Cutting ears takes cubic time at worst. A fan around a larger polygon still encloses the same volume. */
const MAX_EAR_CORNERS = 1_000;

export async function readObj(chunks: Chunks): Promise<Triangles> {
  const vertices = new Numbers();
  const corners = new Numbers();
  await scanTokens(chunks, STATEMENT, ([statement]) => {
    const [keyword, ...words] = statement.replace('\xef\xbb\xbf', '').match(/[^\s\\]+/g) ?? [];
    if (keyword === 'v') vertices.push(Number(words[0]), Number(words[1]), Number(words[2]));
    if (keyword !== 'f') return;
    if (words.length < 3) throw new SlicedFileError('damaged');
    if (corners.length / 9 + words.length - 2 > MAX_TRIANGLES) throw new SlicedFileError('tooComplex');
    const { values } = vertices;
    // An index counts from 1, or back from the latest vertex.
    const polygon = words
      .map((word) => 3 * Number.parseInt(word))
      .map((at) => pointAt(values, at < 0 ? values.length + at : at - 3));
    for (const corner of triangulate(polygon)) corners.push(...corner);
  });
  return corners.values;
}

/** Returns three corners for each triangle. It cuts off ears, so that a concave polygon keeps its outline. */
function triangulate(polygon: Point[]): Point[] {
  if (polygon.length === 3) return polygon;
  const at = (n: number): Point => polygon[n % polygon.length] ?? [NaN, NaN, NaN];
  const turn = turnWithin(polygon);
  const isEar = (a: Point, b: Point, c: Point) =>
    turn(a, b, c) > 0 && !polygon.some((p) => turn(a, b, p) > 0 && turn(b, c, p) > 0 && turn(c, a, p) >= 0);
  const corners: Point[] = [];
  while (polygon.length > 3 && polygon.length <= MAX_EAR_CORNERS) {
    const ear = polygon.findIndex((a, n) => isEar(a, at(n + 1), at(n + 2)));
    if (ear < 0) break;
    corners.push(at(ear), at(ear + 1), at(ear + 2));
    polygon.splice((ear + 1) % polygon.length, 1);
  }
  for (let n = 2; n < polygon.length; n++) corners.push(at(0), at(n - 1), at(n));
  return corners;
}

/** Returns a function that is positive if three points turn the same way as the polygon. */
function turnWithin(polygon: readonly Point[]): (a: Point, b: Point, c: Point) => number {
  const cross = (a: Point, b: Point, c: Point, u: 0 | 1 | 2, v: 0 | 1 | 2) =>
    (b[u] - a[u]) * (c[v] - a[v]) - (b[v] - a[v]) * (c[u] - a[u]);
  const area = (u: 0 | 1 | 2, v: 0 | 1 | 2) =>
    polygon.reduce((sum, b, n) => sum + cross(polygon[0] ?? b, b, polygon[n + 1] ?? b, u, v), 0);
  const x = area(1, 2);
  const y = area(2, 0);
  const z = area(0, 1);
  return (a, b, c) => x * cross(a, b, c, 1, 2) + y * cross(a, b, c, 2, 0) + z * cross(a, b, c, 0, 1);
}
