/** Recognises a model by its content. `electron/files/models/` reads it. */
import type { MODEL_FORMATS } from '#shared/domain/files/schema.ts';

/** A binary STL has 80 bytes of text and a triangle count, and then its facets. */
export const STL = { headerBytes: 84, facetBytes: 50 } as const;

/** The number of triangles that a binary STL should have, even if it is cut short. Null for any other file. */
export function binaryStlTriangles(start: Buffer, size: number): number | null {
  if (size < STL.headerBytes) return null;
  // A program that streams its output may leave the count at 0. In text, it is over 150 million.
  const count = start.readUInt32LE(STL.headerBytes - 4) || (size - STL.headerBytes) / STL.facetBytes;
  const expected = STL.headerBytes + STL.facetBytes * count;
  if (!Number.isInteger(count) || count > 1e8) return null;
  if (size >= expected && size <= expected + 1024) return count;
  // The size proves nothing, so the first facet has to start with a normal.
  if (start.length < STL.headerBytes + STL.facetBytes) return null;
  const length = Math.hypot(...[0, 4, 8].map((at) => start.readFloatLE(STL.headerBytes + at)));
  return length === 0 || Math.abs(length - 1) < 0.01 ? count : null;
}

/** @param start the first bytes, enough to get past a long comment */
export function modelFormat(start: Buffer, size: number): (typeof MODEL_FORMATS)[number] | null {
  if (binaryStlTriangles(start, size) !== null) return 'stl';
  const text = start.toString('latin1').replace(/^\xef\xbb\xbf/, '');
  const [, firstWord = ''] = /^[ \t]*([^#\s]\S{0,20})/m.exec(text) ?? [];
  if (/^solid/i.test(firstWord)) return 'stl';
  if (/^(?:ISO-10303-21|\/\*)/.test(firstWord) && text.includes('ISO-10303-21;')) return 'step';
  return /^(?:v[nt]?|[ogs]|mtllib|usemtl)$/.test(firstWord) && /^[ \t]*v[ \t]+[-+.\d]/m.test(text)
    ? 'obj'
    : null;
}
