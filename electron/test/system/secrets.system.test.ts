/** The shop key and the canaries, with real processes. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, rm, stat } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { SHEET_NAMES } from '#shared/contract/import-export.ts';
import { PROTOCOL_VERSION } from '#shared/contract/protocol.ts';
import { TABLES } from '#shared/domain/entities.ts';
import { shopKeysDir } from '../../node/data-dir/access.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import {
  CANARIES,
  findLeaks,
  privateValues,
  readFiles,
  readKeyFile,
  sendAsOwner,
  type Texts,
} from '../support/canary.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import { fetchAsOwner, ownerHeaders, ownerToken } from '../support/owner.ts';
import { createShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

/** Planted in public fields, to show that the search finds what each place holds. */
const CONTROL = 'vB6-public-Control-5Tn';
/** An idle workstation takes a snapshot after this many entries. */
const SNAPSHOT_ENTRIES = 2_500;

/** Retries while there is no leader. */
const setSecret = (url: string, name: string) =>
  until('a decision', async () => {
    const { status } = await sendAsOwner(url, 'PUT', `/secrets/${name}`, { value: CANARIES.secret });
    return status !== 503 && status !== 504 && status;
  });

/** Opens a WebSocket and passes everything that it receives to `record`. */
async function openSocket(url: string, record: (text: string) => void) {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/console`, {
    origin: url,
    headers: ownerHeaders(url),
  });
  const pending = new Map<unknown, () => void>();
  socket.on('error', () => undefined);
  socket.on('message', (data: Buffer) => {
    record(data.toString());
    pending.get((JSON.parse(data.toString()) as { id?: number }).id)?.();
  });
  await once(socket, 'open');
  const send = (request: string, params: unknown) =>
    new Promise<void>((resolve) => {
      const id = pending.size;
      pending.set(id, resolve);
      socket.send(JSON.stringify({ id, request, params }));
    });
  await send('hello', { protocol: PROTOCOL_VERSION });
  return send;
}

it('keeps the shop key through a crash, gives it to every member, and deletes it on leaving', async () => {
  const shop = await createShop();
  onTestFinished(() => shop.stopAll());
  const keyIn = (directory: string) => until('the shop key', () => readKeyFile(directory));
  await Promise.all([shop.start(1), shop.start(2)]);
  expect(await setSecret(shop.url(1), 'first')).toBe(204);
  await shop.killAll();
  const key = await keyIn(shop.directory(1));

  // The third was offline, and the first stays down.
  await Promise.all([shop.start(2), shop.start(3)]);
  expect(await keyIn(shop.directory(3))).toEqual(key);
  expect(await setSecret(shop.url(3), 'second')).toBe(204);

  await rm(shopKeysDir(shop.directory(1)), { recursive: true });
  await shop.start(1);
  expect(await keyIn(shop.directory(1))).toEqual(key);

  const invite = { action: 'invite', label: 'New', kind: 'invitation', uses: 1, hours: 1 };
  const invited = await sendAsOwner(shop.url(2), 'POST', '/membership', invite);
  const { invitation } = (await invited.json()) as { invitation: { text: string } };
  const data = await createTempDir();
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  startEntry('headless', ['--data', data, '--join', invitation.text, '--http', http, '--link', peerAddress]);
  expect(await keyIn(data)).toEqual(key);
  expect(await setSecret(`http://${http}`, 'third')).toBe(204);
  await sendAsOwner(`http://${http}`, 'POST', '/membership', { action: 'leave' });
  await until('the key to be deleted', () => !existsSync(shopKeysDir(data)));
});

it('leaks no credential to files or clients', async () => {
  const shop = await createShop({ workstations: 2 });
  onTestFinished(() => shop.stopAll());
  await chmod(shop.directory(1), 0o755);
  await shop.startAll();
  const url = shop.url(1);
  const { secret, password, pin } = CANARIES;
  const seen: Texts = {};
  const recorder = (place: string) => (text: string) => {
    seen[place] = (seen[place] ?? '') + text;
  };
  const send = async (status: number, method: string, path: string, body: unknown) => {
    const response = await sendAsOwner(url, method, path, body, { 'idempotency-key': randomUUID() });
    recorder(`${method} ${path}`)(await response.text());
    expect(response.status, `${method} ${path}`).toBe(status);
    return response;
  };
  await shop.waitForLeader();
  const request = await openSocket(shop.url(2), recorder('changes'));
  await request('subscribe', {});
  const stream = get(`${url}/api/v2/events`, { headers: ownerHeaders(url) }).on('error', () => undefined);
  const [events] = (await once(stream, 'response')) as [IncomingMessage];
  events.setEncoding('utf8').on('data', recorder('events'));

  expect(await setSecret(url, 'mk4')).toBe(204);
  await send(201, 'POST', '/users', { name: 'Ada', role: 'admin', password, pin });
  await request('access', { action: { type: 'createUser', name: 'Bo', role: 'viewer', password } });
  const created = await sendAsOwner(url, 'POST', '/tokens', { name: 'Script', scope: 'admin' });
  const { token } = (await created.json()) as { token: string };
  const { headers } = await send(200, 'POST', '/session', { method: 'password', name: 'Ada', password });
  const cookie = /=([^;]+)/.exec(headers.get('set-cookie')!)![1]!;
  await send(200, 'POST', '/session', { method: 'token', token });

  await send(400, 'PUT', '/secrets/bad', `{"value":${secret}}`);
  await send(400, 'PUT', '/secrets/bad', { value: secret.repeat(500) });
  await send(400, 'PUT', '/secrets/bad', { secret });
  await send(400, 'POST', '/commands', { type: 'secret.set', id: 'bad', value: secret });
  await send(400, 'POST', '/users', { name: 'Cy', role: 'admin', pin: password });
  await send(409, 'POST', '/users', { name: 'Ada', role: 'admin', pin });
  await send(401, 'POST', '/session', { method: 'password', name: password, password: pin });
  await send(401, 'POST', '/session', { method: 'token', token: `${token}x` });
  await request('access', { action: { type: 'setPin', id: 'U-0001', pin: password } });
  await send(201, 'POST', '/printers', { id: CONTROL, maker: 'Prusa', model: 'MK4' });

  const openApi = (await (await fetch(`${url}/api/v2/openapi.json`)).json()) as {
    paths: Record<string, object>;
  };
  const ids = ['mk4', 'U-0001', 'T-0001'];
  for (const path of [
    ...Object.keys(openApi.paths).filter((path) => !/\{|events/.test(path)),
    ...[...SHEET_NAMES, 'activity'].map((sheet) => `/api/v2/export/${sheet}`),
    ...TABLES.flatMap((table) => [`/api/v2/${table}`, ...ids.map((id) => `/api/v2/${table}/${id}`)]),
    '/api/v2/membership',
    '/api/v1/printers',
    '/NodeStatus',
    '/metrics',
  ])
    recorder(path)(await (await fetchAsOwner(url + path)).text());
  const read = await openSocket(url, recorder('reads'));
  for (const table of TABLES) for (const id of ids) await read('read', { table, id });
  await read('page', { archive: 'activity', before: null, limit: 200 });
  await (
    await openSocket(url, recorder('state'))
  )('subscribe', {});
  await until(
    'the streams',
    () =>
      seen.state?.includes('"done":true') === true &&
      [seen.events, seen.changes].every((text) => text?.includes(CONTROL)),
  );

  // A snapshot may delete log segments.
  const logs = await readFiles(join(shop.directory(1), 'records', 'log'));
  const writers = 20;
  await Promise.all(
    Array.from({ length: writers }, async (_, writer) => {
      for (let entry = writer; entry < SNAPSHOT_ENTRIES + 100; entry += writers)
        await read('execute', {
          key: randomUUID(),
          command: { type: 'printer.edit', id: CONTROL, model: `M${entry}` },
        });
    }),
  );
  await until('a snapshot', async () =>
    /^printraft_snapshot_index [1-9]/m.test(await (await fetchAsOwner(`${url}/metrics`)).text()),
  );
  const owner = ownerToken(url)!;
  await shop.killAll('SIGTERM');
  for (const number of shop.numbers) recorder('output')(shop.process(number).stdout + shop.stderr(number));
  const files = { ...logs, ...(await readFiles(shop.root)) };
  const everywhere = { ...files, ...seen };
  const stored = privateValues(files);
  const key = Buffer.from((await readKeyFile(shop.directory(2)))!.key, 'base64');

  expect.soft(findLeaks({ ...CANARIES, token, cookie }, everywhere)).toEqual([]);
  expect.soft(findLeaks(stored, seen)).toEqual([]);
  expect.soft(findLeaks({ owner }, everywhere)).toEqual([expect.stringMatching(/api-token$/)]);
  expect
    .soft(findLeaks({ key: key.toString('latin1') }, everywhere))
    .toEqual([expect.stringContaining('shop-keys'), expect.stringContaining('shop-keys')]);

  const controls = findLeaks({ control: CONTROL }, everywhere).join('\n');
  for (const place of [
    'records.log',
    'snapshots',
    'archive at',
    'in events',
    'in changes',
    'in state',
    'in reads',
    'v2/activity',
    'v2/export$',
    'export/activity',
  ])
    expect(controls).toMatch(new RegExp(place, 'm'));
  const names = Object.keys(stored).sort();
  expect(new Set(names.map((name) => name.split(' ')[0]))).toEqual(
    new Set(['ciphertext', 'passwordHash', 'pinHash', 'tokenHash']),
  );
  expect(decrypt(key, stored[names[0]!]!, 'mk4').toString()).toBe(secret);

  if (process.platform === 'win32') return;
  const records = Object.keys(files).filter(
    (path) => /\/(log|snapshots|identity)\//.test(path) && existsSync(path),
  );
  for (const path of [shop.directory(1), shop.directory(2), ...records])
    expect((await stat(path)).mode & 0o077, path).toBe(0);
});
