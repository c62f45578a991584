/** Shelly plugs and relays: the first generation's HTTP API, and RPC from the second on. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { isCertificateError } from '../../drivers/address.ts';
import { answerChallenge, type Challenge, parseChallenge } from '../../drivers/digest.ts';
import { DriverError } from '../../drivers/driver.ts';
import { HttpClient, type HttpResponse, parseJson } from '../../drivers/http.ts';
import { normaliseMac, type PlugClient, type PlugOptions, type Relay, splitLogin } from './plug.ts';

const Amount = z.number().nonnegative().nullable().catch(null);

/** `/shelly` needs no login. The first generation has no `gen`. */
const Device = z.object({ mac: z.string().regex(/^[\da-f]{12}$/i), gen: z.int().default(1) });

const FirstStatus = z.object({
  relays: z.array(z.object({ ison: z.boolean(), is_valid: z.boolean().optional() })).max(16),
  /** `total` is in watt-minutes. A Shelly 1 has none, and its `power` is only what its owner typed in. */
  meters: z.array(z.object({ power: Amount, total: Amount, is_valid: z.boolean().optional() })).default([]),
});
const FirstRelay = z.object({ ison: z.boolean() });

const Switch = z.object({
  output: z.boolean(),
  apower: Amount,
  /** In Wh. */
  aenergy: z.object({ total: Amount }).optional(),
});
const Status = z.record(z.string(), z.unknown());
const Switched = z.object({ was_on: z.boolean() });

function firstRelays({ relays, meters }: z.output<typeof FirstStatus>): Relay[] {
  return relays.map(({ ison }, index) => {
    // A Shelly 2 has one meter for both relays.
    const meter = meters.length === relays.length ? meters[index] : undefined;
    const total = meter?.is_valid === false ? null : (meter?.total ?? null);
    const watts = total === null ? null : (meter?.power ?? null);
    return { channel: String(index + 1), on: ison, watts, counterWh: total === null ? null : total / 60 };
  });
}

function switches(status: z.output<typeof Status>): Relay[] {
  return Object.entries(status).flatMap(([key, value]) => {
    const id = /^switch:(\d{1,3})$/.exec(key)?.[1];
    const state = Switch.safeParse(value).data;
    if (id === undefined || state === undefined) return [];
    const { output: on, apower: watts, aenergy } = state;
    return { channel: String(Number(id) + 1), on, watts, counterWh: aenergy?.total ?? null };
  });
}

/** Where a redirect leads, if that is HTTPS on the same host. */
function secureTarget(from: string, { status, headers }: HttpResponse): string | null {
  const target = status >= 300 && status < 400 ? URL.parse(headers.location ?? '') : null;
  return target?.protocol === 'https:' && target.hostname === new URL(from).hostname ? target.origin : null;
}

export function connectShelly(options: PlugOptions): PlugClient {
  const entered = new HttpClient(options);
  let unverified: HttpClient | undefined;
  /** The client that last reached the plug. */
  let http = entered;
  const login = splitLogin(options.secret);
  let generation = 1;
  let digest: { challenge: Challenge; count: number } | null = null;

  /**
   * From firmware 2.0 on, a plug may redirect to HTTPS, with a certificate from its factory. The identity still pins
   * the plug, and its digest login never sends the password.
   */
  async function identify(): Promise<z.output<typeof Device>> {
    const response = await http.request('GET', '/shelly').catch((error: unknown) => {
      if (isCertificateError(error)) return null;
      // Its owner may have turned HTTPS off again.
      http = entered;
      throw error;
    });
    const url = response === null ? options.url : secureTarget(options.url, response);
    if (url !== null) http = unverified ??= new HttpClient({ ...options, url, acceptsAnyCertificate: true });
    const answer = url === null && response ? response : await http.request('GET', '/shelly');
    const device = parseJson(http.check(answer).body, Device);
    // The first generation has no HTTPS, and its login would reveal the password.
    if (device.gen === 1 && http === unverified) throw new DriverError('badResponse');
    return device;
  }

  function authorization(uri: string): string | null {
    if (options.secret === '') return null;
    if (generation === 1)
      return `Basic ${Buffer.from(`${login.username}:${login.password}`).toString('base64')}`;
    if (digest === null) return null;
    const request = { method: 'GET', uri, count: ++digest.count, cnonce: randomBytes(8).toString('hex') };
    return answerChallenge(digest.challenge, { ...login, ...request });
  }

  async function get<T>(path: string, schema: z.ZodType<T>, maySend?: () => boolean): Promise<T> {
    const send = () => {
      const { pathname, search } = http.url(path);
      const value = authorization(pathname + search);
      return http.request('GET', path, { headers: value === null ? {} : { Authorization: value }, maySend });
    };
    let response = await send();
    // Firmware 2.0 may answer an old nonce with this instead of a new challenge, and has then done nothing.
    if (response.status === 429 && digest !== null) {
      digest = null;
      response = await send();
    }
    const header = response.headers['www-authenticate'];
    const challenge = response.status === 401 ? parseChallenge(header, /^SHA-256$/i) : null;
    if (challenge !== null && options.secret !== '') {
      digest = { challenge, count: 0 };
      response = await send();
    }
    return parseJson(http.check(response).body, schema);
  }

  return {
    async read() {
      const device = await identify();
      const identity = normaliseMac(device.mac);
      if (identity !== (options.identity ?? identity)) throw new DriverError('identityChanged');
      generation = device.gen;
      const relays =
        generation === 1
          ? firstRelays(await get('/status', FirstStatus))
          : switches(await get('/rpc/Shelly.GetStatus', Status));
      return { identity, relays };
    },
    async set(channel, on, maySend) {
      const id = Number(channel) - 1;
      if (generation > 1) await get(`/rpc/Switch.Set?id=${id}&on=${on}`, Switched, maySend);
      else if ((await get(`/relay/${id}?turn=${on ? 'on' : 'off'}`, FirstRelay, maySend)).ison !== on)
        throw new DriverError('refused');
    },
  };
}
