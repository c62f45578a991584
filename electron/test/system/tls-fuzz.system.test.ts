/**
 * Fuzzes both LAN-facing ports of a real process, because bugs between the byte-limited stream and Node's TLS
 * crash the process or leak sockets instead of throwing. The seed selects the inputs; keys and timing always vary.
 */
import { once } from 'node:events';
import { readdir, readlink } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, createSecureContext, type TLSSocket } from 'node:tls';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SEED } from '#shared/testing/depth.ts';
import { MAX_STREAMS } from '../../http/v2/events.ts';
import { encodeFrame } from '../../cluster/transport/frames.ts';
import { helloFrame } from '../../cluster/transport/hello.ts';
import {
  BULK_PROTOCOL,
  createCredentials,
  JOIN_PROTOCOL,
  PEER_PROTOCOL,
  dialTls,
} from '../../cluster/transport/tls-socket.ts';
import { createHello } from '../../cluster/transport/testing/nodes.ts';
import { TestShop } from '../../cluster/transport/testing/shop.ts';
import { MAX_UNAUTHENTICATED_BYTES } from '../../platform/rate-limit/throttled-stream.ts';
import { freePorts } from '../support/free-ports.ts';
import { startEntry } from '../support/fixtures.ts';
import { type Milestone, tlsFaults, hostileRequests, fuzzConnection } from '../support/tls-fuzzer.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { fetchAsOwner } from '../support/owner.ts';

const CONCURRENCY = 8;
/** Non-member addresses, spread out to stay below the pre-TLS rate limit. */
const addressOf = (session: number) => `127.0.1.${1 + (session % 200)}`;

async function socketsOf(pid: number): Promise<string[]> {
  const fds = await readdir(`/proc/${pid}/fd`).catch(() => []);
  const links = await Promise.all(fds.map((fd) => readlink(`/proc/${pid}/fd/${fd}`).catch(() => '')));
  return links.filter((link) => link.startsWith('socket:'));
}

async function workstation(...flags: string[]): Promise<ShopProcesses> {
  const shop = await startShop({ workstations: 1, flags: () => flags });
  onTestFinished(() => shop.stopAll());
  return shop;
}

/** Avoids `addPrinter`, whose keep-alive connection would look like a leak. */
const write = (shop: ShopProcesses) =>
  fetchAsOwner(`${shop.url(1)}/api/v1/printers`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', connection: 'close' },
    body: JSON.stringify({ id: crypto.randomUUID(), company: 'Prusa', model: 'MK4S' }),
  });

async function fuzzPort(
  shop: ShopProcesses,
  port: number,
  dials: readonly ((stream: Duplex) => TLSSocket)[],
  payloads: fc.Arbitrary<string | Buffer>,
  count: number,
): Promise<void> {
  const session = fc.tuple(fc.constantFrom(...dials), fc.array(payloads, { maxLength: 3 }), tlsFaults);
  const sessions = (await fc.sample(fc.noBias(session), { seed: SEED, numRuns: count })).entries();
  const before = await socketsOf(shop.pid(1));
  const reached: ReadonlySet<Milestone>[] = [];
  const sockets: Socket[] = [];
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
  const worker = async () => {
    for (const [n, sample] of sessions) {
      const socket = connect({ host: '127.0.0.1', port, localAddress: addressOf(n), allowHalfOpen: true });
      sockets.push(socket.setNoDelay().on('error', () => undefined));
      await once(socket, 'connect');
      reached.push(await fuzzConnection(socket, ...sample));
    }
  };
  const leakedSockets = async () => {
    // An event stream may notice a closed client only on its next write.
    await write(shop);
    return (await socketsOf(shop.pid(1))).filter((socket) => !before.includes(socket));
  };
  try {
    await Promise.all(Array.from({ length: CONCURRENCY }, worker));
    // Half-closed clients that still read events are legitimately served. The workstation must close all
    // others.
    for (const socket of sockets) socket.once('data', () => socket.destroy());
    await expect.poll(leakedSockets).toEqual([]);
    expect((await write(shop)).status).toBe(201);
  } catch (cause) {
    // The process's last output is more useful than a connection error.
    const { code } = await shop.kill(1);
    const outcome = code === null ? 'was killed' : `ended with ${code}`;
    throw new Error(`Seed ${SEED}: the process ${outcome}; stderr: ${shop.stderr(1).slice(-2_000)}`, {
      cause,
    });
  }
  const share = (detail: Milestone) => reached.filter((it) => it.has(detail)).length / count;
  expect(share('secured')).toBeGreaterThan(0.5);
  expect(share('answered')).toBeGreaterThan(0.02);
  expect(share('alerted')).toBeGreaterThan(0.02);
}

describe.runIf(process.platform === 'linux')(
  'a workstation survives malformed TLS without leaking sockets',
  () => {
    it('on the peer port', async () => {
      const shop = await workstation();
      const [, port = 0] = shop.ports(1);
      const credentials = createCredentials(await new TestShop().issueIdentity('a'));
      const dials = [PEER_PROTOCOL, BULK_PROTOCOL, JOIN_PROTOCOL].map(
        (protocol) => (stream: Duplex) => dialTls(stream, credentials, protocol),
      );
      const payloads = fc.oneof(
        fc.constantFrom(null, 'nonsense', helloFrame(createHello('a'), [], shop.id(1))).map(encodeFrame),
        fc
          .constantFrom(100, 5_000, MAX_UNAUTHENTICATED_BYTES)
          .map((bytes) => Buffer.alloc(bytes, encodeFrame(null))),
        fc.uint8Array({ minLength: 1 }).map((bytes) => Buffer.from(bytes)),
      );
      await fuzzPort(shop, port, dials, payloads, 300);
    });

    it('on the LAN HTTPS port, including authenticated file and event requests', async () => {
      const [port = 0] = await freePorts(1);
      const shop = await workstation('--lan-http', `127.0.0.1:${port}`);
      await shop.process(1).waitForOutput(/LAN access is on/);
      const env = { PRINTRAFT_HTTP: new URL(shop.url(1)).host };
      const adding = startEntry('printraft', ['tokens', 'add', 'Tablet', '--scope', 'operator', '--json'], {
        env,
      });
      await adding.ended;
      const { token } = JSON.parse(adding.stdout) as { token: string };
      const dials = (['TLSv1.2', 'TLSv1.3'] as const).map((maxVersion) => {
        const secureContext = createSecureContext({ maxVersion, ca: [] });
        return (socket: Duplex) => connectTls({ socket, secureContext, rejectUnauthorized: false });
      });
      await fuzzPort(shop, port, dials, hostileRequests(port, token), 1_000);
      // An event stream that outlived its socket would hold its slot forever.
      const listen = async () => {
        const headers = { authorization: `Bearer ${token}` };
        const request = get(`https://127.0.0.1:${port}/api/v2/events`, {
          headers,
          rejectUnauthorized: false,
        });
        const [response] = (await once(
          request.on('error', () => undefined),
          'response',
        )) as [IncomingMessage];
        return response.resume().statusCode;
      };
      for (let n = 1; n <= MAX_STREAMS; n++) await expect.poll(listen, { message: `stream ${n}` }).toBe(200);
    });
  },
);
