/** Runs the scenarios in `electron/test/cases/` through `/api/v2` of a real workstation. */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { testLogger } from '../platform/logging/testing/test-logger.ts';
import { startSimulatedPrinter } from '../printers/simulator/simulated-printers.ts';
import { createTempDir } from '../test/support/fixtures.ts';
import { runNode } from './run-node.ts';
import { fetchAsOwner } from '../test/support/owner.ts';

const CASES = resolve(import.meta.dirname, '../test/cases');
const names = readdirSync(CASES).filter((name) => name.endsWith('.case.json'));

const Fields = z.record(z.string(), z.unknown());
const Case = z.object({
  zone: z.string().default('UTC'),
  steps: z.array(
    z.union([
      z.strictObject({ post: z.string(), body: Fields.default({}), refused: z.boolean().default(false) }),
      z.strictObject({ patch: z.string(), body: Fields }),
      z.strictObject({ import: z.string(), post: z.string().default('import/auto') }),
      z.strictObject({ queue: z.string(), body: Fields }),
      z.strictObject({ connect: z.string() }),
      z.strictObject({ get: z.string(), has: Fields }),
      z.strictObject({ list: z.string(), count: z.int().optional(), has: z.array(Fields).default([]) }),
    ]),
  ),
});

/** Starts a shop on a computer in the time zone. */
async function startShop(zone: string, directory: string) {
  vi.stubEnv('TZ', zone);
  const address = { host: '127.0.0.1', port: 0 };
  const node = await runNode({
    directory,
    startupMode: { kind: 'create', shop: 'Northside', name: 'Office' },
    http: address,
    peerAddress: address,
    uiDirectory: null,
    build: 'test',
    log: testLogger(),
    onFatal: (cause) => expect.unreachable(String(cause)),
  });
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= node.stop());
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await stop();
  });
  await vi.waitUntil(() => node.workstation.shop.settings.size > 0, { timeout: 10_000, interval: 5 });
  const send = async (
    method: string,
    path: string,
    body?: string | Buffer<ArrayBuffer>,
    type = 'application/json',
  ) => {
    const headers = { 'idempotency-key': randomUUID(), 'content-type': type };
    const response = await fetchAsOwner(`http://127.0.0.1:${node.http!.port}/api/v2/${path}`, {
      method,
      headers,
      body,
    });
    return { status: response.status, body: Fields.parse(await response.json()) };
  };
  const list = async (path: string) => z.array(Fields).parse((await send('GET', path)).body['items']);
  return { send, list, stop };
}

/** `{from, to}` is a range, and `{not}` is any other value. */
function matcher(expected: unknown): unknown {
  const { from, to, not } = Fields.safeParse(expected).data ?? {};
  if (not !== undefined)
    return expect.toSatisfy((value) => value !== undefined && JSON.stringify(value) !== JSON.stringify(not));
  if (from === undefined) return expected;
  return expect.toSatisfy(
    (value) => typeof value === 'number' && value >= Number(from) && value <= Number(to),
  );
}

async function runCase(name: string): Promise<void> {
  const { zone, steps } = Case.parse(JSON.parse(readFileSync(join(CASES, name), 'utf8')));
  const { send, list } = await startShop(zone, await createTempDir());
  const write = async (method: string, path: string, body: object, statuses = [200, 201]) => {
    const answer = await send(method, path, JSON.stringify(body));
    expect(answer.status, JSON.stringify([path, body, answer.body])).toBeOneOf(statuses);
  };
  const upload = async (path: string, file: string) => {
    const bytes = readFileSync(join(CASES, file));
    const { status, body } = await send('POST', path, bytes, 'application/octet-stream');
    expect(status, JSON.stringify([file, body])).toBeOneOf([200, 201]);
    return body;
  };
  const connect = async (printer: string) => {
    const simulated = await startSimulatedPrinter('moonraker');
    onTestFinished(() => simulated.close());
    const { url, secret } = simulated;
    await write('PUT', `printers/${printer}/connection`, { kind: 'moonraker', url, secret });
    await expect
      .poll(async () => (await send('GET', `printers/${printer}/status`)).body)
      .toMatchObject({ state: 'idle' });
    await write('POST', `printers/${printer}/clear`, {});
  };
  const expectList = async (path: string, has: readonly object[], count?: number) => {
    const records = await list(path);
    const filaments = await list('filaments');
    for (const record of records)
      for (const [field, value] of Object.entries(
        filaments.find(({ id }) => id === record['filament']) ?? {},
      ))
        record[`filament.${field}`] = value;
    if (count !== undefined) expect(records).toHaveLength(count);
    for (const expected of has) {
      const fields = Object.entries(expected).map(([field, value]) => [field, matcher(value)] as const);
      expect(records).toContainEqual(expect.objectContaining(Object.fromEntries(fields)));
    }
  };

  for (const step of steps) {
    if ('import' in step) await upload(step.post, step.import);
    else if ('post' in step) await write('POST', step.post, step.body, step.refused ? [409, 422] : undefined);
    else if ('patch' in step) await write('PATCH', step.patch, step.body);
    else if ('connect' in step) await connect(step.connect);
    else if ('list' in step) await expectList(step.list, step.has, step.count);
    else if ('queue' in step) {
      const { id } = await upload(`files?name=${step.queue}`, step.queue);
      await write('POST', 'jobs', { fileId: id, ...step.body });
    } else {
      const { body } = await send('GET', step.get);
      for (const [path, value] of Object.entries(step.has)) expect(body).toHaveProperty(path, matcher(value));
    }
  }
}

it.each(names)('%s', runCase);

it('a new shop takes the time zone of its computer and keeps it until it is edited', async () => {
  const directory = await createTempDir();
  const first = await startShop('America/Denver', directory);
  expect(await first.list('activity')).toEqual([]);
  await first.stop();

  const { send } = await startShop('Asia/Tokyo', directory);
  const edit = (settings: object) => send('PATCH', 'settings', JSON.stringify(settings));
  expect(await edit({ timeZone: 'Mars/Olympus' })).toMatchObject({
    status: 400,
    body: { errors: [{ path: 'timeZone' }] },
  });
  expect((await edit({})).body).toMatchObject({ entity: { timeZone: 'America/Denver' } });
  await edit({ timeZone: 'Europe/Prague' });
  expect((await send('GET', 'settings')).body).toMatchObject({ timeZone: 'Europe/Prague' });
});

it('saves ejection G-code with a warning if Klipper lacks a command, but not if its macro homes', async () => {
  const { send } = await startShop('UTC', await createTempDir());
  const simulated = await startSimulatedPrinter('moonraker');
  onTestFinished(() => simulated.close());
  const { url, secret } = simulated;
  await send('POST', 'printers', JSON.stringify({ id: 'P1', maker: 'Acme', model: 'One' }));
  await send('PUT', 'printers/P1/connection', JSON.stringify({ kind: 'moonraker', url, secret }));
  const save = (ejectSnippet: string) => send('PATCH', 'printers/P1', JSON.stringify({ ejectSnippet }));
  const warning: unknown = expect.stringContaining('does not know EJECT_PART,');
  await expect
    .poll(() => save('M400\nEJECT_PART'))
    .toMatchObject({ status: 200, body: { entity: { ejectSnippetWarning: warning } } });
  expect((await send('GET', 'printers/P1')).body['connection']).not.toHaveProperty('commands');
  expect(await save('G1 Y0')).toMatchObject({ body: { entity: { ejectSnippetWarning: null } } });
  expect(await save('PRINT_START\nG1 Y0')).toMatchObject({ status: 422, body: { code: 'badSnippet' } });
});
