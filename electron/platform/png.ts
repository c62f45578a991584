import { PNG, type PNGWithMetadata } from 'pngjs';

/** pngjs goes by the last of several headers, and inflates an interlaced picture without any limit. */
function isCheapToDecode(png: Buffer, maxSidePixels: number): boolean {
  const width = png.readUInt32BE(16);
  const height = png.readUInt32BE(20);
  const isInterlaced = png[28] !== 0;
  return png.lastIndexOf('IHDR') === 12 && !isInterlaced && Math.max(width, height) <= maxSidePixels;
}

/** Decodes an untrusted PNG to RGBA. Null if it is damaged, interlaced or too large. */
export function decodePng(png: Buffer, maxSidePixels: number): PNGWithMetadata | null {
  try {
    return isCheapToDecode(png, maxSidePixels) ? PNG.sync.read(png) : null;
  } catch {
    return null;
  }
}
