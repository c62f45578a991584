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
/** What Happy Hare adds. It also rewrites tool changes and fills in placeholders. See its `mmu_server.py`. */
const CHANGER_NOTES = /^; processed by HappyHare$|; referenced_tools = [\d,]*$|_MMU_STEP_SET_ACTION .*/;
const TOOL_CHANGE = /^(?:T(\d+)[ \t]*(?:;.*)?|MMU_CHANGE_TOOL TOOL=(\d+)(?: NEXT_POS="[-\d.,]*")? ; T\d+)$/gm;
const BEFORE_PLACEHOLDER = /^\w[^!\n]*(?=![a-z_]+!)/gm;
const PROCESSED = new RegExp(
  [OBJECT_LABELS, ESTIMATES, CHANGER_NOTES].map(({ source }) => source).join('|'),
  'gm',
);
const SIGNATURE =
  /^; (?:Pre-Processed for Cancel-Object|Processed by klipper_estimator|processed by HappyHare)/gm;
const MAX_TEMPLATES = 32;
const MAX_LINE_LENGTH = 1024 * 1024;
/** Another upload may still be writing to the file. A download that is longer still is taken to be endless. */
const MAX_EXCESS_BYTES = 1024 ** 3;

/** Hashes G-code, in any chunks, without what Moonraker's processing changes. That includes line endings. */
class ProcessedHash {
  /** How many processors have signed the file. */
  signatures = 0;
  readonly #hash = createHash('sha256');
  readonly #original: ProcessedHash | undefined;
  /** How the lines with placeholders begin, as patterns. The rest of such a line is not compared. */
  readonly #templates = new Set<string>();
  #tool = '';
  #rest = '';

  /** @param original the hash of the file before it was processed, unless this is that */
  constructor(original?: ProcessedHash) {
    this.#original = original;
  }

  update(chunk: Buffer): void {
    const text = this.#rest + chunk.toString('latin1').replaceAll('\r', '\n');
    const end =
      text.length > MAX_LINE_LENGTH && !text.includes('\n') ? text.length : text.lastIndexOf('\n') + 1;
    const lines = text.slice(0, end);
    this.#rest = text.slice(end);
    this.signatures += lines.match(SIGNATURE)?.length ?? 0;
    const kept = this.#withoutPlaceholders(lines)
      .replace(PROCESSED, '')
      .replace(TOOL_CHANGE, (_, plain?: string, rewritten?: string) =>
        this.#select(plain ?? rewritten ?? ''),
      );
    this.#hash.update(kept.replace(/\n\n+/g, '\n').replace(/^\n/, ''), 'latin1');
  }

  digest(): string {
    this.update(Buffer.from('\n'));
    return this.#hash.digest('hex');
  }

  #withoutPlaceholders(lines: string): string {
    const templates = (this.#original ?? this).#templates;
    if (this.#original === undefined && lines.includes('!'))
      for (const start of lines.match(BEFORE_PLACEHOLDER) ?? [])
        if (templates.size < MAX_TEMPLATES) templates.add(start.replace(/\W/g, '\\$&'));
    return templates.size === 0
      ? lines
      : lines.replace(new RegExp(`^(${[...templates].join('|')}).*`, 'gm'), '$1');
  }

  /** Happy Hare repeats a tool change that no move follows. */
  #select(tool: string): string {
    if (tool === this.#tool) return '';
    this.#tool = tool;
    return `T${tool}`;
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
  const original = size === file.sizeBytes ? null : await feed(new ProcessedHash(), file);
  const processed = original && new ProcessedHash(original);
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
  if (original === null || processed === null) return false;
  return processed.digest() === original.digest() && processed.signatures > original.signatures;
}
