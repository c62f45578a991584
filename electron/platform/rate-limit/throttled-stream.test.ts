import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setImmediate as turn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { createCredentials, acceptTls, dialTls } from '../../cluster/transport/tls-socket.ts';
import { TestShop } from '../../cluster/transport/testing/shop.ts';
import { MAX_HANDSHAKE_BYTES, MAX_UNAUTHENTICATED_BYTES, ThrottledStream } from './throttled-stream.ts';
import { type RateLimit, TokenBuckets } from './token-buckets.ts';

const UNLIMITED: RateLimit = { burst: 1e6, perSecond: 1e6 };

/** Returns a stream over an accepted socket, and the client socket. */
async function pair(budget = new TokenBuckets(UNLIMITED)) {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const other = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined);
  const [socket] = (await once(server, 'connection')) as [Socket];
  server.close();
  const stream = new ThrottledStream(socket, budget, 'there');
  onTestFinished(() => void stream.destroy());
  return { stream, other, socket };
}

async function pauseBriefly(stream: ThrottledStream): Promise<void> {
  stream.pause();
  await turn();
  await turn();
  stream.resume();
}

it('delivers all data in order, regardless of pauses and of when it is trusted', async () => {
  const sent = fc.array(fc.integer({ min: 1, max: 20_000 }), { maxLength: 8 });
  await fc.assert(
    fc.property(
      sent,
      fc.nat(20),
      fc.iterator(fc.boolean(), { minLength: Infinity }),
      async (sizes, trustedAt, pauses) => {
        const { stream, other } = await pair();
        const chunks = sizes.map((size, n) => Buffer.alloc(size, `${n}abc`));
        const received = [] as Buffer[];
        stream.markSecured();
        stream.on('data', (slice: Buffer) => {
          if (received.push(slice) === trustedAt) stream.trust();
          if (pauses.next().value === true) void pauseBriefly(stream);
        });
        for (const chunk of chunks) other.write(chunk);
        other.end();
        await once(stream, 'end');
        expect(Buffer.concat(received).equals(Buffer.concat(chunks))).toBe(true);
      },
    ),
    { numRuns: fuzzRuns(50) },
  );
});

it('forwards writes and end to the socket', async () => {
  const { stream, other } = await pair();
  stream.resume().end('last');
  expect(String(await buffer(other))).toBe('last');
});

it.each([
  ['before the handshake is done', MAX_HANDSHAKE_BYTES, false],
  ['after it', MAX_UNAUTHENTICATED_BYTES, true],
])('closes at the byte limit for an unauthenticated peer %s', async (_when, limit, isSecured) => {
  const { stream, other } = await pair();
  if (isSecured) stream.markSecured();
  let received = 0;
  stream.on('data', (slice: Buffer) => (received += slice.length));
  other.resume().write(Buffer.alloc(4 * MAX_UNAUTHENTICATED_BYTES));
  await Promise.all([once(stream, 'excess'), new Promise((resolve) => other.on('close', resolve))]);
  expect(received).toBeGreaterThanOrEqual(limit);
  expect(received).toBeLessThan(limit + 2_048);
});

it('charges processing time to the address, stalls while it is overdrawn and refunds it on trust', async () => {
  const budget = new TokenBuckets({ burst: 10, perSecond: 0.001 });
  const { stream, other } = await pair(budget);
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
  expect(budget.delayFor('there', performance.now())).toBe(0);
});

it('closes with its socket even if it is not being read', async () => {
  const { stream, other, socket } = await pair();
  other.write('unread');
  socket.destroy();
  await once(stream, 'close');
});

it('closes on writing to a disconnected peer even with unread input', async () => {
  const { stream, other, socket } = await pair();
  other.end('unread');
  await once(socket, 'readable');
  other.destroy();
  await expect
    .poll(() => {
      stream.write('more');
      return stream.destroyed;
    })
    .toBe(true);
});

it('survives a corrupt TLS record right after an empty write', async () => {
  const { stream, other } = await pair();
  const credentials = createCredentials(await new TestShop().issueIdentity('a'));
  const tls = acceptTls(stream, credentials, ['test']).on('error', () => undefined);
  stream.attachTls(tls);
  const client = dialTls(other, credentials, 'test');
  await once(tls, 'secure');
  tls.resume().write('something');
  await once(client, 'data');
  await turn();
  await turn();
  tls.write(Buffer.alloc(0));
  stream.push(Buffer.concat([Buffer.from([23, 3, 3, 0, 30]), Buffer.alloc(30)]));
  expect(await once(client, 'error')).toMatchObject([
    { code: expect.stringMatching(/ALERT_BAD_RECORD_MAC$/) as string },
  ]);
});
