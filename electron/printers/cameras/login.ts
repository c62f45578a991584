/** Basic and digest authentication, which HTTP and RTSP share. */
import { randomBytes } from 'node:crypto';
import { answerChallenge, parseChallenge } from '../drivers/digest.ts';
import { DriverError } from '../drivers/driver.ts';

/** Sends nothing until the camera asks for it, and never the password itself if the camera offers digest. */
export class Authenticator {
  readonly #login: string | null;
  #answer: ((method: string, uri: string) => string) | null = null;

  /** @param login `USER:PASSWORD`, or null if there is none */
  constructor(login: string | null) {
    this.#login = login;
  }

  /**
   * Makes a request, and repeats it once if it is challenged. Throws `wrongKey` if it is still refused.
   * @param send gets the headers to add
   */
  async request<R extends Readonly<{ status: number; challenge: string | undefined }>>(
    method: string,
    uri: string,
    send: (headers: Readonly<Record<string, string>>) => Promise<R>,
  ): Promise<R> {
    let response = await send(this.headers(method, uri));
    if (response.status === 401 && this.#accept(response.challenge ?? ''))
      response = await send(this.headers(method, uri));
    if (response.status === 401 || response.status === 403) throw new DriverError('wrongKey');
    return response;
  }

  headers(method: string, uri: string): Readonly<Record<string, string>> {
    return this.#answer === null ? {} : { Authorization: this.#answer(method, uri) };
  }

  #accept(header: string): boolean {
    const login = this.#login;
    if (login === null) return false;
    const challenge = parseChallenge(header);
    const [username = '', ...rest] = login.split(':');
    const user = { username, password: rest.join(':'), cnonce: randomBytes(8).toString('hex') };
    let count = 0;
    if (challenge !== null)
      this.#answer = (method, uri) => answerChallenge(challenge, { ...user, method, uri, count: ++count });
    else if (/(^|,\s*)Basic\b/i.test(header))
      this.#answer = () => `Basic ${Buffer.from(login).toString('base64')}`;
    else return false;
    return true;
  }
}
