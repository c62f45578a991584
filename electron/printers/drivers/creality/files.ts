/** The printer's files. They travel over HTTP, and are listed and deleted over the WebSocket. */
import { createHash } from 'node:crypto';
import { readJson } from '../../../platform/json.ts';
import { networkError } from '../address.ts';
import { type Download, DriverError, type StoredFileInfo, type Upload } from '../driver.ts';
import { fetchPicture } from '../host-records.ts';
import { encodePath, type HttpClient } from '../http.ts';
import { type ListedFile, nameOf, UploadAnswer } from './messages.ts';
import type { Session } from './session.ts';

/** The list follows a change only once the printer has read the file. */
const MAX_LOOKS = 25;
/** Room for the multipart header and boundary, which an Ender-3 V3 KE stores with the file. */
const MAX_WRAPPER_BYTES = 1024;

export class Files {
  readonly #session: Session;
  readonly #http: HttpClient;

  constructor(session: Session, http: HttpClient) {
    this.#session = session;
    this.#http = http;
  }

  /** Undefined if there is no such file, and null if the printer does not list its files. */
  async find(name: string): Promise<ListedFile | null | undefined> {
    const files = await this.#session.files();
    return files && files.find(({ path }) => nameOf(path) === name);
  }

  /** A printer may answer OK and keep nothing, so the file must appear in its list, and is then read back. */
  async upload(file: Upload): Promise<void> {
    const { name, sizeBytes, signal } = file;
    const response = await this.#http.request('POST', `/upload/${encodePath(name)}`, { file, form: {} });
    const answer = UploadAnswer.safeParse(readJson(this.#http.check(response).body)).data;
    if (answer && answer.code !== 200 && answer.code !== 0)
      throw new DriverError('refused', answer.message ?? String(answer.code));
    const isComplete = (entry?: ListedFile) =>
      entry !== undefined && (entry.file_size ?? Infinity) >= sizeBytes;
    const listed = await this.#lookUntil(name, (entry) => signal.aborted || isComplete(entry));
    if (listed === undefined) throw new DriverError('fileDiffers');
    const listedBytes = listed?.file_size ?? null;
    const isIntact = (await this.#readBack(file, listedBytes)) ?? (listedBytes ?? sizeBytes) === sizeBytes;
    if (!isIntact) throw new DriverError('fileDiffers');
  }

  async remove(name: string): Promise<void> {
    const file = await this.find(name);
    if (file === undefined) return;
    if (file === null) throw new DriverError('timeout');
    // The firmware would delete the file even while it is being printed.
    const { isOpen, status } = this.#session.tracker;
    if (isOpen && status.printFileName === file.path) throw new DriverError('busy');
    this.#session.set({ opGcodeFile: `deleteprt:${file.path}` });
    if ((await this.#lookUntil(name, (listed) => !listed)) !== undefined) throw new DriverError('noEffect');
  }

  async describe(name: string): Promise<StoredFileInfo> {
    const file = await this.find(name);
    if (!file) throw new DriverError('fileMissing');
    // `humbnail` is the firmware's own spelling.
    const picture = `/downloads/humbnail/${encodePath(name.replace(/^.*\/|\.gcode$/gi, ''))}.png`;
    return {
      sizeBytes: file.file_size,
      estimateSeconds: file.timeCost || null,
      filaments: [],
      thumbnail: () => fetchPicture(this.#http, picture),
    };
  }

  async download(name: string, signal: AbortSignal): Promise<Download> {
    if (name.split('/').some((part) => part === '' || part === '..')) throw new DriverError('fileMissing');
    const download = await this.#http.download(`/downloads/gcode/${encodePath(name)}`, { signal });
    return { ...download, fileName: name.slice(name.lastIndexOf('/') + 1) };
  }

  /** Returns the last result of `find`, whether or not it is the one awaited. */
  async #lookUntil(name: string, isAwaited: (file?: ListedFile) => boolean) {
    for (let looks = 1; ; looks++) {
      const file = await this.find(name);
      if (file === null || isAwaited(file) || looks === MAX_LOOKS) return file;
      await this.#session.wait();
    }
  }

  /** Whether the printer's copy is the file. Null if it does not serve that copy. */
  async #readBack(file: Upload, listedBytes: number | null): Promise<boolean | null> {
    const copy = await this.download(file.name, file.signal).catch((error: unknown) => {
      if (['timeout', 'unreachable'].includes(networkError(error).code)) throw error;
    });
    if (copy === undefined) return null;
    try {
      // A web server may answer any unknown path with its start page.
      if (listedBytes !== null && (copy.sizeBytes ?? listedBytes) !== listedBytes) return null;
      const stored = await hashOf(copy.stream, file.sizeBytes);
      return stored !== null && stored === (await hashOf(await file.open(), file.sizeBytes));
    } finally {
      copy.stream.destroy();
    }
  }
}

/** Hashes a file without any multipart wrapper. Null if it does not have that size. */
async function hashOf(chunks: AsyncIterable<Buffer>, sizeBytes: number): Promise<string | null> {
  const hash = createHash('sha256');
  let head = Buffer.alloc(0);
  let wrapperBytes = 0;
  let bytes: number | null = null;
  for await (let chunk of chunks) {
    if (bytes === null) {
      head = Buffer.concat([head, chunk]);
      if (head.length < Math.min(sizeBytes, MAX_WRAPPER_BYTES)) continue;
      const wrapper = /^--.+\r\n(?:Content-.+\r\n)+\r\n/.exec(head.toString('latin1', 0, MAX_WRAPPER_BYTES));
      wrapperBytes = wrapper?.[0].length ?? 0;
      chunk = head.subarray(wrapperBytes);
      bytes = 0;
    }
    hash.update(chunk.subarray(0, Math.max(0, sizeBytes - bytes)));
    bytes += chunk.length;
    // The closing boundary is shorter than the header.
    if (bytes > sizeBytes + wrapperBytes) return null;
  }
  return (bytes ?? 0) < sizeBytes ? null : hash.digest('hex');
}
