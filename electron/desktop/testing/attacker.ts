/** Fixtures for security tests: a single-workstation app to attack, and the attacker's server. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { runApp } from '../../test/support/app-process.ts';
import type { RunningApp } from '../../test/support/app-process.ts';
import { freePorts } from '../../test/support/free-ports.ts';
import { until } from '../../test/support/until.ts';
import { connectToPage } from './app-page.ts';
import { INSPECT_FLAG } from './main-process.ts';
import { fetchAsOwner } from '../../test/support/owner.ts';

export type Victim = Readonly<{
  app: RunningApp;
  /** Arguments that start a second instance of this app. */
  args: readonly string[];
  directory: string;
  /** Resolves with the page once it shows the shop. */
  uiPage: () => Promise<Page>;
  /**
   * Waits for the violation to be logged after the previous one, then checks that the workstation still
   * responds.
   */
  expectLogged: (violation: string) => Promise<void>;
  /** Checks that the REST API responds. */
  expectServing: () => Promise<void>;
  stop: () => Promise<void>;
}>;

/** Starts the app and resolves once its window is ready. */
export async function startVictim(): Promise<Victim> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-attack-'));
  const [http, peerPort] = await freePorts(2);
  const listenArgs = ['--http', `127.0.0.1:${http}`, '--link', `127.0.0.1:${peerPort}`];
  const args = ['--data', directory, '--create', 'A', ...listenArgs];
  // Without a microphone there would be no permission request.
  const app = runApp({ args: [INSPECT_FLAG, '--use-fake-device-for-media-stream', ...args] });
  await app.ready();
  const expectServing = async () => {
    const response = await fetchAsOwner(`http://127.0.0.1:${http}/api/v1/printers`, {
      // A workstation responds within 7 s.
      signal: AbortSignal.timeout(10_000),
    });
    expect(response.status).toBe(200);
  };
  let logOffset = 0;
  return {
    app,
    args,
    directory,
    expectServing,
    uiPage: async () => {
      const page = await connectToPage(app);
      await page.getByRole('heading', { level: 1, name: 'Today' }).waitFor();
      return page;
    },
    expectLogged: async (violation) => {
      const output = () => app.stdout + app.stderr;
      await until(`the log contains: ${violation}`, () => output().includes(violation, logOffset));
      logOffset = output().indexOf(violation, logOffset) + violation.length;
      await expectServing();
    },
    stop: async () => {
      await app.kill();
      await rm(directory, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

export type ExternalServer = Readonly<{
  /** `127.0.0.1:PORT`, for both TCP and UDP. */
  address: string;
  /** Number of connections and datagrams received. */
  hits: () => number;
  stop: () => Promise<void>;
}>;

/** Starts a server that counts any TCP or UDP contact. */
export async function startExternalServer(): Promise<ExternalServer> {
  let count = 0;
  const server = createServer((socket) => {
    count += 1;
    socket.on('error', () => undefined).destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const datagrams = createSocket('udp4', () => (count += 1)).bind(port, '127.0.0.1');
  await once(datagrams, 'listening');
  return {
    address: `127.0.0.1:${port}`,
    hits: () => count,
    stop: async () => {
      datagrams.close();
      await once(server.close(), 'close');
    },
  };
}
