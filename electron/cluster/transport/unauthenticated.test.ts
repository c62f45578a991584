/** Tests the limits on what an unauthenticated peer can make a node read. */
import { once } from 'node:events';
import type { AddressInfo, Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { createSelfSigned } from '../membership/identity/authority.ts';
import { createKeyPair } from '../membership/identity/keys.ts';
import { MAX_UNAUTHENTICATED_BYTES } from '../../platform/rate-limit/throttled-stream.ts';
import { encodeFrame } from './frames.ts';
import { JOIN_PROTOCOL, PEER_PROTOCOL, toPem } from './tls-socket.ts';
import { tlsNet, type TlsNet } from './testing/nodes.ts';

let net: TlsNet;
beforeEach(() => {
  net = tlsNet();
});
afterEach(() => net.stop());

const LIMIT_EXCEEDED = { 'unauthenticated limit': 1 };
const waitForClose = (socket: Socket) =>
  new Promise((resolve) =>
    socket
      .on('error', () => undefined)
      .on('close', resolve)
      .resume(),
  );

/** TLS options with a chain of this many certificates. */
async function tlsOptions(certificates: number) {
  const { privateKey } = await createKeyPair();
  const cert = toPem('CERTIFICATE', await createSelfSigned(privateKey)).repeat(certificates);
  return { key: toPem('PRIVATE KEY', privateKey), cert, rejectUnauthorized: false };
}

it('closes an inbound connection before an oversized certificate chain is read or verified', async () => {
  const node = await net.start('a');
  await waitForClose(
    connect({ ...net.addresses.get('a'), ...(await tlsOptions(70)), ALPNProtocols: [PEER_PROTOCOL] }),
  );
  expect(node.transport.drops()).toEqual(LIMIT_EXCEEDED);
});

it('closes an outbound connection whose server sends an oversized certificate chain', async () => {
  const server = createServer({ ...(await tlsOptions(70)), ALPNProtocols: [PEER_PROTOCOL] });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const addresses = [{ host: '127.0.0.1', port: (server.address() as AddressInfo).port }];
  const node = await net.start('a', {}, { peers: () => [{ id: 'b', addresses }] });
  await expect.poll(() => Object.keys(node.transport.drops())).toEqual(Object.keys(LIMIT_EXCEEDED));
});

it('disconnects a joiner that floods pings', async () => {
  const node = await net.start(
    'a',
    {},
    { onJoin: () => ({ message: () => undefined, closed: () => undefined }) },
  );
  const socket = connect({
    ...net.addresses.get('a'),
    ...(await tlsOptions(1)),
    ALPNProtocols: [JOIN_PROTOCOL],
  });
  const ping = encodeFrame(null);
  socket.write(Buffer.alloc(ping.length * MAX_UNAUTHENTICATED_BYTES, ping));
  await waitForClose(socket);
  expect(node.transport.drops()).toEqual(LIMIT_EXCEEDED);
});

it('stalls a host that has used up its time budget, unless it is a known member host', async () => {
  let isKnown = false;
  const options = {
    unauthenticatedBudget: { burst: 0, perSecond: 0.001 },
    timing: { hello: 500 },
    peers: () => [],
  };
  const a = await net.start('a', {}, { ...options, isMembersHost: () => isKnown });
  await net.start('b');
  await expect.poll(() => a.transport.drops()['hello timeout'], { timeout: 10_000 }).toBeGreaterThan(0);
  expect(a.events).toEqual([]);
  isKnown = true;
  await a.untilConnected('b');
});
