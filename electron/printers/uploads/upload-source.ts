/** What is sent to a printer: a library file, or one plate's G-code from it, with any ejection snippet. */
import { Readable } from 'node:stream';
import type { LibraryFile } from '#shared/domain/model.ts';
import type { AttemptedPrint } from '#shared/domain/prints/schema.ts';
import type { PrintableFiles } from '../../api/library-interface.ts';
import { endOfCommands, withText } from '../../files/slicer/add-text.ts';
import type { Upload } from '../drivers/driver.ts';

type Source = Pick<Upload, 'format' | 'sizeBytes' | 'open'>;

/**
 * Returns the content to upload. It depends only on the file and the attempt, so every owner sends the same bytes. This
 * function and `open` reject if the file cannot be read.
 */
export async function uploadSource(
  library: PrintableFiles,
  file: LibraryFile,
  { attempt, plateIndex }: AttemptedPrint,
): Promise<Source> {
  // The format was chosen together with the name. The traits may have changed since.
  const format = attempt.fileName.endsWith('.gcode') ? 'gcode' : file.format;
  const text = attempt.ejection?.addedText ?? '';
  const plate = plateIndex ?? 1;
  if (text === '' && format === file.format)
    return {
      format,
      sizeBytes: file.sizeBytes,
      open: async () => (await library.openContent(file.id)).stream,
    };
  if (format === '3mf') {
    const open = () => library.openPackage(file.id, plate, text);
    // Printers need the size first, and the only way to learn it is to compress the package once.
    let sizeBytes = 0;
    for await (const chunk of (await open()) as AsyncIterable<Buffer>) sizeBytes += chunk.length;
    return { format, sizeBytes, open };
  }
  const unpack = async () => (await library.openGcode(file.id, plate)).stream;
  const { sizeBytes, stream } = await library.openGcode(file.id, plate);
  if (text === '') {
    stream.destroy();
    return { format, sizeBytes, open: unpack };
  }
  const at = await endOfCommands(stream, false);
  const open = async () => {
    const original = await unpack();
    return Readable.from(withText(original, at, text), { objectMode: false }).on('close', () =>
      original.destroy(),
    );
  };
  return { format, sizeBytes: sizeBytes + Buffer.byteLength(text), open };
}
