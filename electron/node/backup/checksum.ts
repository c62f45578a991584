/** A backup ends with the SHA-256 of all its other bytes, in hex, as the ZIP comment. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';

export const CHECKSUM_BYTES = 64;

/** Replaces the last `CHECKSUM_BYTES` of `source` with the checksum. */
export async function* withChecksum(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let tail = Buffer.alloc(0);
  for await (const chunk of source) {
    const bytes = Buffer.concat([tail, chunk]);
    const body = bytes.subarray(0, -CHECKSUM_BYTES);
    tail = bytes.subarray(body.length);
    hash.update(body);
    if (body.length > 0) yield body;
  }
  yield Buffer.from(hash.digest('hex'));
}

/** Reads the whole file. Rejects with the system error. */
export async function matchesChecksum(path: string): Promise<boolean> {
  const start = (await stat(path)).size - CHECKSUM_BYTES;
  if (start <= 0) return false;
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path, { end: start - 1 })) hash.update(chunk as Buffer);
  return hash.digest('hex') === (await text(createReadStream(path, { start })));
}
