/** Recognises JPEG images and splits MJPEG streams. Images are never decoded on the workstation. */
import { DriverError } from '../drivers/driver.ts';

export const MAX_FRAME_BYTES = 2 * 1024 * 1024;
const MAX_HEADER_BYTES = 4096;

export const isJpegFrame = (bytes: Uint8Array): boolean =>
  bytes.length <= MAX_FRAME_BYTES && bytes[0] === 0xff && bytes[1] === 0xd8 && bytes[2] === 0xff;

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
