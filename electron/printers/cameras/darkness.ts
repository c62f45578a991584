import { decode } from 'jpeg-js';

/** A pixel is lit above this brightness, of 255. A sensor's noise in the dark stays below it. */
const LIT = 40;
/** A clock in the corner or a status light covers less of a picture than this share, and a lit bed covers more. */
const MIN_LIT_SHARE = 0.05;
/** Enough for 4K. A larger picture would take too much memory. */
const MAX_MEGAPIXELS = 10;

/** Whether a JPEG is too dark to show a print. One that cannot be decoded is not, since a detector may still read it. */
export function isDark(jpeg: Uint8Array): boolean {
  let data: Uint8Array;
  try {
    ({ data } = decode(jpeg, { useTArray: true, formatAsRGBA: false, maxResolutionInMP: MAX_MEGAPIXELS }));
  } catch {
    return false;
  }
  let lit = 0;
  for (let at = 0; at < data.length; at += 3)
    if (Math.max(data[at] ?? 0, data[at + 1] ?? 0, data[at + 2] ?? 0) > LIT) lit += 1;
  return lit < (MIN_LIT_SHARE * data.length) / 3;
}
