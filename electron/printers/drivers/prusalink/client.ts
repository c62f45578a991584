/** Authenticates requests to PrusaLink and sends them one at a time, because a printer's web server is small. */
import { randomBytes } from 'node:crypto';
import {
  HttpClient,
  type HttpMethod,
  type HttpOptions,
  type HttpRequest,
  type HttpResponse,
} from '../http.ts';
import type { ConnectOptions } from '../driver.ts';
import { type Challenge, answerChallenge, parseChallenge } from '../digest.ts';

const DEFAULT_USER = 'maker';
const PING_MS = 1500;

/** Buddy's nonce ends with the seconds since it started (lib/WUI/nhttp/req_parser.cpp, 6.x). */
const uptimeIn = (challenge: Challenge | null) =>
  challenge?.realm === 'Printer API' && /^[\da-f]{16}$/.test(challenge.nonce)
    ? parseInt(challenge.nonce.slice(8), 16)
    : null;

/** The secret is an API key, the password of the user `maker`, or `USER:PASSWORD`. */
export class PrusaLinkClient extends HttpClient {
  /** When the printer started, in monotonic ms. Only Buddy's challenges tell. */
  startedAt: number | null = null;
  readonly #secret: string;
  readonly #onAlive: () => void;
  #scheme: 'unknown' | 'key' | 'digest';
  #nonce: { challenge: Challenge; cnonce: string; count: number } | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: HttpOptions & Pick<ConnectOptions, 'onAlive'>) {
    super(options, { Accept: 'application/json' });
    this.#secret = options.secret;
    this.#onAlive = options.onAlive;
    this.#scheme = /^[!-~]+$/.test(options.secret) ? 'unknown' : 'digest';
  }

  override request(method: HttpMethod, path: string, request: HttpRequest = {}): Promise<HttpResponse> {
    const response = this.#queue.then(() => this.#withPings(this.#authenticate(method, path, request)));
    this.#queue = response.catch(() => undefined);
    return response;
  }

  /** Waits for its turn, but holds back other requests only until the file begins to arrive. */
  override download(...[path, request]: Parameters<HttpClient['download']>) {
    const response = this.#queue.then(async () => {
      const hasKey = this.#scheme === 'key';
      if (!hasKey) this.#acceptChallenge(await this.#send('GET', '/api/version'));
      const proof = hasKey ? { 'X-Api-Key': this.#secret } : this.#authorization('GET', path);
      return this.#withPings(super.download(path, { ...request, headers: { ...request.headers, ...proof } }));
    });
    this.#queue = response.catch(() => undefined);
    return response;
  }

  /** Updates `startedAt`. A request with an API key is never challenged, so this sends one without. */
  async readUptime(): Promise<void> {
    if (this.#scheme !== 'key') return;
    const response = this.#queue.then(() => this.#send('GET', '/api/version'));
    this.#queue = response.catch(() => undefined);
    await this.#queue;
  }

  /** No status is read during an upload or a slow start. Even a refusal then shows that the printer is there. */
  async #withPings<T>(response: Promise<T>): Promise<T> {
    let ping: Promise<unknown> | null = null;
    const timer = setInterval(() => {
      ping ??= this.#send('GET', '/api/version')
        .catch(() => undefined)
        .finally(() => (ping = null));
    }, PING_MS);
    return response.finally(() => clearInterval(timer));
  }

  async #send(method: HttpMethod, path: string, request?: HttpRequest): Promise<HttpResponse> {
    const response = await super.request(method, path, request);
    // Higher statuses come from a proxy that cannot reach the printer.
    if (response.status < 502) this.#onAlive();
    const seconds = uptimeIn(parseChallenge(response.headers['www-authenticate']));
    if (seconds !== null) this.startedAt = performance.now() - seconds * 1000;
    return response;
  }

  async #authenticate(method: HttpMethod, path: string, request: HttpRequest): Promise<HttpResponse> {
    const send = (headers: Record<string, string>) =>
      this.#send(method, path, { ...request, headers: { ...request.headers, ...headers } });

    if (this.#scheme !== 'digest') {
      const response = await send({ 'X-Api-Key': this.#secret });
      if (response.status !== 401 && response.status !== 403) this.#scheme = 'key';
      if (this.#scheme === 'key') return response;
      // Only a request without a key is sure to get a digest challenge.
      this.#scheme = 'digest';
    }
    // Buddy's nonces last five seconds, and a challenge that interrupts an upload can be lost with the connection.
    if (request.file) this.#acceptChallenge(await this.#send('GET', '/api/version'));
    const response = await send(this.#authorization(method, path));
    // A request that was challenged has had no effect, so even a command can be sent again.
    return this.#acceptChallenge(response) ? send(this.#authorization(method, path)) : response;
  }

  #acceptChallenge({ status, headers }: HttpResponse): boolean {
    const challenge = status === 401 ? parseChallenge(headers['www-authenticate']) : null;
    if (challenge === null) return false;
    if (challenge.nonce !== this.#nonce?.challenge.nonce) {
      this.#nonce = { challenge, cnonce: randomBytes(8).toString('hex'), count: 0 };
    }
    return true;
  }

  #authorization(method: HttpMethod, path: string): Record<string, string> {
    if (this.#nonce === null) return {};
    this.#nonce.count += 1;
    const { challenge, cnonce, count } = this.#nonce;
    const [, username = DEFAULT_USER, password = this.#secret] = /^([^:]+):(.*)$/.exec(this.#secret) ?? [];
    const { pathname, search } = this.url(path);
    return {
      Authorization: answerChallenge(challenge, {
        username,
        password,
        method,
        uri: pathname + search,
        count,
        cnonce,
      }),
    };
  }
}
