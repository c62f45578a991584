/** The printer's internal storage. Files travel over HTTP, apart from the WebSocket. */
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { networkError } from '../address.ts';
import { chunksOf, md5Of } from '../chunks.ts';
import { type ConnectOptions, type Download, DriverError, type Upload } from '../driver.ts';
import { encodePath, HttpClient, parseJson } from '../http.ts';
import { UploadAnswer } from './messages.ts';
import { CMD, DEFAULT_PORT, type Session } from './session.ts';

const SUCCESS = '000000';
/** The upload error that means that the printer could not open the file. */
const CANNOT_WRITE = -3;
const ACK_BUSY = 1;

const isClosed = (error: unknown) => networkError(error).detail === 'ECONNREFUSED';
/** A server may close the connection on an upload that it does not expect. */
const isWrongPort = (error: unknown) => ['unreachable', 'badResponse'].includes(networkError(error).code);

export class Files {
  readonly #session: Session;
  #ports: readonly [HttpClient, HttpClient];

  /** Elegoo's SDK uses port 80, and SDCP's specification the socket's. Beside a forwarded port, 80 is another device's. */
  constructor(session: Session, options: ConnectOptions) {
    const { hostname, searchParams } = new URL(options.url);
    this.#session = session;
    const client = (at: string | number) => new HttpClient({ ...options, url: `http://${hostname}:${at}` });
    const usual = searchParams.get('http') ?? (session.port === DEFAULT_PORT ? 80 : session.port);
    this.#ports = [client(usual), client(session.port)];
  }

  /** Sends a file with its MD5, which the printer checks after the last piece. */
  async send(file: Upload): Promise<void> {
    const md5 = await md5Of(file);
    const Uuid = randomBytes(16).toString('hex');
    let sent = 0;
    for await (const piece of chunksOf(file)) {
      const offset = sent;
      const request = {
        form: { Check: '1', 'S-File-MD5': md5, Offset: `${offset}`, Uuid, TotalSize: `${file.sizeBytes}` },
        fileField: 'File',
        file: {
          ...file,
          sizeBytes: piece.length,
          open: () => Promise.resolve(Readable.from([piece])),
          onProgress: (bytes: number) => file.onProgress(offset + bytes),
        },
      };
      const post = async (http: HttpClient) => {
        const response = await http.request('POST', '/uploadFile/upload', request);
        return parseJson(http.check(response, { 405: 'badResponse' }).body, UploadAnswer);
      };
      const { code, messages } = await (offset === 0 ? this.#onEitherPort(post) : post(this.#ports[0]));
      if (code !== SUCCESS) throw await this.#explain(file, messages[0]?.message);
      sent += piece.length;
    }
  }

  /** The printer gives the same answer whether a file is already gone or cannot be deleted, so that is looked up. */
  async remove(name: string, signal: AbortSignal): Promise<void> {
    const { reply } = await this.#session.request(CMD.remove, { FileList: [`/local/${name}`] });
    if (reply.Ack === ACK_BUSY) throw new DriverError('busy');
    if (reply.Ack === 0 && [reply.ErrData ?? []].flat().length === 0) return;
    try {
      (await this.download(name, signal)).stream.destroy();
    } catch (error) {
      if (networkError(error).code === 'fileMissing') return;
      throw error;
    }
    throw new DriverError('refused');
  }

  async download(name: string, signal: AbortSignal): Promise<Download> {
    const path = `/local/${encodePath(name)}`;
    return { fileName: name, ...(await this.#onEitherPort((http) => http.download(path, { signal }))) };
  }

  /** Port 80 may be closed, or serve only the web page. The port that has worked is tried first from then on. */
  async #onEitherPort<T>(call: (http: HttpClient) => Promise<T>): Promise<T> {
    const [first, second] = this.#ports;
    try {
      return await call(first);
    } catch (error) {
      if (!isWrongPort(error)) throw error;
      const result = await call(second).catch((other: unknown) => {
        throw isWrongPort(other) && !isClosed(error) ? error : other;
      });
      this.#ports = [second, first];
      return result;
    }
  }

  /** Works out why an upload failed. The printer has no error code for full storage, so the free space is checked. */
  async #explain({ sizeBytes }: Upload, reason: number | undefined): Promise<DriverError> {
    const { RemainingMemory: free } = await this.#session.read('attributes');
    if (free !== null && free < sizeBytes) return new DriverError('storageFull');
    return new DriverError(reason === CANNOT_WRITE ? 'refused' : 'fileDiffers', `${reason ?? ''}`);
  }
}
