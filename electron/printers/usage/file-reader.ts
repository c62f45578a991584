/** Reads a file that is on a printer. */
import { type InspectedFile, LibraryError, type PrintableFiles } from '../../api/library-interface.ts';
import { type Driver, DriverError } from '../drivers/driver.ts';

/** A larger file would occupy a printer's network for too long. */
const MAX_BYTES = 300_000_000;

/** Returns null if the file is too large or cannot be understood. Rejects with DriverError. */
export async function inspectOnPrinter(
  library: PrintableFiles,
  driver: Driver,
  name: string,
  plateIndex: number | null,
  signal: AbortSignal,
): Promise<InspectedFile | null> {
  if (driver.download === undefined) return null;
  const { fileName, sizeBytes, stream } = await driver.download(name, signal);
  try {
    return (sizeBytes ?? 0) > MAX_BYTES ? null : await library.inspect(fileName, limited(stream), plateIndex);
  } catch (cause) {
    if (cause instanceof LibraryError && cause.code !== 'uploadInterrupted') return null;
    throw new DriverError('unreachable', '', { cause });
  } finally {
    stream.destroy();
  }
}

async function* limited(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const chunk of source) {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) throw new LibraryError('fileTooLarge');
    yield chunk;
  }
}
