/** Opens a ZIP file that may be hostile. */
import { type FileHandle, open } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { fromRandomAccessReaderPromise, type Options, RandomAccessReader, type ZipFile } from 'yauzl';

const CHUNK_BYTES = 64 * 1024;
type Callback = (error: Error | null) => void;

/** yauzl's own reader passes any offset in the file on to `fs.read`, which throws where nobody can catch it. */
class CheckedReader extends RandomAccessReader {
  readonly #file: FileHandle;

  constructor(file: FileHandle) {
    super();
    this.#file = file;
  }

  override read(buffer: Buffer, offset: number, length: number, position: number, callback: Callback): void {
    this.#fill(buffer.subarray(offset, offset + length), position).then(() => callback(null), callback);
  }

  override createReadStream({ start, end }: { start: number; end: number }): Readable {
    return Readable.from(this.#chunks(start, end), { objectMode: false });
  }

  /** Nothing was written, so a failure to close loses nothing. */
  override close(callback: Callback): void {
    const done = () => callback(null);
    this.#file.close().then(done, done);
  }

  async *#chunks(start: number, end: number): AsyncGenerator<Buffer> {
    for (let at = start; at < end; at += CHUNK_BYTES)
      yield await this.#fill(Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - at)), at);
  }

  async #fill(buffer: Buffer, position: number): Promise<Buffer> {
    if (position < 0 || !Number.isSafeInteger(position)) throw new Error(`Invalid offset ${position}.`);
    for (let filled = 0; filled < buffer.length;) {
      const { bytesRead } = await this.#file.read(buffer, filled, buffer.length - filled, position + filled);
      if (bytesRead === 0) throw new Error('The file ends too early.');
      filled += bytesRead;
    }
    return buffer;
  }
}

/** The caller must close it, after reading its streams. */
export async function openZip(path: string, options: Pick<Options, 'decodeStrings'> = {}): Promise<ZipFile> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    return await fromRandomAccessReaderPromise(new CheckedReader(file), size, {
      ...options,
      autoClose: false,
    });
  } catch (error) {
    await file.close();
    throw error;
  }
}
