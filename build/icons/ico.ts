/** Windows .ico container with PNG images (supported since Vista). */
import type { Bitmap } from './draw.ts';

const HEADER = 6;
const ENTRY = 16;
/** One byte holds a width or height; 256 is written as 0. */
const LARGEST = 256;

/** Encodes an .ico file. Throws RangeError for an image larger than 256 pixels. */
export function encodeIco(images: readonly Bitmap[]): Uint8Array {
  const directory = Buffer.alloc(HEADER + ENTRY * images.length);
  directory.writeUInt16LE(1, 2); // 1: icons, not cursors
  directory.writeUInt16LE(images.length, 4);
  let offset = directory.length;
  for (const [n, { size, png }] of images.entries()) {
    if (size > LARGEST) throw new RangeError(`an .ico file cannot hold an image of ${size} pixels`);
    const entry = HEADER + ENTRY * n;
    directory.writeUInt8(size % LARGEST, entry);
    directory.writeUInt8(size % LARGEST, entry + 1);
    directory.writeUInt16LE(1, entry + 4); // colour planes
    directory.writeUInt16LE(32, entry + 6); // bits per pixel
    directory.writeUInt32LE(png.length, entry + 8);
    directory.writeUInt32LE(offset, entry + 12);
    offset += png.length;
  }
  return Buffer.concat([directory, ...images.map(({ png }) => png)]);
}
