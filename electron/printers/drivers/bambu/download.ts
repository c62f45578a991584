/** Reads files from the memory card, between uploads. */
import { PassThrough, Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { type Client, FTPError } from 'basic-ftp';
import { networkError } from '../address.ts';
import { type Download, DriverError } from '../driver.ts';
import type { Places } from './locate.ts';
import { baseName } from './run.ts';
import { askSize, FILE_UNAVAILABLE, HANDSHAKE_SHARE, useClearData, withSession } from './storage.ts';
import type { Endpoint } from './tls.ts';

/** How long the printer gets to notice that a session has closed. */
const RELEASE_MS = 250;

type Found = Readonly<{ path: string; sizeBytes: number }>;

type Wanted = Readonly<{
  places: Places;
  /** Some firmware locks the file that it prints (Bambuddy, issue 1533). */
  isPrinting: boolean;
  signal: AbortSignal;
}>;

async function find(client: Client, places: Places): Promise<Found> {
  const listings = new Map<string, readonly Readonly<{ name: string; size: number }>[]>();
  async function sizeOf(path: string) {
    const answer = await askSize(client, path);
    if (typeof answer === 'number') return answer;
    if (answer.code === FILE_UNAVAILABLE) return 0;
    const folder = path.slice(0, path.lastIndexOf('/')) || '/';
    const files =
      listings.get(folder) ??
      (await client.list(folder).catch((error: unknown) => {
        if (error instanceof FTPError && error.code === FILE_UNAVAILABLE) return [];
        throw error;
      }));
    listings.set(folder, files);
    return files.find(({ name }) => name === baseName(path))?.size ?? 0;
  }
  for (const paths of places) {
    const found: Found[] = [];
    for (const path of paths.filter((candidate) => !/[\r\n\0]/.test(candidate))) {
      const sizeBytes = await sizeOf(path);
      if (sizeBytes > 0) found.push({ path, sizeBytes });
    }
    const [first] = found;
    if (found.some(({ sizeBytes }) => sizeBytes !== first?.sizeBytes)) break;
    if (first) return first;
  }
  throw new DriverError('fileMissing');
}

/** Resolves once all bytes have come, since the closing reply is as unreliable as that of an upload. */
function receive(client: Client, { path, sizeBytes }: Found, output: Writable, onData: () => void) {
  return new Promise<void>((resolve, reject) => {
    let received = 0;
    const differs = () => new DriverError('fileDiffers', `${received}/${sizeBytes} B`);
    // basic-ftp ends its destination even if the transfer fails, so it does not get `output`.
    const sink = new Writable({
      write(chunk: Buffer, _encoding, done) {
        onData();
        received += chunk.length;
        if (received > sizeBytes) {
          reject(differs());
          return;
        }
        if (output.write(chunk)) done();
        else output.once('drain', done);
        if (received === sizeBytes) resolve();
      },
    });
    client.downloadTo(sink, path).then(() => reject(differs()), reject);
  });
}

/** An A1 or P1 serves one transfer at a time, so a download gives way to anything that a print depends on. */
export class Downloads {
  readonly #endpoint: Endpoint;
  readonly #allowsClearData: boolean;
  #current: AbortController | null = null;
  #others = 0;

  /** @param allowsClearData as for `uploadFile` */
  constructor(endpoint: Endpoint, allowsClearData: boolean) {
    this.#endpoint = endpoint;
    this.#allowsClearData = allowsClearData;
  }

  /** Runs another operation on the card. Any download fails with `busy`. */
  async giveWayTo(operation: () => Promise<void>): Promise<void> {
    this.#others += 1;
    try {
      if (this.#current !== null) {
        this.#current.abort(new DriverError('busy'));
        await delay(RELEASE_MS);
      }
      await operation();
    } finally {
      this.#others -= 1;
    }
  }

  /** Resolves when the first bytes have come. */
  open({ places, isPrinting, signal }: Wanted): Promise<Download> {
    if (places.length === 0) return Promise.reject(new DriverError('fileMissing'));
    if (this.#current !== null || this.#others > 0) return Promise.reject(new DriverError('busy'));
    const current = (this.#current = new AbortController());
    const ended = AbortSignal.any([this.#endpoint.signal, signal, current.signal]);
    const endpoint = { ...this.#endpoint, signal: ended };
    const stream = new PassThrough().on('error', () => undefined).on('close', () => current.abort());
    return new Promise((resolve, reject) => {
      let hasStalled = false;
      const attempt = (isClear: boolean) =>
        withSession(endpoint, async (client) => {
          if (isClear) await useClearData(client);
          const file = await find(client, places);
          const stall = setTimeout(() => {
            hasStalled = this.#allowsClearData && !isClear;
            if (hasStalled) client.close();
          }, endpoint.timeoutMs * HANDSHAKE_SHARE);
          await receive(client, file, stream, () => {
            clearTimeout(stall);
            resolve({ fileName: baseName(file.path), sizeBytes: file.sizeBytes, stream });
          }).finally(() => clearTimeout(stall));
        });
      attempt(false)
        .catch((error: unknown) => {
          if (!hasStalled) throw error;
          return attempt(true);
        })
        .finally(() => (this.#current = null))
        .then(
          () => stream.end(),
          (cause: unknown) => {
            const reason: unknown = current.signal.reason;
            const error = reason instanceof DriverError ? reason : refusal(networkError(cause), isPrinting);
            stream.destroy(error);
            reject(error);
          },
        );
    });
  }
}

/** A reply of 4xx is temporary, as when another client has the only session. */
function refusal(error: DriverError, isPrinting: boolean): DriverError {
  if (error.detail.startsWith(String(FILE_UNAVAILABLE)))
    return new DriverError(isPrinting ? 'busy' : 'fileMissing', error.detail);
  return /^4\d\d /.test(error.detail) ? new DriverError('busy', error.detail) : error;
}
