/** Stores, verifies, starts and deletes files. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { DriverError, type Upload } from '../driver.ts';
import { type HttpClient, type HttpResponse, optionalJson } from '../http.ts';
import { FileInfo } from './messages.ts';
import type { Reader } from './reader.ts';

/** The Pi rescans its folder once a second, and does not know a new file before that. */
const INDEX_MS = 2500;
const RETRY_MS = 200;
/** Larger files are checked by size alone. Reading back takes as long as uploading, and Buddy's Wi-Fi is slow. */
const MAX_READ_BACK_BYTES = { buddy: 2 * 1024 * 1024, pi: 32 * 1024 * 1024 };
const READ_BACK_MS = 60_000;
const PLACEHOLDER = Buffer.from(';\n');

/** Calls `attempt` until `isDone` accepts its result or `limitMs` have passed. Returns the last result. */
export async function repeat<T>(
  attempt: () => Promise<T>,
  isDone: (result: T) => boolean,
  limitMs: number,
  pauseMs = RETRY_MS,
): Promise<T> {
  const deadline = performance.now() + limitMs;
  for (;;) {
    const result = await attempt();
    if (isDone(result) || performance.now() >= deadline) return result;
    await sleep(pauseMs);
  }
}

const isFound = ({ status }: HttpResponse) => status !== 404;

export class Files {
  readonly #http: HttpClient;
  readonly #reader: Reader;
  /** The last upload, and whether the printer accepted all of it. */
  #last: Readonly<{ name: string; isComplete: boolean }> | null = null;

  constructor(http: HttpClient, reader: Reader) {
    this.#http = http;
    this.#reader = reader;
  }

  async upload(file: Upload): Promise<void> {
    this.#last = { name: file.name, isComplete: false };
    this.#http.check(await this.#put(file), { 404: 'storageMissing' });
    this.#last = { name: file.name, isComplete: true };
    if (!(await this.#differs(file))) return;
    await this.remove(file.name);
    throw new DriverError('fileDiffers');
  }

  /** Both servers look for the file before they do anything else, so 404 proves that nothing started. */
  async start(name: string): Promise<void> {
    const send = () => this.#http.request('POST', this.#path(name));
    this.#http.check(await repeat(send, isFound, this.#indexMs(name)), { 404: 'fileMissing' });
  }

  async remove(name: string): Promise<void> {
    // The Pi keeps an incomplete upload as a hidden file, which only a complete one of the same name replaces.
    if (this.#reader.isPi && this.#last?.name === name && !this.#last.isComplete) {
      // The Pi fails until it has noticed that the other upload is over.
      const put = () => this.#put(placeholder(name));
      const { status } = await repeat(put, (response) => response.status !== 500, INDEX_MS);
      this.#last = status < 300 ? { name, isComplete: true } : null;
    }
    // Until its next scan, the Pi answers 404 for a new file, and 500 for one that has just been deleted.
    const isNew = this.#indexMs(name) > 0;
    const isSettled = ({ status }: HttpResponse) => status !== 500 && (status !== 404 || !isNew);
    const send = () => this.#http.request('DELETE', this.#path(name));
    const response = await repeat(send, isSettled, this.#reader.isPi ? INDEX_MS : 0);
    if (isFound(response)) this.#http.check(response);
    if (this.#last?.name === name) this.#last = null;
  }

  #indexMs(name: string): number {
    return this.#last?.name === name && this.#last.isComplete ? INDEX_MS : 0;
  }

  #path(name: string): string {
    return `/api/v1/files/${this.#reader.storageName}/${encodeURIComponent(name)}`;
  }

  /** The Pi fails on `application/octet-stream`. Prusa's slicer sends this type, for binary G-code too. */
  #put(file: Upload): Promise<HttpResponse> {
    const headers = { 'Content-Type': 'text/x.gcode', Overwrite: '?1' };
    return this.#http.request('PUT', this.#path(file.name), { file, headers });
  }

  /** Neither server has checksums. One that does not tell the size, or serve the file, is believed. */
  async #differs({ name, sizeBytes, open }: Upload): Promise<boolean> {
    const { isPi } = this.#reader;
    const describe = async () => optionalJson(await this.#http.request('GET', this.#path(name)), FileInfo);
    const stored = await repeat(describe, (info) => info?.size === sizeBytes, isPi ? INDEX_MS : 0);
    if ((stored?.size ?? sizeBytes) !== sizeBytes) return true;
    const download = stored?.refs?.download;
    if (!download || sizeBytes > MAX_READ_BACK_BYTES[isPi ? 'pi' : 'buddy']) return false;
    const request = { headers: { Accept: '*/*' }, maxBytes: 2 * sizeBytes + 1024, timeoutMs: READ_BACK_MS };
    const copy = await this.#http.request('GET', encodeURI(download), request).catch(() => null);
    return copy?.status === 200 && !copy.body.equals(await buffer(await open()));
  }
}

const placeholder = (name: string): Upload => ({
  name,
  format: 'gcode',
  sizeBytes: PLACEHOLDER.length,
  open: () => Promise.resolve(Readable.from([PLACEHOLDER])),
  onProgress: () => undefined,
  signal: new AbortController().signal,
});
