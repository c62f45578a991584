/**
 * Enforcing a byte limit routes a connection through JavaScript and slows every write, so member hosts are
 * exempt.
 */
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { encodeFrame } from './links/frames.ts';
import { credentialsOf, JOIN_PROTOCOL, secureDial } from './links/secure.ts';
import { Stranger } from './links/testing/stranger.ts';
import { selfSigned } from './membership/identity/authority.ts';
import { createKeyPair } from './membership/identity/keys.ts';
import { MAX_STRANGER_BYTES } from './rations/rationed-stream.ts';
import { startShop } from './testing/shop-processes.ts';

it("limits the bytes read from unknown hosts but not from member hosts", async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const [, port = 0] = shop.ports(await shop.untilLed());
  const { privateKey } = await createKeyPair();
  const credentials = credentialsOf({ certificate: await selfSigned(privateKey), privateKey, chain: [] });
  const answersTo = async (localAddress: string) => {
    const socket = secureDial(connect({ host: '127.0.0.1', port, localAddress }), credentials, JOIN_PROTOCOL);
    const stranger = new Stranger(socket);
    const ping = encodeFrame(null);
    socket.write(Buffer.alloc((ping.length * MAX_STRANGER_BYTES) / 4, ping));
    socket.write(encodeFrame('what is refused'));
    await stranger.closed;
    return stranger.frames.filter((frame) => frame !== null);
  };
  expect(await answersTo('127.0.0.1')).toMatchObject([{ type: 'refusal' }]);
  expect(await answersTo('127.0.0.9')).toEqual([]);
});
