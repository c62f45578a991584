/**
 * Enforcing a byte limit routes a connection through JavaScript and slows every write, so member hosts are
 * exempt.
 */
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { encodeFrame } from '../../cluster/transport/frames.ts';
import { createCredentials, JOIN_PROTOCOL, dialTls } from '../../cluster/transport/tls-socket.ts';
import { RawClient } from '../../cluster/transport/testing/raw-client.ts';
import { createSelfSigned } from '../../cluster/membership/identity/authority.ts';
import { createKeyPair } from '../../cluster/membership/identity/keys.ts';
import { MAX_UNAUTHENTICATED_BYTES } from '../../platform/rate-limit/throttled-stream.ts';
import { startShop } from '../support/shop-processes.ts';

it('limits the bytes read from unknown hosts but not from member hosts', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const [, port = 0] = shop.ports(await shop.waitForLeader());
  const { privateKey } = await createKeyPair();
  const credentials = createCredentials({
    certificate: await createSelfSigned(privateKey),
    privateKey,
    chain: [],
  });
  const repliesTo = async (localAddress: string) => {
    const socket = dialTls(connect({ host: '127.0.0.1', port, localAddress }), credentials, JOIN_PROTOCOL);
    const peer = new RawClient(socket);
    const ping = encodeFrame(null);
    socket.write(Buffer.alloc((ping.length * MAX_UNAUTHENTICATED_BYTES) / 4, ping));
    socket.write(encodeFrame('what is refused'));
    await peer.closed;
    return peer.frames.filter((frame) => frame !== null);
  };
  expect(await repliesTo('127.0.0.1')).toMatchObject([{ type: 'refusal' }]);
  expect(await repliesTo('127.0.0.9')).toEqual([]);
});
