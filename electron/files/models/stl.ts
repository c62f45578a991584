/** Reads and writes STL. */
import type { Placement } from '#shared/domain/parts/schema.ts';
import { SlicedFileError } from '../slicer/errors.ts';
import { binaryStlTriangles, STL } from '../slicer/model-format.ts';
import { type Chunks, scanTokens } from './tokens.ts';
import {
  boundsOf,
  MAX_TRIANGLES,
  measure,
  move,
  normalAt,
  Numbers,
  type Point,
  type Triangles,
} from './triangles.ts';

const NORMAL_BYTES = 12;
/** A solid's name is skipped, because it may contain any word. */
const KEYWORD = /vertex\s+(\S+)\s+(\S+)\s+(\S+)|(end)? ?solid[^\r\n]*/gi;

/** @param start the file's first bytes */
export function readStl(chunks: Chunks, start: Buffer, size: number): Promise<Triangles> {
  const count = binaryStlTriangles(start, size);
  return count === null ? readText(chunks) : readBinary(chunks, count);
}

async function readBinary(chunks: Chunks, count: number): Promise<Triangles> {
  if (count > MAX_TRIANGLES) throw new SlicedFileError('tooComplex');
  const triangles = new Float32Array(9 * count);
  let filled = 0;
  let rest = Buffer.alloc(0);
  let at: number = STL.headerBytes;
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (; at + STL.facetBytes <= bytes.length && filled < triangles.length; at += STL.facetBytes)
      for (let n = 0; n < 9; n++) triangles[filled++] = view.getFloat32(at + NORMAL_BYTES + 4 * n, true);
    if (filled === triangles.length) return triangles;
    rest = bytes.subarray(at);
    at = Math.max(0, at - bytes.length);
  }
  throw new SlicedFileError('truncated');
}

async function readText(chunks: Chunks): Promise<Triangles> {
  const corners = new Numbers();
  let last: string | undefined;
  // Some exporters write numbers in the computer's language.
  const decimal = (text = '') => Number(text.replace(',', '.'));
  await scanTokens(chunks, KEYWORD, ([, x, y, z, end]) => {
    if (x !== undefined) corners.push(decimal(x), decimal(y), decimal(z));
    last = end;
  });
  // A closed surface is whole even without `endsolid`.
  if (corners.length % 9 !== 0 || (last === undefined && measure(corners.values).isOpen))
    throw new SlicedFileError('truncated');
  return corners.values;
}

/** The rotations that turn each side down. They agree with `printedSize`. */
const TURNS: Record<Placement['down'], (point: Point) => Point> = {
  bottom: (point) => point,
  top: ([x, y, z]) => [x, -y, -z],
  front: ([x, y, z]) => [x, -z, y],
  back: ([x, y, z]) => [x, z, -y],
  left: ([x, y, z]) => [-z, y, x],
  right: ([x, y, z]) => [z, y, -x],
};

/** Turns and scales the triangles in place, and moves the lowest corner of their box to the origin. */
export function place(triangles: Triangles, { scalePercent, down }: Placement): void {
  move(triangles, TURNS[down]);
  const [left, front, bottom] = boundsOf(triangles).low;
  const scale = scalePercent / 100;
  move(triangles, ([x, y, z]) => [(x - left) * scale, (y - front) * scale, (z - bottom) * scale]);
}

/** A binary STL that holds nothing but the triangles. */
export function encodeStl(triangles: Triangles): Buffer {
  const count = triangles.length / 9;
  const bytes = Buffer.alloc(STL.headerBytes + STL.facetBytes * count);
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  bytes.write('PrintRaft');
  bytes.writeUInt32LE(count, STL.headerBytes - 4);
  for (let facet = 0; facet < count; facet++) {
    const at = STL.headerBytes + STL.facetBytes * facet;
    const normal = normalAt(triangles, 9 * facet);
    for (let n = 0; n < 12; n++)
      view.setFloat32(at + 4 * n, (n < 3 ? normal[n] : triangles[9 * facet + n - 3]) ?? 0, true);
  }
  // PrusaSlicer takes the file for text unless an early byte is above 127. This one is unused.
  bytes[STL.headerBytes + STL.facetBytes - 1] = 0x80;
  return bytes;
}
