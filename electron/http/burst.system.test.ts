/** Programs that all call in the moment in which a workstation has no time for them. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { startShop } from '../testing/shop-processes.ts';

/** Nearly as many connections as a workstation has at once; Node alone would keep 511 waiting. */
const CALLS = 1_000;
/** Connections are made in a moment, or not at all while nobody accepts any. */
const LIMIT_MS = 15_000;

// Elsewhere the system has a lower limit of its own.
it.runIf(process.platform === 'linux')(
  'as many as may be connected wait at its door, and none is turned away',
  async () => {
    const shop = await startShop({ workstations: 1 });
    onTestFinished(() => shop.stopAll());
    const [port = 0] = shop.ports(1);
    shop.signal(1, 'SIGSTOP');
    const sockets = Array.from({ length: CALLS }, () => connect(port, '127.0.0.1'));
    onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
    await Promise.all(
      sockets.map((socket) => once(socket, 'connect', { signal: AbortSignal.timeout(LIMIT_MS) })),
    );
    shop.signal(1, 'SIGCONT');
    const answers = sockets.map(async (socket) => {
      socket.write(`GET /peers HTTP/1.1\r\nHost: localhost:${port}\r\n\r\n`);
      const [first] = (await once(socket, 'data')) as [Buffer];
      return first.toString('latin1').split('\r\n', 1)[0];
    });
    expect(new Set(await Promise.all(answers))).toEqual(new Set(['HTTP/1.1 200 OK']));
  },
);
