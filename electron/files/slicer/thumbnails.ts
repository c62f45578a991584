/** Finds the pictures in a sliced file and picks one that a browser can show. */
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { imageSize } from 'image-size';
import { PNG } from 'pngjs';
import qoi from 'qoijs';

export interface Thumbnail {
  type: 'image/png' | 'image/jpeg';
  bytes: Uint8Array;
}

export const MAX_IMAGE_BYTES = 1024 * 1024;
export const MAX_IMAGES = 16;

/** QOI has a lower limit because it is converted on the event loop. The others are never decoded here. */
const FORMATS = [
  { type: 'image/png', magic: '\x89PNG', maxPixels: 2048 * 2048 },
  { type: 'image/jpeg', magic: '\xff\xd8\xff', maxPixels: 2048 * 2048 },
  { type: 'image/qoi', magic: 'qoif', maxPixels: 800 * 600 },
] as const;

const IMAGE_MARKER = /^; ?(?:thumbnail(?:_\w{3})?|png|jpg) (begin|end)\b.*/gim;
const DATA_URL = /^; ?thumbnail: ?data:image\/\w{3,4};base64,(.*)/im;

/** Decodes the base64 images in G-code comments. */
export function embeddedImages(gcode: string): Buffer[] {
  const encoded = DATA_URL.exec(gcode)?.slice(1) ?? [];
  let start: number | undefined;
  for (const marker of gcode.matchAll(IMAGE_MARKER)) {
    if (marker[1] === 'end' && start !== undefined) encoded.push(gcode.slice(start, marker.index));
    if (encoded.length === MAX_IMAGES) break;
    start = marker[1] === 'begin' ? marker.index + marker[0].length : undefined;
  }
  return encoded.map((text) => Buffer.from(text.replace(/[;\s]+/g, ''), 'base64'));
}

function measure(bytes: Buffer) {
  const format = FORMATS.find(({ magic }) => bytes.toString('latin1', 0, magic.length) === magic);
  if (!format || bytes.length > MAX_IMAGE_BYTES) return undefined;
  if (format.type === 'image/png' && !bytes.includes('IEND')) return undefined;
  try {
    const { width, height } =
      format.type === 'image/qoi'
        ? { width: bytes.readUInt32BE(4), height: bytes.readUInt32BE(8) }
        : imageSize(bytes.subarray(0, 16 * 1024));
    const pixels = width * height;
    const fits = pixels > 0 && pixels <= format.maxPixels && Math.max(width, height) <= 4096;
    return fits ? { type: format.type, bytes, pixels } : undefined;
  } catch {
    return undefined;
  }
}

export function encodePng(width: number, height: number, rgba: ArrayLike<number>): Promise<Buffer> {
  // By default, the encoder tries all five filters on every row.
  const png = new PNG({ width, height, filterType: 1 });
  png.data.set(rgba);
  return buffer(png.pack().pipe(new PassThrough()));
}

async function qoiToPng(bytes: Buffer): Promise<Buffer> {
  const { width, height, data } = qoi.decode(bytes.buffer, bytes.byteOffset, bytes.length, 4);
  return encodePng(width, height, data);
}

/** The largest usable image. A damaged picture is no reason to refuse a file, so this never throws. */
export async function bestThumbnail(images: readonly Buffer[]): Promise<Thumbnail | undefined> {
  const candidates = images.flatMap((bytes) => measure(bytes) ?? []).sort((a, b) => b.pixels - a.pixels);
  for (const { type, bytes } of candidates) {
    if (type !== 'image/qoi') return { type, bytes };
    const png = await qoiToPng(bytes).catch(() => undefined);
    if (png && png.length <= MAX_IMAGE_BYTES) return { type: 'image/png', bytes: png };
  }
  return undefined;
}
