/** The printer's memory card, over implicit FTPS. Each operation has its own session, because printers allow few. */
import { once } from 'node:events';
import { connect } from 'node:net';
import type { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';
import { Client, FTPError } from 'basic-ftp';
import { networkError } from '../address.ts';
import { DriverError, type Upload } from '../driver.ts';
import { checkCertificate, type Endpoint, tlsOptions, USER } from './tls.ts';

const NOT_LOGGED_IN = 530;
export const FILE_UNAVAILABLE = 550;
/** vsftpd, which the X1 runs, answers 451 to a failed write. */
const STORAGE_FULL = [451, 452, 552];
const LATE_REPLY_MS = 1000;
/** Shares of the time limit: between checks of a file that is not confirmed, and for an A1's TLS handshake. */
const CHECK_SHARE = 1 / 12;
export const HANDSHAKE_SHARE = 1 / 6;

function ftpError(error: unknown, secret: string): DriverError {
  if (!(error instanceof FTPError))
    return error instanceof Error && error.message.includes('Timeout')
      ? new DriverError('timeout')
      : networkError(error);
  if (error.code === NOT_LOGGED_IN) return new DriverError('wrongKey');
  const detail = error.message.replaceAll(secret, '…').slice(0, 200);
  return new DriverError(STORAGE_FULL.includes(error.code) ? 'storageFull' : 'refused', detail);
}

export async function withSession<T>(endpoint: Endpoint, use: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client(endpoint.timeoutMs);
  client.ftp.log = (line) => {
    if (/^[<>] /.test(line))
      endpoint.onTraffic?.({
        ftp: line.startsWith('>') ? 'sent' : 'received',
        message: line.slice(2).trim(),
      });
  };
  const close = () => client.close();
  endpoint.signal.addEventListener('abort', close);
  try {
    endpoint.signal.throwIfAborted();
    const options = tlsOptions(endpoint);
    await client.connectImplicitTLS(options.host, endpoint.port, options);
    checkCertificate(client.ftp.socket as TLSSocket, endpoint);
    await client.login(USER, endpoint.secret);
    await client.useDefaultSettings();
    return await use(client);
  } catch (error) {
    throw ftpError(error, endpoint.secret);
  } finally {
    endpoint.signal.removeEventListener('abort', close);
    close();
  }
}

/** Resolves with the size of a file, or with the server's refusal. */
export const askSize = (client: Client, name: string) =>
  client.size(name).catch((error: unknown) => {
    if (error instanceof FTPError) return error;
    throw error;
  });

/** Returns the size of a file, 0 if it is missing, or null if the server does not say. */
async function sizeOf(client: Client, name: string): Promise<number | null> {
  const answer = await askSize(client, name);
  if (typeof answer === 'number') return answer;
  // SIZE is optional, and some servers refuse it with the code for a missing file.
  const files = await client.list().catch(() => []);
  return files.find((file) => file.name === name)?.size ?? (answer.code === FILE_UNAVAILABLE ? 0 : null);
}

/**
 * Resolves with the next refusal of a transfer. A full printer resets the data connection and only then says why,
 * so this also stops basic-ftp from closing the control connection on that reset.
 */
function watchRefusal({ ftp }: Client): Promise<FTPError> {
  const close = ftp.closeWithError.bind(ftp);
  ftp.closeWithError = (error) => {
    if (!/(EPIPE|ECONNRESET|transmission error) \(data socket\)/.test(error.message)) close(error);
  };
  return new Promise((resolve) => {
    ftp.socket.on('data', (text: string) => {
      const [message] = /^[45]5\d .*/m.exec(text) ?? [];
      if (message !== undefined) resolve(new FTPError({ code: parseInt(message), message }));
    });
  });
}

/** Makes the next transfer unencrypted, which basic-ftp cannot do on an encrypted session. */
export async function useClearData(client: Client): Promise<void> {
  await client.send('PROT C');
  client.prepareTransfer = async (ftp) => {
    const reply = await ftp.request('PASV');
    const [, high, low] = /(?:\d+,){4}(\d+),(\d+)/.exec(reply.message) ?? [];
    const socket = connect({ host: ftp.socket.remoteAddress, port: Number(high) * 256 + Number(low) });
    ftp.dataSocket = socket;
    await once(socket, 'connect', { signal: AbortSignal.timeout(ftp.timeout) });
    return reply;
  };
}

/** With `preferTls`, a handshake that stalls is given up early. */
type DataChannel = 'tls' | 'preferTls' | 'clear';

/** One attempt to store a file. */
class Transfer {
  stage: 'login' | 'opening' | 'sending' | 'sent' = 'login';
  readonly #endpoint: Endpoint;
  readonly #file: Upload;
  readonly #done = new AbortController();

  constructor(endpoint: Endpoint, file: Upload) {
    const signal = AbortSignal.any([endpoint.signal, file.signal, this.#done.signal]);
    this.#endpoint = { ...endpoint, signal };
    this.#file = file;
  }

  /**
   * The stored size decides, not the server's reply: some P2S answer 426 to a complete upload, and an A1 or H2D may
   * answer late or never (Bambuddy, issues 1417 and 271).
   */
  async run(data: DataChannel): Promise<void> {
    const { sizeBytes } = this.#file;
    const differs = (stored: number) => new DriverError('fileDiffers', `${stored}/${sizeBytes} B`);
    try {
      const stored = await withSession(this.#endpoint, (client) => this.#send(client, data)).catch(
        async (cause: unknown) => {
          const error = networkError(cause);
          const size = this.stage === 'sent' ? await this.#measure() : null;
          if (size === sizeBytes) return size;
          // A reply of 4xx is temporary, and one of 5xx final.
          if (error.code === 'refused' && error.detail.startsWith('4'))
            throw new DriverError('fileDiffers', error.detail);
          throw size === null || error.code === 'refused' || error.code === 'storageFull'
            ? error
            : differs(size);
        },
      );
      if (stored !== null && stored !== sizeBytes) throw differs(stored);
    } finally {
      this.#done.abort();
    }
  }

  /** Resolves with the stored size, if the server says it. */
  async #send(client: Client, data: DataChannel): Promise<number | null> {
    const { name, sizeBytes, open, onProgress } = this.#file;
    const source = await open();
    const refusal = watchRefusal(client);
    client.trackProgress(({ type, bytes }) => type === 'upload' && onProgress(Math.min(bytes, sizeBytes)));
    this.stage = 'opening';
    const stall = setTimeout(() => {
      if (data === 'preferTls' && this.stage === 'opening')
        client.ftp.closeWithError(new DriverError('timeout'));
    }, this.#endpoint.timeoutMs * HANDSHAKE_SHARE);
    const isWhole = new Promise<void>((resolve) => {
      this.#follow(client, source).then(resolve, () => undefined);
    });
    try {
      if (data === 'clear') await useClearData(client);
      if ((await Promise.race([client.uploadFrom(source, name), isWhole])) === undefined) return sizeBytes;
    } catch (error) {
      if (error instanceof FTPError || client.closed) throw error;
      throw await Promise.race([refusal, delay(LATE_REPLY_MS, error)]);
    } finally {
      clearTimeout(stall);
      source.destroy();
    }
    return sizeOf(client, name);
  }

  /** Updates `stage`, and resolves if the whole file is seen on the printer. */
  async #follow({ ftp }: Client, source: Readable): Promise<void> {
    await once(source, 'resume');
    // basic-ftp begins to read the file before the handshake is over.
    const socket = ftp.dataSocket;
    if (socket instanceof TLSSocket && !socket.getPeerFinished()) await once(socket, 'secureConnect');
    this.stage = 'sending';
    if (!source.readableEnded) await once(source, 'end');
    this.stage = 'sent';
    // The first session stays open meanwhile, because the printer may still be writing.
    const { timeoutMs, signal } = this.#endpoint;
    do await delay(timeoutMs * CHECK_SHARE, undefined, { signal });
    while ((await this.#measure()) !== this.#file.sizeBytes);
  }

  #measure(): Promise<number | null> {
    return withSession(this.#endpoint, (client) => sizeOf(client, this.#file.name)).catch(() => null);
  }
}

/**
 * Stores a file and checks its size.
 * @param allowsClearData whether the file may travel unencrypted if no encrypted data connection comes about, as on
 *   some A1. The access code never does.
 */
export async function uploadFile(endpoint: Endpoint, file: Upload, allowsClearData = false): Promise<void> {
  if (file.format !== '3mf') throw new DriverError('unsupportedFile');
  const transfer = new Transfer(endpoint, file);
  try {
    await transfer.run(allowsClearData ? 'preferTls' : 'tls');
  } catch (error) {
    if (!allowsClearData || transfer.stage !== 'opening') throw error;
    const retry = new Transfer(endpoint, file);
    await retry.run('clear').catch((again: unknown) => {
      throw retry.stage === 'opening' ? error : again;
    });
  }
  file.onProgress(file.sizeBytes);
}

export const removeFile = (endpoint: Endpoint, name: string): Promise<void> =>
  withSession(endpoint, async (client) => {
    try {
      await client.remove(name);
    } catch (error) {
      // A missing file and a protected one get the same code.
      const isUnavailable = error instanceof FTPError && error.code === FILE_UNAVAILABLE;
      if (!isUnavailable || typeof (await askSize(client, name)) === 'number') throw error;
    }
  });
