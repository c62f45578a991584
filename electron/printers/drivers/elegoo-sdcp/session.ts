/** The printer's WebSocket. It has room for only five clients, so everything shares one. */
import { randomBytes } from 'node:crypto';
import { EventEmitter, once, setMaxListeners } from 'node:events';
import { WebSocket } from 'ws';
import { readJson } from '../../../platform/json.ts';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { floodDetector } from '../flood.ts';
import { DEFAULT_TIMEOUT_MS } from '../http.ts';
import { tapSocket } from '../traffic.ts';
import { askByUdp } from '../udp.ts';
import { readAnswer, SEARCH } from './discovery.ts';
import { Frame } from './messages.ts';

export const CMD = {
  status: 0,
  attributes: 1,
  start: 128,
  pause: 129,
  cancel: 130,
  resume: 131,
  remove: 259,
  taskIds: 320,
  tasks: 321,
  canvas: 324,
  camera: 386,
} as const;

export const DEFAULT_PORT = 3030;
const MAX_MESSAGE_BYTES = 1024 * 1024;
/** A flood would hold up the other printers. */
const MAX_BYTES_PER_SECOND = 4 * MAX_MESSAGE_BYTES;
const MIN_MESSAGE_COST = 1024;
const ID_WAIT_MS = 500;
/** A status follows its acknowledgement by about 20 ms. */
const FOLLOW_MS = 250;

/** Emits every frame. A broken socket goes to `options.onLost`, and a late answer only fails its request. */
export class Session extends EventEmitter<{ frame: [Frame] }> {
  readonly port: number;
  readonly #options: ConnectOptions;
  readonly #socket: WebSocket;
  readonly #send: (message: string) => void;
  readonly #closed = new AbortController();
  /** The commands whose answers are overdue, by request id. */
  readonly #overdue = new Map<string, number>();
  /** The commands that the firmware is known to have. */
  readonly #known = new Set<number>([CMD.start, CMD.pause, CMD.cancel, CMD.resume]);
  #id: string | null = null;
  /** Stands in for the id until a frame has carried it. */
  #expectedId = '';
  #isGarbled = false;
  readonly #isFlood = floodDetector(MAX_BYTES_PER_SECOND, MIN_MESSAGE_COST);

  constructor(options: ConnectOptions) {
    super();
    if (options.signal.aborted || !URL.canParse(options.url)) throw new DriverError('unreachable');
    const url = new URL('/websocket', options.url);
    // `URL` cannot tell port 80 from none.
    this.port = Number(/:(\d+)\/?(\?|$)/.exec(options.url)?.[1] ?? DEFAULT_PORT);
    url.port = String(this.port);
    setMaxListeners(0, this, this.#closed.signal);
    this.#options = options;
    this.#socket = new WebSocket(url, {
      ...guardedHost(url.hostname, options.loopbackOnly),
      maxPayload: MAX_MESSAGE_BYTES,
      perMessageDeflate: false,
      // Lets a caller handle its answer before the frame that follows it.
      allowSynchronousEvents: false,
    });
    this.#send = tapSocket(this.#socket, options.onTraffic);
    options.signal.addEventListener('abort', () => this.#fail(new DriverError('unreachable')), {
      once: true,
    });
    this.#socket.on('close', () => this.#fail(new DriverError('unreachable')));
    this.#socket.on('error', (error) => this.#fail(networkError(error)));
    this.#socket.on('message', (data: Buffer) => this.#receive(data));
    this.#socket.on('unexpected-response', (_request, { statusCode, headers }) => {
      const code = headers.location === undefined ? 'badResponse' : 'redirected';
      this.#fail(new DriverError(statusCode === 500 ? 'tooManyClients' : code));
    });
  }

  /** The id that the printer's frames carry. */
  get id(): string | null {
    return this.#id;
  }

  /**
   * Opens the socket, and finds the id to address the printer by. A paused one does not volunteer it, but answers a search. If that is
   * blocked too, it is left empty, as by the printer's own web page.
   */
  async open(): Promise<void> {
    const { identity, timeoutMs = DEFAULT_TIMEOUT_MS, url } = this.#options;
    const timer = setTimeout(() => this.#fail(new DriverError('timeout')), timeoutMs);
    const opened = once(this.#socket, 'open', { signal: this.#closed.signal });
    await opened.catch(() => this.#closed.signal.throwIfAborted()).finally(() => clearTimeout(timer));
    const { hostname, searchParams } = new URL(url);
    const port = Number(searchParams.get('discovery') ?? SEARCH.port);
    const question = { hostname, port, query: SEARCH.query, read: readAnswer, waitMs: ID_WAIT_MS };
    const volunteered = this.#next(({ id }) => id, ID_WAIT_MS).catch(() => null);
    const search = async () => (await askByUdp(question, this.#options))?.MainboardID ?? volunteered;
    const id = this.#id ?? (await Promise.race([search(), volunteered]));
    this.#expectedId = id || (identity ?? '');
  }

  /**
   * Sends a command once, and resolves with its answer. Firmware ignores a command that it lacks, and crashes after a
   * few. So a command whose answer is overdue is not sent again, unless the firmware is known to have it.
   */
  async request(cmd: number, data: object = {}): Promise<Frame> {
    this.#closed.signal.throwIfAborted();
    if (!this.#known.has(cmd) && [...this.#overdue.values()].includes(cmd)) throw new DriverError('notReady');
    const id = this.#id ?? this.#expectedId;
    const RequestID = randomBytes(16).toString('hex');
    const Data = { Cmd: cmd, Data: data, RequestID, MainboardID: id, TimeStamp: Date.now(), From: 1 };
    this.#send(JSON.stringify({ Id: id, Data, ...(id !== '' && { Topic: `sdcp/request/${id}` }) }));
    try {
      const answer = await this.#next((frame) => (frame.requestId === RequestID ? frame : null));
      this.#known.add(cmd);
      return answer;
    } catch (error) {
      this.#overdue.set(RequestID, cmd);
      throw error;
    }
  }

  /** Asks for the status or the attributes, which come in a frame of their own. An earlier frame may be out of date. */
  async read<Part extends 'status' | 'attributes'>(part: Part): Promise<NonNullable<Frame[Part]>> {
    const seen: NonNullable<Frame[Part]>[] = [];
    const note = ({ [part]: value }: Frame) => value && seen.push(value);
    this.on('frame', note);
    await this.request(CMD[part]).finally(() => this.off('frame', note));
    const pick = (frame: Frame) => frame[part] ?? null;
    const early = seen.at(-1);
    return early === undefined ? this.#next(pick) : ((await this.follow(pick)) ?? early);
  }

  /** Waits briefly for a frame that may follow an answer. Resolves with null if `pick` finds nothing in time. */
  async follow<T>(pick: (frame: Frame) => T | null): Promise<T | null> {
    const value = await this.#next(pick, FOLLOW_MS).catch(() => null);
    this.#closed.signal.throwIfAborted();
    return value;
  }

  /** Resolves with the first value that `pick` finds in a frame. */
  #next<T>(pick: (frame: Frame) => T | null, limitMs = this.#options.timeoutMs): Promise<T> {
    const { signal } = this.#closed;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const end = () => {
        clearTimeout(timer);
        this.off('frame', look);
        signal.removeEventListener('abort', giveUp);
      };
      const look = (frame: Frame) => {
        const value = pick(frame);
        if (value === null) return;
        end();
        resolve(value);
      };
      const giveUp = () => {
        end();
        const lateness = new DriverError(this.#isGarbled ? 'badResponse' : 'timeout');
        reject(signal.aborted ? networkError(signal.reason) : lateness);
      };
      const timer = setTimeout(giveUp, limitMs ?? DEFAULT_TIMEOUT_MS);
      this.on('frame', look);
      signal.addEventListener('abort', giveUp);
    });
  }

  #receive(data: Buffer): void {
    if (this.#closed.signal.aborted) return;
    if (this.#isFlood(data)) return this.#fail(new DriverError('badResponse'));
    // Some versions put digits before the JSON.
    const frame = Frame.safeParse(readJson(data.toString().replace(/^\s*\d+/, ''))).data;
    this.#isGarbled = frame === undefined || (frame.status ?? frame.attributes ?? frame.requestId) === null;
    if (frame === undefined) return;
    this.#id ??= frame.id;
    if (frame.requestId !== null) this.#overdue.delete(frame.requestId);
    this.emit('frame', frame);
  }

  #fail(error: DriverError): void {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort(error);
    this.#socket.terminate();
    this.#options.onLost(error);
  }
}
