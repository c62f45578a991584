import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setImmediate as turn } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { fuzzRuns } from '../../shared/testing/depth.ts';
import { credentialsOf, secureAccepted, secureDial } from '../links/secure.ts';
import { TestShop } from '../links/testing/shop.ts';
import { MAX_HANDSHAKE_BYTES, MAX_STRANGER_BYTES, RationedStream } from './rationed-stream.ts';
import { type Ration, TokenBuckets } from './token-buckets.ts';

const PLENTY: Ration = { burst: 1e6, perSecond: 1e6 };

/** A stream on an accepted socket, and the other end of that. */
async function pair(time = new TokenBuckets(PLENTY)) {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const other = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
  const [socket] = (await once(server, 'connection')) as [Socket];
  server.close();
  const stream = new RationedStream(socket, time, 'there');
  onTestFinished(() => void stream.destroy());
  return { stream, other, socket };
}

async function pauseAWhile(stream: RationedStream): Promise<void> {
  stream.pause();
  await turn();
  await turn();
  stream.resume();
}

it('hands on all that came before the end, in order, however it is paused and whenever it is trusted', async () => {
  const sent = fc.array(fc.integer({ min: 1, max: 20_000 }), { maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(sent, fc.nat(20), fc.infiniteStream(fc.boolean()), async (sizes, trustedAt, pauses) => {
      const { stream, other } = await pair();
      const [chunks, heard] = [sizes.map((size, n) => Buffer.alloc(size, `${n}abc`)), [] as Buffer[]];
      stream.secured();
      stream.on('data', (slice: Buffer) => {
        if (heard.push(slice) === trustedAt) stream.trust();
        if (pauses.next().value === true) void pauseAWhile(stream);
      });
      for (const chunk of chunks) other.write(chunk);
      other.end();
      await once(stream, 'end');
      expect(Buffer.concat(heard).equals(Buffer.concat(chunks))).toBe(true);
    }),
    { numRuns: fuzzRuns(50) },
  );
});

it('sends what is written to it, and its end', async () => {
  const { stream, other } = await pair();
  stream.resume().end('last');
  expect(String(await buffer(other))).toBe('last');
});

it.each([
  ['before the handshake is done', MAX_HANDSHAKE_BYTES, false],
  ['after it', MAX_STRANGER_BYTES, true],
])('takes so many bytes of a stranger %s, and closes', async (_when, most, isSecured) => {
  const { stream, other } = await pair();
  if (isSecured) stream.secured();
  let heard = 0;
  stream.on('data', (slice: Buffer) => (heard += slice.length));
  other.resume().write(Buffer.alloc(4 * MAX_STRANGER_BYTES));
  await Promise.all([once(stream, 'excess'), new Promise((resolve) => other.on('close', resolve))]);
  expect(heard).toBeGreaterThanOrEqual(most);
  expect(heard).toBeLessThan(most + 2_048);
});

it('counts the time of its readers for the address, which waits for what it owes, and gets it back once it is trusted', async () => {
  const time = new TokenBuckets({ burst: 10, perSecond: 0.001 });
  const { stream, other } = await pair(time);
  let slices = 0;
  stream.on('data', () => {
    slices += 1;
    for (const until = performance.now() + 20; performance.now() < until;);
  });
  other.write(Buffer.alloc(MAX_HANDSHAKE_BYTES - 1));
  await once(stream, 'data');
  for (let n = 0; n < 10; n++) await turn();
  expect(slices).toBe(1);
  stream.trust();
  expect(time.waitOf('there', performance.now())).toBe(0);
});

it('is closed with its socket, also while nobody reads it', async () => {
  const { stream, other, socket } = await pair();
  other.write('unread');
  socket.destroy();
  await once(stream, 'close');
});

it('is closed by writing where the other side has gone, also while what that sent last is not read', async () => {
  const { stream, other, socket } = await pair();
  other.end('unread');
  await once(socket, 'readable');
  other.destroy();
  await expect.poll(() => (stream.write('more'), stream.destroyed)).toBe(true);
});

it('bears a broken record of TLS right after a write of nothing', async () => {
  const { stream, other } = await pair();
  const credentials = credentialsOf(await new TestShop().identityOf('a'));
  const tls = secureAccepted(stream, credentials, ['test']).on('error', () => undefined);
  stream.carries(tls);
  const client = secureDial(other, credentials, 'test');
  await once(tls, 'secure');
  tls.resume().write('something');
  await once(client, 'data');
  await turn();
  await turn();
  tls.write(Buffer.alloc(0));
  stream.push(Buffer.concat([Buffer.from([23, 3, 3, 0, 30]), Buffer.alloc(30)]));
  expect(await once(client, 'error')).toMatchObject([{ code: 'ERR_SSL_SSLV3_ALERT_BAD_RECORD_MAC' }]);
});
