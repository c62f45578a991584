/** One registered MQTT session with the broker inside a printer. It never reconnects or resends. */
import { randomInt } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { ErrorWithReasonCode, MqttClient } from 'mqtt';
import { readJson } from '../../../platform/json.ts';
import { guardedHost, networkError } from '../address.ts';
import { type ConnectOptions, DriverError } from '../driver.ts';
import { floodDetector } from '../flood.ts';
import { errorOf, Message, METHOD, type Result } from './messages.ts';
import { Pacer, type Priority } from './pacer.ts';

const MAX_PACKET_BYTES = 4 * 1024 * 1024;
/** A flood would hold up the other printers. */
const MAX_BYTES_PER_SECOND = 2 * MAX_PACKET_BYTES;
const MIN_MESSAGE_COST = 8192;
const LOGIN_REFUSED = [4, 5];
const SERVER_UNAVAILABLE = 3;
const DISCONNECT = Buffer.from([0xe0, 0]);
/** The SDK's interval. Without this `PING`, the printer stops answering and leaves the socket open. */
const HEARTBEAT_MS = 10_000;
/** After this long without a packet, the broker is asked for one. */
const QUIET_MS = 1500;

/**
 * The MQTT client of each printer's last session, by serial number. A printer has room for about four clients, and
 * keeps a broken session's place for 65 s, so a new id for each reconnection would soon lock everyone out.
 */
const formerClients = new Map<string, Readonly<{ id: string; sentAt: number }>>();

export type SessionOptions = Omit<ConnectOptions, 'onReport'> &
  Readonly<{ port: number; serial: string; password: string; timeoutMs: number; gapMs: number }>;

export type Request = Readonly<{
  method: number;
  /** Called when the request's turn has come. If it throws, nothing is sent. */
  params?: () => object;
  priority: Priority;
  waitMs?: number;
}>;

/** Gets every delta and every successful answer, in the order in which they arrive. */
type OnResult = (method: number, result: Result, id: number | null) => void;

/** The session ends when `signal` aborts, which `onLost` must bring about. */
export class Session {
  readonly #options: SessionOptions;
  readonly #onResult: OnResult;
  readonly #clientId: string;
  readonly #socket: Socket;
  readonly #client: MqttClient;
  readonly #pacer: Pacer;
  readonly #waiters = new Map<number | 'registration', (event: Message | DriverError) => void>();
  readonly #quiet = setInterval(() => this.#ping(), QUIET_MS);
  #heartbeat: NodeJS.Timeout | undefined;
  /** A late answer may be meant for an earlier session with the same client id. */
  #lastId = randomInt(1_000_000_000);
  /** Whether the firmware owes an answer. If so, the broker's own packets are no sign of life. */
  #isAwaited = false;
  #failure: DriverError | null = null;

  constructor(options: SessionOptions, onResult: OnResult) {
    const { serial, signal } = options;
    const former = formerClients.get(serial);
    formerClients.delete(serial);
    this.#options = options;
    this.#onResult = onResult;
    this.#clientId = former?.id ?? `1_PC_${randomInt(1000, 10_000)}`;
    this.#pacer = new Pacer(options.gapMs, former?.sentAt);
    const host = guardedHost(new URL(options.url).hostname, options.loopbackOnly);
    this.#socket = connect({ ...host, port: options.port, noDelay: true })
      .on('error', (error) => this.close(networkError(error)))
      .on('close', () => this.close(new DriverError('unreachable')));
    this.#client = new MqttClient(() => this.#socket, {
      clientId: this.#clientId,
      username: 'elegoo',
      password: options.password,
      reconnectPeriod: 0,
      queueQoSZero: false,
      writeCache: false,
    });
    this.#listen();
    signal.addEventListener('abort', () => this.close(new DriverError('unreachable')), { once: true });
  }

  /** Logs in and registers. A printer without a free place is `tooManyClients`. */
  async open(): Promise<void> {
    const id = this.#clientId;
    const topics = ['api_status', `${id}/api_response`, `${id}_req/register_response`];
    this.#client.once('connect', () =>
      this.#client.subscribe(
        topics.map((topic) => this.#topic(topic)),
        () => this.#publish('api_register', { client_id: id, request_id: `${id}_req` }),
      ),
    );
    const { error } = await this.#answerTo('registration', this.#options.timeoutMs);
    if (error?.includes('too many clients')) throw new DriverError('tooManyClients');
    if (error !== 'ok') throw new DriverError('refused', error ?? '');
    this.#heartbeat = setInterval(() => {
      this.#isAwaited = true;
      this.#publish(`${id}/api_request`, { type: 'PING' });
    }, HEARTBEAT_MS);
  }

  /** Sends a request once, in its turn. Those without `params` share a turn with an equal one that is still waiting. */
  request({ method, params, priority, waitMs = this.#options.timeoutMs }: Request): Promise<Result> {
    return this.#pacer.run(priority, params ? null : method, async () => {
      const id = ++this.#lastId;
      this.#isAwaited ||= method === METHOD.status;
      this.#publish(`${this.#clientId}/api_request`, { id, method, params: params?.() ?? {} });
      const { result } = await this.#answerTo(id, waitMs, method);
      if (result === null) throw new DriverError('badResponse');
      const error = errorOf(result);
      if (error) throw error;
      return result;
    });
  }

  close(error: DriverError): void {
    if (this.#failure) return;
    this.#failure = error;
    for (const timer of [this.#quiet, this.#heartbeat]) clearInterval(timer);
    formerClients.set(this.#options.serial, { id: this.#clientId, sentAt: this.#pacer.ranAt });
    // A DISCONNECT packet frees this client's place at once.
    if (this.#client.connected && this.#socket.writable) this.#socket.write(DISCONNECT);
    this.#client.end(true);
    this.#socket.destroy();
    this.#pacer.stop(error);
    for (const waiter of this.#waiters.values()) waiter(error);
    this.#options.onLost(error);
  }

  #ping(): void {
    if (!this.#client.connected) return;
    if (this.#options.reception?.isActive) this.#client.reschedulePing(true);
    this.#client.sendPing();
  }

  #listen(): void {
    const { secret, onAlive, onTraffic } = this.#options;
    const isFlood = floodDetector(MAX_BYTES_PER_SECOND, MIN_MESSAGE_COST);
    let unparsedBytes = 0;
    this.#socket.on('data', (chunk: Buffer) => {
      if ((unparsedBytes += chunk.length) > MAX_PACKET_BYTES) this.close(new DriverError('badResponse'));
    });
    this.#client.on('error', (error) => {
      const code = error instanceof ErrorWithReasonCode ? error.code : 0;
      if (LOGIN_REFUSED.includes(code)) this.close(new DriverError(secret ? 'wrongKey' : 'keyMissing'));
      else if (code === SERVER_UNAVAILABLE) this.close(new DriverError('tooManyClients'));
      else this.close(new DriverError(/timeout/i.test(error.message) ? 'timeout' : 'badResponse'));
    });
    this.#client.on('packetreceive', ({ cmd }) => {
      unparsedBytes = 0;
      if (cmd === 'publish') this.#isAwaited = false;
      if (this.#isAwaited || this.#failure) return;
      this.#quiet.refresh();
      onAlive();
    });
    this.#client.on('message', (topic, payload, { retain }) => {
      // A retained message may be of any age.
      if (retain || this.#failure) return;
      onTraffic?.({ mqtt: 'received', topic, message: payload });
      const message = Message.safeParse(readJson(payload)).data;
      if (message === undefined || isFlood(payload)) this.close(new DriverError('badResponse'));
      else if (topic.endsWith('/register_response')) this.#waiters.get('registration')?.(message);
      // Deltas are numbered by themselves, and also come on the topic of the answers.
      else if (message.method === METHOD.delta)
        this.#onResult(METHOD.delta, message.result ?? {}, message.id);
      else if (topic.endsWith('/api_response')) this.#waiters.get(message.id ?? -1)?.(message);
    });
  }

  #answerTo(key: number | 'registration', waitMs: number, method?: number): Promise<Message> {
    return new Promise((resolve, reject) => {
      const waiter = (event: Message | DriverError) => {
        clearTimeout(timer);
        this.#waiters.delete(key);
        if (event instanceof DriverError) {
          reject(event);
          return;
        }
        // The result is passed on now, not after the promise resolves, because the next delta may be handled before
        // that.
        if (method && event.result && !errorOf(event.result)) this.#onResult(method, event.result, null);
        resolve(event);
      };
      const timer = setTimeout(() => waiter(new DriverError('timeout')), waitMs);
      this.#waiters.set(key, waiter);
    });
  }

  #topic(name: string): string {
    return `elegoo/${this.#options.serial}/${name}`;
  }

  #publish(name: string, body: object): void {
    if (this.#failure) return;
    const topic = this.#topic(name);
    const message = JSON.stringify(body);
    this.#options.onTraffic?.({ mqtt: 'sent', topic, message });
    this.#client.publish(topic, message);
  }
}
