import { once } from 'node:events';
import { mkdir, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { MembershipService } from '../cluster/service/membership-service.ts';
import { SessionStore } from '../http/auth/session-store.ts';
import { NotificationService } from '../notifications/service.ts';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { PrinterService } from '../printers/service.ts';
import { LanAccess } from './lan-http.ts';
import { Recovery } from './recovery/recovery.ts';
import { runNode, startNode } from './run-node.ts';
import { freePorts } from '../test/support/free-ports.ts';
import { readTree, createTempDir } from '../test/support/fixtures.ts';

it.each([
  [11, 'an earlier version of PrintRaft that was never released'],
  [FORMAT + 1, 'a newer version of PrintRaft'],
])('refuses a data directory in format %i without writing to it', async (format, message) => {
  const directory = await createTempDir();
  await writeFile(join(directory, 'shop.json'), JSON.stringify({ format }));
  // Leftovers of a crash, which a normal start cleans up.
  await writeFile(join(directory, 'printraft.pid'), '4711\n');
  await mkdir(join(directory, 'former.tmp'));
  const state = async () => [await readTree(directory), (await stat(directory)).mtimeMs];
  const before = await state();

  const starting = runNode({
    directory,
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    http: undefined,
    peerAddress: undefined,
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: () => undefined,
  });

  await expect(starting).rejects.toThrow(message);
  expect(await state()).toEqual(before);
});

describe('servers that start after the node', () => {
  async function start(httpOptional: boolean) {
    const [port = 0] = await freePorts(1);
    const directory = await createTempDir();
    const node = await startNode({
      directory,
      startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
      http: { host: '127.0.0.1', port },
      peerAddress: { host: '127.0.0.1', port: 0 },
      httpOptional,
      uiDirectory: null,
      build: 'test',
      log: testLogger(),
      onFatal: () => undefined,
    });
    onTestFinished(() => node.stop());
    const takePort = async () => {
      const server = createServer().listen(port, '127.0.0.1');
      onTestFinished(() => void server.close());
      await once(server, 'listening');
    };
    return { node, directory, port, takePort };
  }

  it('warn in the app if their port was taken meanwhile', async () => {
    const { node, takePort } = await start(true);
    await takePort();
    expect(await node.serve()).toBeNull();
    expect(node.workstation.health().warnings).toContainEqual(
      expect.objectContaining({ code: 'httpUnavailable' }),
    );
  });

  it('stop a headless workstation if their port was taken meanwhile', async () => {
    const { node, directory, takePort } = await start(false);
    await takePort();
    await expect(node.serve()).rejects.toThrow('in use');
    await expect(stat(join(directory, 'printraft.pid'))).rejects.toThrow('ENOENT');
  });

  it('answer on loopback while the setting for the LAN is locked', async () => {
    const { node, port } = await start(true);
    let release: () => void = () => undefined;
    vi.spyOn(LanAccess.prototype, 'start').mockReturnValueOnce(new Promise((resolve) => (release = resolve)));
    onTestFinished(() => void vi.restoreAllMocks());
    const served = node.serve();
    await vi.waitFor(() => fetch(`http://127.0.0.1:${port}`), { timeout: 10_000 }).finally(release);
    expect(await served).toMatchObject({ port });
  }, 15_000);

  it.each([
    ['a locked file of sessions', () => vi.spyOn(SessionStore.prototype, 'flush')],
    ['a service that is slow to stop', () => vi.spyOn(PrinterService.prototype, 'stop')],
  ])('do not hold up the hand-over, nor does %s', async (_, spyOnStep) => {
    const { node } = await start(true);
    let release: () => void = () => undefined;
    spyOnStep().mockReturnValueOnce(new Promise<void>((resolve) => (release = resolve)));
    const handOver = vi.spyOn(MembershipService.prototype, 'handOver');
    onTestFinished(() => void vi.restoreAllMocks());
    const stopped = node.stop();
    await vi.waitFor(() => expect(handOver).toHaveBeenCalled()).finally(release);
    await stopped;
  });

  it.each([
    ['before', ['serve', 'stop']],
    ['after', ['stop', 'serve']],
  ] as const)('leave their port free if they are started just %s a stop', async (_, steps) => {
    const { node, takePort } = await start(true);
    await Promise.all(steps.map((step) => node[step]()));
    await expect(takePort()).resolves.toBeUndefined();
  });
});

it('stops what it has started, and frees its port, if a later service fails to start', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const bound = vi.spyOn(Recovery.prototype, 'start');
  const stopPrinters = vi.spyOn(PrinterService.prototype, 'stop');
  vi.spyOn(NotificationService.prototype, 'start').mockImplementation(() => {
    throw new Error('cannot start');
  });

  const starting = runNode({
    directory: await createTempDir(),
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    http: { host: '127.0.0.1', port: 0 },
    peerAddress: { host: '127.0.0.1', port: 0 },
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: () => undefined,
  });

  await expect(starting).rejects.toThrow('cannot start');
  expect(stopPrinters).toHaveBeenCalledOnce();
  const server = createServer().listen(bound.mock.lastCall![0]);
  await once(server, 'listening');
  server.close();
});
