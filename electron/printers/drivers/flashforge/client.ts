/** Sends requests with the serial number and the access code, and turns refusals into errors. */
import type { PrinterProblemCode } from '#shared/domain/printers/connection-schema.ts';
import { DriverError, type Upload } from '../driver.ts';
import { HttpClient, type HttpOptions, type HttpRequest, parseJson } from '../http.ts';
import { Answer, Detail } from './messages.ts';

/** Sources disagree about what the codes mean, so the message decides. */
const PROBLEMS: readonly (readonly [RegExp, PrinterProblemCode])[] = [
  [/access code|check ?code|unauthori[sz]ed|serial|\bSN\b/i, 'wrongKey'],
  [/\blan ?mode/i, 'lanMode'],
  [/busy/i, 'busy'],
  [/not (found|exist)/i, 'fileMissing'],
  [/space|\bfull/i, 'storageFull'],
];
const LAN_MODE_OFF = -2;

/** The printer has answered, and has not done what was asked. */
export class Refusal extends DriverError {}

export class FlashForgeClient {
  readonly #http: HttpClient;
  readonly #login: Readonly<{ serialNumber: string; checkCode: string }>;

  constructor(options: HttpOptions, serial: string) {
    this.#http = new HttpClient(options);
    this.#login = { serialNumber: serial, checkCode: options.secret };
  }

  async detail(): Promise<Detail> {
    // This request has nothing but the login that could be wrong.
    const { detail } = await this.#send('/detail', { json: this.#login }, 'wrongKey');
    const result = Detail.safeParse(detail);
    if (!result.success) throw new DriverError('badResponse');
    return result.data;
  }

  /** @param ensureInTime is called once the connection is open. If it throws, nothing is sent. */
  post(path: string, fields: object = {}, ensureInTime?: () => void): Promise<Answer> {
    const maySend = () => {
      try {
        ensureInTime?.();
        return true;
      } catch {
        return false;
      }
    };
    return this.#send(path, { json: { ...this.#login, ...fields }, maySend });
  }

  /** The printer also confirms a command that it ignores. */
  async control(cmd: string, args: object, ensureInTime?: () => void): Promise<void> {
    await this.post('/control', { payload: { cmd, args } }, ensureInTime);
  }

  async upload(file: Upload, fields: Readonly<Record<string, string>>): Promise<void> {
    const headers = { ...this.#login, fileSize: String(file.sizeBytes), printNow: 'false', ...fields };
    await this.#send('/uploadGcode', { headers, file, form: {}, fileField: 'gcodeFile' });
  }

  async #send(
    path: string,
    request: HttpRequest,
    otherwise: PrinterProblemCode = 'refused',
  ): Promise<Answer> {
    const answer = parseJson(this.#http.check(await this.#http.request('POST', path, request)).body, Answer);
    if (answer.code === 0) return answer;
    const message = (answer.message ?? `Code ${answer.code}`).replaceAll(this.#login.checkCode, '…');
    const [, problem = otherwise] = PROBLEMS.find(([pattern]) => pattern.test(message)) ?? [];
    throw new Refusal(answer.code === LAN_MODE_OFF ? 'lanMode' : problem, message);
  }
}
