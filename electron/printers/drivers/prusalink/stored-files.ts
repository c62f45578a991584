/** Describes and fetches the files that anyone has printed. */
import type { Readable } from 'node:stream';
import { type Download, DriverError, type StoredFileInfo } from '../driver.ts';
import { encodePath, type HttpClient, parseJson } from '../http.ts';
import { FileInfo } from './messages.ts';
import type { Reader } from './reader.ts';

const MAX_THUMBNAIL_BYTES = 4 * 1024 * 1024;

export class StoredFiles {
  readonly #http: HttpClient;
  readonly #reader: Reader;
  readonly #streams = new Set<Readable>();
  #others = 0;

  constructor(http: HttpClient, reader: Reader) {
    this.#http = http;
    this.#reader = reader;
  }

  /** Runs an operation that needs the printer's slow link, or a file that may be open. Any download fails with `busy`. */
  async giveWayTo(operation: () => Promise<void>): Promise<void> {
    this.#others += 1;
    for (const stream of this.#streams) stream.destroy(new DriverError('busy'));
    await operation().finally(() => (this.#others -= 1));
  }

  /** Buddy has no `meta`. For a file on the SD card, the Pi has only what the name tells. */
  async describe(name: string): Promise<StoredFileInfo> {
    const { size, meta, refs } = await this.#find(name);
    // The Pi offers the picture that is closest to 640 × 480, even if that is a QOI.
    const picture = refs?.thumbnail?.endsWith('.qoi') ? null : refs?.thumbnail;
    return {
      sizeBytes: size,
      estimateSeconds: meta?.estimateSeconds ?? null,
      filaments: meta?.filaments ?? [],
      thumbnail: picture ? () => this.#readPicture(picture) : null,
    };
  }

  async download(name: string, signal: AbortSignal): Promise<Download> {
    if (this.#others > 0) throw new DriverError('busy');
    const { size, refs } = await this.#find(name);
    if (!refs?.download) throw new DriverError('fileMissing');
    const { stream, sizeBytes } = await this.#http.download(encodePath(refs.download), {
      headers: { Accept: '*/*' },
      signal,
      // Buddy serves a file from Prusa Connect only once its print has ended (Prusa-Firmware-Buddy, issue 4744).
      problems: this.#reader.jobFile === name ? { 404: 'busy' } : {},
    });
    if (this.#others > 0) {
      stream.destroy();
      throw new DriverError('busy');
    }
    this.#streams.add(stream);
    stream.on('error', () => undefined).on('close', () => this.#streams.delete(stream));
    // Buddy cuts a long name short.
    const extension = /\.bgc(ode)?$/i.test(refs.download) ? '.bgcode' : '.gcode';
    const fileName = /\.(b?gcode|bgc|gco?|g)$/i.test(name) ? name : name + extension;
    return { fileName, sizeBytes: sizeBytes ?? size, stream };
  }

  /** A report has only the name. The job has told the folder, and any other file is looked for among the uploads. */
  async #find(name: string): Promise<FileInfo> {
    const printed = this.#reader.printed.get(name);
    const path = printed?.path ?? `${this.#reader.storageName}/${name}`;
    if (path.split('/').includes('..')) throw new DriverError('fileMissing');
    const response = await this.#http.request('GET', `/api/v1/files/${encodePath(path)}`);
    if (response.status === 404 && printed && this.#reader.jobFile === name) return printed;
    const info = parseJson(this.#http.check(response, { 404: 'fileMissing' }).body, FileInfo);
    // The file may have been replaced since, and Buddy gives the short name of a deleted file to the next.
    const isReplaced = (printed?.size ?? info.size) !== (info.size ?? printed?.size ?? null);
    if (isReplaced || (printed && info.display_name?.startsWith(name) === false))
      throw new DriverError('fileMissing');
    return info;
  }

  async #readPicture(path: string): Promise<Uint8Array> {
    const request = { headers: { Accept: 'image/*' }, maxBytes: MAX_THUMBNAIL_BYTES };
    const response = await this.#http.request('GET', encodePath(path), request);
    return this.#http.check(response, { 404: 'fileMissing' }).body;
  }
}
