/** Tests the limits on what an unauthenticated peer can make a node read. */
import { once } from 'node:events';
import type { AddressInfo, Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { selfSigned } from '../membership/identity/authority.ts';
import { createKeyPair } from '../membership/identity/keys.ts';
import { MAX_STRANGER_BYTES } from '../rations/rationed-stream.ts';
import { encodeFrame } from './frames.ts';
import { JOIN_PROTOCOL, LINK_PROTOCOL, pem } from './secure.ts';
import { tlsNet, type TlsNet } from './testing/nodes.ts';

let net: TlsNet;
beforeEach(() => {
  net = tlsNet();
});
afterEach(() => net.stop());

const TOO_MUCH = { 'too much from a stranger': 1 };
const closed = (socket: Socket) =>
  new Promise((resolve) =>
    socket
      .on('error', () => undefined)
      .on('close', resolve)
      .resume(),
  );

/** TLS options with a chain of this many certificates. */
async function shown(certificates: number) {
  const { privateKey } = await createKeyPair();
  const cert = pem('CERTIFICATE', await selfSigned(privateKey)).repeat(certificates);
  return { key: pem('PRIVATE KEY', privateKey), cert, rejectUnauthorized: false };
}

it("closes an inbound connection before an oversized certificate chain is read or verified", async () => {
  const node = await net.start('a');
  await closed(connect({ ...net.addresses.get('a'), ...(await shown(70)), ALPNProtocols: [LINK_PROTOCOL] }));
  expect(node.links.drops()).toEqual(TOO_MUCH);
});

it("closes an outbound connection whose server sends an oversized certificate chain", async () => {
  const server = createServer({ ...(await shown(70)), ALPNProtocols: [LINK_PROTOCOL] });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const addresses = [{ host: '127.0.0.1', port: (server.address() as AddressInfo).port }];
  const node = await net.start('a', {}, { peers: () => [{ id: 'b', addresses }] });
  await expect.poll(() => Object.keys(node.links.drops())).toEqual(Object.keys(TOO_MUCH));
});

it("disconnects a joiner that floods pings", async () => {
  const node = await net.start(
    'a',
    {},
    { onJoin: () => ({ message: () => undefined, closed: () => undefined }) },
  );
  const socket = connect({ ...net.addresses.get('a'), ...(await shown(1)), ALPNProtocols: [JOIN_PROTOCOL] });
  const ping = encodeFrame(null);
  socket.write(Buffer.alloc(ping.length * MAX_STRANGER_BYTES, ping));
  await closed(socket);
  expect(node.links.drops()).toEqual(TOO_MUCH);
});

it("stalls a host that has used up its time budget, unless it is a known member host", async () => {
  let isKnown = false;
  const options = { strangers: { burst: 0, perSecond: 0.001 }, timing: { hello: 500 }, peers: () => [] };
  const a = await net.start('a', {}, { ...options, isMembersHost: () => isKnown });
  await net.start('b');
  await expect.poll(() => a.links.drops()['no hello in time'], { timeout: 10_000 }).toBeGreaterThan(0);
  expect(a.told).toEqual([]);
  isKnown = true;
  await a.untilConnected('b');
});
