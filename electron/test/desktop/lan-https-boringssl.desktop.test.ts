/** Runs the LAN server in Electron, whose BoringSSL reports errors that Node's TLS does not. */
import { once } from 'node:events';
import { connect as connectTcp } from 'node:net';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { ELECTRON } from '../support/app-process.ts';
import { freePorts } from '../support/free-ports.ts';
import { DIST } from '../support/run-entry.ts';
import { startShop } from '../support/shop-processes.ts';
import { fetchAsOwner } from '../support/owner.ts';

const BROKEN_RECORD = Buffer.concat([Buffer.from([23, 3, 3, 0, 30]), Buffer.alloc(30)]);

it('survives a CONNECT followed by a corrupt TLS record', async () => {
  const runtime = process.env[ELECTRON];
  if (runtime === undefined) throw new Error(`${ELECTRON} is not set`);
  const [port = 0] = await freePorts(1);
  const shop = await startShop({
    workstations: 1,
    runtime,
    program: () => join(DIST, 'node', 'headless.js'),
    env: () => ({ ELECTRON_RUN_AS_NODE: '1' }),
    flags: () => ['--lan-http', `127.0.0.1:${port}`],
  });
  onTestFinished(() => shop.stopAll());

  const socket = connectTcp(port, '127.0.0.1').on('error', () => undefined);
  let trailer = Buffer.alloc(0);
  const stream = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, done) => void socket.write(Buffer.concat([chunk, trailer]), done),
  });
  socket.on('data', (chunk) => stream.push(chunk));
  const tls = connect({ socket: stream, maxVersion: 'TLSv1.2', rejectUnauthorized: false });
  await once(tls, 'secureConnect');
  trailer = BROKEN_RECORD;
  tls.on('error', () => undefined).write('CONNECT a:1 HTTP/1.1\r\nHost: a\r\n\r\n');
  await new Promise((resolve) => socket.on('close', resolve));

  expect((await fetchAsOwner(`${shop.url(1)}/NodeStatus`)).status).toBe(200);
  expect(shop.isRunning(1)).toBe(true);
});
