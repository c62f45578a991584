/** Checks a camera's images and splits MJPEG streams. A camera's own images are passed on as they are. */
import { imageSize } from 'image-size';
import type { Picture } from '#shared/contract/print-files.ts';
import { DriverError } from '../drivers/driver.ts';
import { toPicture } from '../drivers/picture.ts';

/** Enough for a 4K JPEG of high quality. */
export const MAX_FRAME_BYTES = 8 * 1024 * 1024;
const MAX_HEADER_BYTES = 4096;

/** A small file can declare a picture that takes a browser gigabytes to show. */
const MAX_PIXELS = 40_000_000;
/** The most markers to scan. A real image has a few dozen before its frame header. */
const MAX_MARKERS = 1_000;

/** The size that the first frame header declares (ITU-T T.81, B.2.2), or 0 if there is none. */
function jpegPixels(bytes: Uint8Array): number {
  const word = (at: number) => 256 * (bytes[at] ?? 0) + (bytes[at + 1] ?? 0);
  // As in a browser, anything between the segments is skipped.
  for (let at = bytes.indexOf(0xff, 2), count = 0; at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    if (++count > MAX_MARKERS) return Infinity;
    const marker = bytes[at + 1] ?? 0;
    if (marker >> 4 === 0xc && ![0xc4, 0xc8, 0xcc].includes(marker)) return word(at + 5) * word(at + 7);
    const hasLength = marker >= 0xc0 && marker < 0xff && (marker < 0xd0 || marker > 0xd9);
    if (hasLength) at += 1 + word(at + 2);
  }
  return 0;
}

function pixelsOf({ type, bytes }: Picture): number {
  // `imageSize` gives up on the sloppy JPEG images that browsers accept.
  if (type === 'image/jpeg') return jpegPixels(bytes);
  try {
    const { width, height } = imageSize(bytes);
    return width * height;
  } catch {
    return Infinity;
  }
}

/** Returns null unless the bytes are a picture that is small enough to pass on. */
export function toFrame(bytes: Uint8Array): Picture | null {
  const picture = bytes.length <= MAX_FRAME_BYTES ? toPicture(bytes) : null;
  return picture !== null && pixelsOf(picture) <= MAX_PIXELS ? picture : null;
}

/** Yields the parts of a `multipart/x-mixed-replace` body. Throws `badResponse` if one is too large. */
export async function* splitMjpeg(body: AsyncIterable<Buffer>, boundary: string): AsyncGenerator<Buffer> {
  // Some cameras include the dashes in the declared boundary.
  const delimiter = `\r\n--${boundary.replace(/^--/, '')}`;
  let buffer = Buffer.alloc(0);
  let size = 0;
  for await (const chunk of body) {
    let searched = Math.max(0, size - delimiter.length);
    if (size + chunk.length > buffer.length) buffer = Buffer.concat([buffer], 2 * (size + chunk.length));
    size += chunk.copy(buffer, size);
    let rest = buffer.subarray(0, size);
    for (;;) {
      // Skip the line breaks that end the previous part.
      const headerEnd = rest.subarray(0, MAX_HEADER_BYTES).indexOf('\r\n\r\n', 4);
      if (headerEnd < 0) break;
      const start = headerEnd + 4;
      const length = /^content-length: *(\d+)/im.exec(rest.toString('latin1', 0, headerEnd))?.[1];
      const end =
        length === undefined ? rest.indexOf(delimiter, Math.max(start, searched)) : start + Number(length);
      if (end < 0 || end > rest.length) break;
      yield Buffer.from(rest.subarray(start, end));
      rest = rest.subarray(end);
      searched = 0;
    }
    if (rest.length > MAX_FRAME_BYTES + MAX_HEADER_BYTES) throw new DriverError('badResponse');
    if (rest.length < size) size = rest.copy(buffer);
  }
}
