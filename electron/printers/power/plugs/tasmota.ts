/** Plugs and relays with Tasmota's firmware. It reveals its MAC address only after the login. */
import { lookup } from 'node:dns/promises';
import { z } from 'zod';
import { readJson } from '../../../platform/json.ts';
import { guardedHost, networkError } from '../../drivers/address.ts';
import { DriverError } from '../../drivers/driver.ts';
import { HttpClient, parseJson } from '../../drivers/http.ts';
import { normaliseMac, type PlugClient, type PlugOptions, type Relay, splitLogin } from './plug.ts';

const Amount = z.number().nonnegative().nullable().catch(null);
/** A list has one value for each channel. */
const Amounts = z.union([z.array(Amount), Amount]);
const States = z.record(z.string(), z.unknown());

const Status = z.object({
  StatusNET: z.object({ Mac: z.string().regex(/^([\da-f]{2}:){5}[\da-f]{2}$/i) }),
  StatusSTS: States,
  /** `Total` is in kWh. */
  StatusSNS: z.object({ ENERGY: z.object({ Power: Amounts, Total: Amounts }).optional() }).optional(),
});

/** Older versions answer 200 to a wrong password. */
const NeedsLogin = z.object({ WARNING: z.string().startsWith('Need user') });

/** Returns null for an unknown word, since the user can change the words with `StateText`. */
function readState(text: unknown): boolean | null {
  if (typeof text !== 'string') return null;
  return /^(on|1|true)$/i.test(text) ? true : /^(off|0|false)$/i.test(text) ? false : null;
}

/** A lone relay is `POWER`, unless `SetOption26` makes it `POWER1`. */
const statesIn = (states: z.output<typeof States>) =>
  Object.entries(states).flatMap(([key, text]) => {
    const number = /^POWER(\d{0,2})$/.exec(key)?.[1];
    return number === undefined ? [] : { channel: number || '1', on: readState(text) };
  });

function relaysOf({ StatusSTS, StatusSNS }: z.output<typeof Status>): Relay[] {
  const states = statesIn(StatusSTS);
  return states.map((state) => {
    const own = (amounts: z.output<typeof Amounts> = null) => {
      const all = [amounts].flat();
      return all.length === states.length ? (all[Number(state.channel) - 1] ?? null) : null;
    };
    const kWh = own(StatusSNS?.ENERGY?.Total);
    return { ...state, watts: own(StatusSNS?.ENERGY?.Power), counterWh: kWh === null ? null : kWh * 1_000 };
  });
}

/**
 * With `SetOption128 0`, Tasmota serves only requests that seem to come from its own page. It knows its IP address, but
 * not a router's name for it, such as plug.fritz.box.
 */
async function ownPage({ url, loopbackOnly }: PlugOptions): Promise<string> {
  const { host } = guardedHost(new URL(url).hostname, loopbackOnly);
  const { address } = await lookup(host, { order: 'ipv4first' }).catch((error: unknown) => {
    throw networkError(error);
  });
  return `http://${address}/`;
}

export function connectTasmota(options: PlugOptions): PlugClient {
  const http = new HttpClient(options);
  const { username, password } = splitLogin(options.secret);
  const login =
    options.secret === ''
      ? ''
      : `user=${encodeURIComponent(username)}&password=${encodeURIComponent(password)}&`;

  async function send<T>(command: string, schema: z.ZodType<T>, maySend?: () => boolean): Promise<T> {
    const response = await http.request('GET', `/cm?${login}cmnd=${encodeURIComponent(command)}`, {
      headers: { Referer: await ownPage(options) },
      maySend,
    });
    if (NeedsLogin.safeParse(readJson(response.body)).success) throw new DriverError('wrongKey');
    return parseJson(http.check(response).body, schema);
  }

  return {
    async read() {
      const status = await send('Status 0', Status);
      const identity = normaliseMac(status.StatusNET.Mac);
      if (identity !== (options.identity ?? identity)) throw new DriverError('identityChanged');
      return { identity, relays: relaysOf(status) };
    },
    async set(channel, on, maySend) {
      const states = statesIn(await send(`Power${channel} ${on ? 1 : 0}`, States, maySend));
      if (states.find((state) => state.channel === channel)?.on !== on) throw new DriverError('refused');
    },
  };
}
