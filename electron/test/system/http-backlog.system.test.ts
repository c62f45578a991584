/** A burst of connections while the workstation is too busy to accept them. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { startShop } from '../support/shop-processes.ts';
import { openV1 } from '../support/owner.ts';

/** Just under the connection limit. Node's default backlog is 511. */
const CONNECTIONS = 1_000;
/** While the server is stopped, a connection either succeeds immediately or never. */
const TIMEOUT_MS = 15_000;

// Other systems cap the backlog at a lower value.
it.runIf(process.platform === 'linux')('queues a burst of connections without dropping any', async () => {
  const shop = await startShop({ workstations: 1 });
  onTestFinished(() => shop.stopAll());
  const [port = 0] = shop.ports(1);
  await openV1(shop.url(1));
  shop.signal(1, 'SIGSTOP');
  const sockets = Array.from({ length: CONNECTIONS }, () => connect(port, '127.0.0.1'));
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
  await Promise.all(
    sockets.map((socket) => once(socket, 'connect', { signal: AbortSignal.timeout(TIMEOUT_MS) })),
  );
  shop.signal(1, 'SIGCONT');
  const statusLines = sockets.map(async (socket) => {
    socket.write(`GET /peers HTTP/1.1\r\nHost: localhost:${port}\r\n\r\n`);
    const [first] = (await once(socket, 'data')) as [Buffer];
    return first.toString('latin1').split('\r\n', 1)[0];
  });
  expect(new Set(await Promise.all(statusLines))).toEqual(new Set(['HTTP/1.1 200 OK']));
});
