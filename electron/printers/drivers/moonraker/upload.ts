/**
 * Uploads a file and reads it back. Moonraker's `checksum` covers only the stream that it received, and it names its
 * temporary file after the current second, so Moonrakers on one computer can store each other's uploads.
 */
import { createHash } from 'node:crypto';
import { addAbortSignal } from 'node:stream';
import { networkError } from '../address.ts';
import { DriverError, type Upload } from '../driver.ts';
import { type HttpClient, optionalJson, parseJson } from '../http.ts';
import { Metadata, Uploaded } from './messages.ts';

/** What `enable_object_processing` adds, which also comments out `M486`. See the package preprocess_cancellation. */
const OBJECT_LABELS =
  /^; Pre-Processed for Cancel-Object .*|^; \d+ known objects$|^; (?=M486)|EXCLUDE_OBJECT_(?:DEFINE|START|END) NAME=.*/;
/** What `enable_auto_analysis` adds or rewrites. See `post_process.rs` in klipper_estimator. */
const ESTIMATES =
  /^M73 .*|^; *(?:Processed by klipper_estimator|estimated printing time|(?:Print|Build) [Tt]ime:|[A-Z_.]*TIME[A-Z_]*:).*/;
const PROCESSED = new RegExp(`${OBJECT_LABELS.source}|${ESTIMATES.source}`, 'gm');
const SIGNATURE = /^; (?:Pre-Processed for Cancel-Object|Processed by klipper_estimator)/gm;
const MAX_LINE_LENGTH = 1024 * 1024;
/** Another upload may still be writing to the file. A download that is longer still is taken to be endless. */
const MAX_EXCESS_BYTES = 1024 ** 3;

/** Hashes G-code, in any chunks, without what Moonraker's processing changes. That includes line endings. */
class ProcessedHash {
  /** How many processors have signed the file. */
  signatures = 0;
  readonly #hash = createHash('sha256');
  #rest = '';

  update(chunk: Buffer): void {
    const text = this.#rest + chunk.toString('latin1').replaceAll('\r', '\n');
    const end =
      text.length > MAX_LINE_LENGTH && !text.includes('\n') ? text.length : text.lastIndexOf('\n') + 1;
    const lines = text.slice(0, end);
    this.#rest = text.slice(end);
    this.signatures += lines.match(SIGNATURE)?.length ?? 0;
    this.#hash.update(lines.replace(PROCESSED, '').replace(/\n\n+/g, '\n').replace(/^\n/, ''), 'latin1');
  }

  digest(): string {
    this.update(Buffer.from('\n'));
    return this.#hash.digest('hex');
  }
}

async function feed<Hash extends { update(chunk: Buffer): unknown }>(
  hash: Hash,
  file: Upload,
): Promise<Hash> {
  try {
    for await (const chunk of addAbortSignal(file.signal, await file.open())) hash.update(chunk as Buffer);
    return hash;
  } catch (error) {
    throw networkError(error);
  }
}

/** See `Driver.upload`. */
export async function upload(http: HttpClient, file: Upload): Promise<void> {
  if (file.format !== 'gcode') throw new DriverError('unsupportedFile');
  const checksum = (await feed(createHash('sha256'), file)).digest('hex');
  const form = { root: 'gcodes', checksum };
  const response = await http.request('POST', '/server/files/upload', { file, form });
  // Moonraker may name the cause only in its traceback.
  if (response.body.includes('No space left')) throw new DriverError('storageFull');
  // 500 is the answer when another Moonraker has taken the temporary file.
  const { body } = http.check(response, { 403: 'busy', 422: 'fileDiffers', 500: 'fileDiffers' });
  const { item } = parseJson(body, Uploaded);
  if (item.path !== file.name) throw new DriverError('badResponse');
  if (!(await isStored(http, file, checksum, item.size))) throw new DriverError('fileDiffers');
}

async function isStored(http: HttpClient, file: Upload, checksum: string, size: number | null) {
  const name = encodeURIComponent(file.name);
  const exact = createHash('sha256');
  const processed = size === file.sizeBytes ? null : new ProcessedHash();
  const response = await http.request('GET', `/server/files/gcodes/${name}`, {
    signal: file.signal,
    maxBytes: Math.max(size ?? 0, file.sizeBytes) + MAX_EXCESS_BYTES,
    onData(chunk) {
      exact.update(chunk);
      processed?.update(chunk);
    },
  });
  if ([403, 404, 405, 501].includes(response.status)) {
    // Without downloads, only the size can be compared.
    if (size === null || size === file.sizeBytes) return true;
    const metadata = optionalJson(
      await http.request('GET', `/server/files/metadata?filename=${name}`),
      Metadata,
    );
    return size > file.sizeBytes && Boolean(metadata?.file_processors?.length);
  }
  http.check(response);
  if (exact.digest('hex') === checksum) return true;
  if (processed === null) return false;
  const original = await feed(new ProcessedHash(), file);
  return processed.digest() === original.digest() && processed.signatures > original.signatures;
}
