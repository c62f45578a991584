import { decode } from 'jpeg-js';
import type { Picture } from '#shared/contract/print-files.ts';
import { decodePng } from '../../platform/png.ts';

/** A pixel is lit above this brightness, of 255. A sensor's noise in the dark stays below it. */
const LIT = 40;
/** A clock in the corner or a status light covers less of a picture than this share, and a lit bed covers more. */
const MIN_LIT_SHARE = 0.05;
/** Enough for 4K. A larger picture would take too much memory. */
const MAX_JPEG_MEGAPIXELS = 10;
const MAX_PNG_SIDE_PIXELS = 4096;

/** A picture's pixels in RGBA, or null. The detector takes only these two formats. */
function pixelsOf({ type, bytes }: Picture): Uint8Array | null {
  if (type === 'image/png') return decodePng(Buffer.from(bytes), MAX_PNG_SIDE_PIXELS)?.data ?? null;
  try {
    return decode(bytes, { useTArray: true, maxResolutionInMP: MAX_JPEG_MEGAPIXELS }).data;
  } catch {
    return null;
  }
}

/** Whether a picture is too dark to show a print. One that cannot be decoded is not, since a detector may still read it. */
export function isDark(picture: Picture): boolean {
  const pixels = pixelsOf(picture);
  if (pixels === null) return false;
  let lit = 0;
  for (let at = 0; at < pixels.length; at += 4)
    if (Math.max(pixels[at] ?? 0, pixels[at + 1] ?? 0, pixels[at + 2] ?? 0) > LIT) lit += 1;
  return lit < (MIN_LIT_SHARE * pixels.length) / 4;
}
