/** Streams the file of a multipart form into the library. */
import type { IncomingMessage } from 'node:http';
import { finished } from 'node:stream';
import { Busboy } from '@fastify/busboy';
import type { LibraryFile } from '#shared/domain/model.ts';
import { type Library, LibraryError } from '../../api/library-interface.ts';
import { HttpError } from '../errors.ts';

export type UploadForm = Readonly<{
  /** The file name as sent. The library may already have the file under another name. */
  name: string;
  file: LibraryFile;
  fields: Readonly<Record<string, string>>;
}>;

const LIMITS = { files: 1, fields: 16, fieldSize: 1024 };
const noFile = () => new HttpError(400, 'The upload must be a multipart form with a field named "file".');

/** Fields may come before or after the file. Rejects with HttpError, or like `Library.add`. */
export async function receiveForm(request: IncomingMessage, library: Library): Promise<UploadForm> {
  const parser = createParser(request);
  const fields = new Map<string, string>();
  try {
    const upload = await new Promise<Omit<UploadForm, 'fields'>>((resolve, reject) => {
      let adding: Promise<Omit<UploadForm, 'fields'>> | undefined;
      let abort: (error: Error) => void = reject;
      const interrupt = () => {
        const error = new LibraryError('uploadInterrupted');
        abort(error);
        reject(error);
      };
      parser.on('field', (name, value) => fields.set(name, value));
      parser.on('file', (field, stream, name: string | undefined) => {
        stream.on('error', interrupt);
        if (field !== 'file' || name === undefined) return reject(noFile());
        abort = (error) => stream.destroy(error);
        adding = library.add(name, stream).then(({ file }) => ({ name, file }));
        adding.catch(reject);
      });
      parser.on('finish', () => (adding === undefined ? reject(noFile()) : resolve(adding)));
      parser.on('error', interrupt);
      finished(request, (error) => error && interrupt());
      request.pipe(parser);
    });
    return { ...upload, fields: Object.fromEntries(fields) };
  } finally {
    // A slicer may read an error only after it has sent the whole body.
    request.unpipe(parser).resume();
  }
}

function createParser({ headers }: IncomingMessage) {
  const type = headers['content-type'] ?? '';
  try {
    return new Busboy({ headers: { 'content-type': type }, limits: LIMITS });
  } catch {
    throw noFile();
  }
}
