/** The printer's WebSocket. It has no request ids, so an answer is known by its content. */
import { WebSocket } from 'ws';
import { readJson } from '../../../platform/json.ts';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { floodDetector } from '../flood.ts';
import { DEFAULT_TIMEOUT_MS } from '../http.ts';
import { tapSocket } from '../traffic.ts';
import { answerTimer } from '../reception.ts';
import { Frame } from './messages.ts';

/** A list of 1,000 files takes about 1 MB. */
const MAX_MESSAGE_BYTES = 8 * 1024 * 1024;
/** A flood would hold up the other printers. */
const MAX_BYTES_PER_SECOND = 2 * MAX_MESSAGE_BYTES;
const MIN_MESSAGE_COST = 4096;

/** Any failure closes the socket, and goes to `options.onLost`. */
export class PrinterSocket {
  readonly #options: ConnectOptions;
  readonly #socket: WebSocket;
  readonly #send: (message: string) => void;
  readonly #onFrame: (frame: Frame) => void;
  readonly #waiting = new Set<(event: Frame | DriverError) => void>();
  #failure: DriverError | undefined;
  readonly #isFlood = floodDetector(MAX_BYTES_PER_SECOND, MIN_MESSAGE_COST);

  constructor(url: URL, options: ConnectOptions, onFrame: (frame: Frame) => void) {
    if (options.signal.aborted) throw new DriverError('unreachable');
    this.#options = options;
    this.#onFrame = onFrame;
    this.#socket = new WebSocket(url, {
      ...guardedHost(url.hostname, options.loopbackOnly),
      maxPayload: MAX_MESSAGE_BYTES,
      perMessageDeflate: false,
    });
    this.#send = tapSocket(this.#socket, options.onTraffic);
    options.signal.addEventListener('abort', () => this.#fail(new DriverError('unreachable')));
    this.#socket
      .on('message', (data: Buffer) => this.#receive(data))
      .on('close', () => this.#fail(new DriverError('unreachable')))
      .on('error', (error) => this.#fail(networkError(error)))
      .on('unexpected-response', (_request, { statusCode = 0, headers }) => {
        const code = headers.location ? 'redirected' : statusCode >= 429 ? 'refused' : 'badResponse';
        this.#fail(new DriverError(code, `HTTP ${statusCode}`));
      });
  }

  /** Throws, without sending, if the connection is lost. */
  send(method: 'get' | 'set', params: object): void {
    if (this.#failure) throw this.#failure;
    this.#send(JSON.stringify({ method, params }));
  }

  /**
   * Waits for the first frame that `read` makes something of. Firmware ignores a question that it does not know, so the
   * result is null if the printer sends something else after `patienceMs`. Silence ends the connection.
   */
  next<T>(read: (frame: Frame) => T | undefined, patienceMs = Infinity): Promise<T | null> {
    const { reception, timeoutMs = DEFAULT_TIMEOUT_MS } = this.#options;
    const askedAt = performance.now();
    return new Promise((resolve, reject) => {
      if (this.#failure) throw this.#failure;
      const timer = answerTimer(reception, () => this.#fail(new DriverError('timeout')), timeoutMs);
      const listener = (event: Frame | DriverError) => {
        const answer = event instanceof DriverError ? null : read(event);
        if (answer === undefined && performance.now() - askedAt < patienceMs) return;
        clearTimeout(timer);
        this.#waiting.delete(listener);
        if (event instanceof DriverError) reject(event);
        else resolve(answer ?? null);
      };
      this.#waiting.add(listener);
    });
  }

  #receive(data: Buffer): void {
    if (this.#failure) return;
    const text = data.toString();
    const frame = text.trim() === 'ok' ? {} : Frame.safeParse(readJson(text)).data;
    // An unreadable frame may have held a change, which only a new connection would tell again.
    if (frame === undefined || this.#isFlood(data)) return this.#fail(new DriverError('badResponse'));
    if (frame.ModeCode === 'heart_beat') this.#send('ok');
    this.#options.onAlive();
    this.#onFrame(frame);
    for (const listener of this.#waiting) listener(frame);
  }

  #fail(error: DriverError): void {
    if (this.#failure) return;
    this.#failure = error;
    this.#socket.terminate();
    for (const listener of this.#waiting) listener(error);
    this.#options.onLost(error);
  }
}
