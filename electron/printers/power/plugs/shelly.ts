/** Shelly plugs and relays: the first generation's HTTP API, and RPC from the second on. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { answerChallenge, type Challenge, parseChallenge } from '../../drivers/digest.ts';
import { DriverError } from '../../drivers/driver.ts';
import { HttpClient, parseJson } from '../../drivers/http.ts';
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

export function connectShelly(options: PlugOptions): PlugClient {
  const http = new HttpClient(options);
  const login = splitLogin(options.secret);
  let generation = 1;
  let digest: { challenge: Challenge; count: number } | null = null;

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
      const device = await http.get('/shelly', Device);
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
