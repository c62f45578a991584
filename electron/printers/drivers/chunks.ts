/** For protocols that take a file in pieces, with its MD5. */
import { createHash } from 'node:crypto';
import { addAbortSignal } from 'node:stream';
import { networkError } from './address.ts';
import { DriverError, type Upload } from './driver.ts';

const CHUNK_BYTES = 1024 * 1024;

/** Yields 1 MiB at a time. If the file is empty or has another size, it throws `fileMissing` before the last chunk. */
export async function* chunksOf({ open, sizeBytes, signal }: Upload): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  let total = 0;
  try {
    for await (const bytes of addAbortSignal(signal, await open()) as AsyncIterable<Uint8Array>) {
      total += bytes.length;
      rest = Buffer.concat([rest, bytes]);
      for (; rest.length > CHUNK_BYTES; rest = rest.subarray(CHUNK_BYTES))
        yield rest.subarray(0, CHUNK_BYTES);
    }
  } catch (error) {
    throw networkError(error);
  }
  if (total !== sizeBytes || total === 0) throw new DriverError('fileMissing');
  yield rest;
}

/** The file's MD5, in hexadecimal. */
export async function md5Of(file: Upload): Promise<string> {
  const hash = createHash('md5');
  for await (const chunk of chunksOf(file)) hash.update(chunk);
  return hash.digest('hex');
}
