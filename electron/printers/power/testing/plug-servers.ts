/** Serves a simulated plug in each firmware's protocol, on loopback. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import type { Server } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { createCertificate } from '../../drivers/bambu/simulator/certificate.ts';
import { createHttpServer, HOST, type HttpCall, type HttpReply } from '../../simulator/server.ts';
import type { SimulatedPlug } from './simulated-plug.ts';

type Firmware = (plug: SimulatedPlug, password: string, call: HttpCall) => HttpReply;

const ok = (body: unknown): HttpReply => ({ status: 200, body });
const sha256 = (...parts: string[]) => createHash('sha256').update(parts.join(':')).digest('hex');

const shelly1: Firmware = ({ mac, relays }, password, { url, headers }) => {
  if (url.pathname === '/shelly') return ok({ type: 'SHPLG-S', mac, auth: password !== '' });
  if (
    password !== '' &&
    headers.authorization !== `Basic ${Buffer.from(`admin:${password}`).toString('base64')}`
  )
    return { status: 401, headers: { 'www-authenticate': 'Basic realm="shelly"' } };
  if (url.pathname === '/status')
    return ok({
      relays: relays.map(({ on }) => ({ ison: on })),
      meters: relays.map(({ watts, counterWh }) => ({
        power: watts,
        is_valid: true,
        total: Math.floor(counterWh * 60),
      })),
    });
  const relay = relays[Number(/^\/relay\/(\d)$/.exec(url.pathname)?.[1])];
  if (relay === undefined) return { status: 404 };
  if (url.searchParams.has('turn')) relay.set(url.searchParams.get('turn') === 'on');
  return ok({ ison: relay.on });
};

const shelly2: Firmware = ({ mac, relays }, password, { method, url, headers }) => {
  const realm = `shellyplusplugs-${mac.toLowerCase()}`;
  const nonce = '60dc59c6';
  if (url.pathname === '/shelly') return ok({ id: realm, mac, gen: 2, auth_en: password !== '' });
  const field = (name: string) =>
    new RegExp(`\\b${name}="?([^",]*)`).exec(headers.authorization ?? '')?.[1] ?? '';
  const user = sha256('admin', realm, password);
  const target = sha256(method, url.pathname + url.search);
  if (
    password !== '' &&
    field('response') !== sha256(user, nonce, field('nc'), field('cnonce'), 'auth', target)
  ) {
    const challenge = `Digest qop="auth", realm="${realm}", nonce="${nonce}", algorithm=SHA-256`;
    return { status: 401, headers: { 'www-authenticate': challenge } };
  }
  if (url.pathname === '/rpc/Shelly.GetStatus') {
    const switches = relays.map(({ on, watts, counterWh }, id) => [
      `switch:${id}`,
      { id, output: on, apower: watts, aenergy: { total: counterWh } },
    ]);
    return ok({ sys: { mac }, ...Object.fromEntries(switches) });
  }
  const relay = relays[Number(url.searchParams.get('id'))];
  if (url.pathname !== '/rpc/Switch.Set' || relay === undefined) return { status: 500, body: { code: -105 } };
  const reply = ok({ was_on: relay.on });
  relay.set(url.searchParams.get('on') === 'true');
  return reply;
};

const tasmota: Firmware = ({ mac, relays }, password, { url: { searchParams }, headers }) => {
  // Since 15.5, the page that refers to it must be at exactly its IP address or its own name.
  const referrer = URL.parse(headers.referer ?? '')?.hostname ?? '';
  if (![HOST, 'tasmota', 'tasmota.local'].includes(referrer)) return { status: 403 };
  if (password !== '' && (searchParams.get('user') !== 'admin' || searchParams.get('password') !== password))
    return { status: 401, body: { WARNING: 'Need user=<username>&password=<password>' } };
  const stateOf = (n: number) => ({
    [relays.length === 1 ? 'POWER' : `POWER${n + 1}`]: relays[n]?.on ? 'ON' : 'OFF',
  });
  const command = searchParams.get('cmnd') ?? '';
  if (/^status 0$/i.test(command)) {
    const watts = relays.map((relay) => relay.watts);
    // One total for all channels, unless `SetOption129` is on.
    const Total = Math.floor(relays.reduce((sum, { counterWh }) => sum + counterWh, 0)) / 1_000;
    return ok({
      StatusNET: { Mac: mac.replaceAll(/..\B/g, '$&:') },
      StatusSNS: { ENERGY: { Total, Power: relays.length === 1 ? watts[0] : watts } },
      StatusSTS: Object.assign({ UptimeSec: 100 }, ...relays.map((_, n) => stateOf(n))) as object,
    });
  }
  const [, number = '1', state = ''] = /^power(\d)? (on|off|1|0)$/i.exec(command) ?? [];
  const relay = state === '' ? undefined : relays[Number(number) - 1];
  relay?.set(/on|1/i.test(state));
  return ok(relay ? stateOf(Number(number) - 1) : { Command: 'Unknown' });
};

const FIRMWARES = { shelly1, shelly2, shellySecure: shelly2, tasmota };
export type PlugFirmware = keyof typeof FIRMWARES;

/**
 * `calls` has every request that the firmware has received. `shellySecure` is firmware 2.0 with enhanced security: it
 * redirects to HTTPS, has a certificate from its factory, and answers a nonce's third use with 429.
 */
export async function servePlug(firmware: PlugFirmware, plug: SimulatedPlug, password = '') {
  const calls: HttpCall[] = [];
  const servers: Server[] = [];
  const isSecure = firmware === 'shellySecure';
  function answer(call: HttpCall): HttpReply {
    calls.push(call);
    const isOldNonce = isSecure && /\bnc=0*3\b/.test(call.headers.authorization ?? '');
    return isOldNonce ? { status: 429 } : FIRMWARES[firmware](plug, password, call);
  }
  async function serve(scheme: string, server: Server) {
    servers.push(server);
    await once(server.listen(0, HOST), 'listening');
    return `${scheme}://${HOST}:${(server.address() as AddressInfo).port}`;
  }
  const tls = isSecure && (await createCertificate(plug.mac));
  const secureUrl = tls
    ? await serve(
        'https',
        createHttpServer(answer, (listener) => createServer(tls, listener)),
      )
    : '';
  const redirect = ({ url }: HttpCall) => ({
    status: 307,
    headers: { location: secureUrl + url.pathname + url.search },
  });
  return {
    url: await serve('http', createHttpServer(isSecure ? redirect : answer)),
    secureUrl,
    calls,
    close() {
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}
