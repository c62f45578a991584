/**
 * Restores the backup of commit d0cef8e5, and compares the shop with what that build answered. It asks through the REST
 * API and only for what a person would miss, so a change to the stored form needs a converter, but no change here. If
 * the API renames a field, map it here; the recorded answers never change.
 */
import { hash } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { SESSION_PATH } from '#shared/contract/access.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { startInProcess } from '../../test/support/in-process.ts';
import { until } from '../../test/support/until.ts';
import { shopKeysDir } from '../data-dir/access.ts';
import { BASELINE } from './testing/baseline.ts';

const REPORT = '/reports?by=printer&from=2026-11-20&to=2027-01-04';

const Fields = z.record(z.string(), z.unknown());
const Records = z.array(Fields);
const Page = z.object({ items: Records, next: z.string().nullish() });

const answers = Fields.parse(JSON.parse(gunzipSync(await readFile(BASELINE.answersPath)).toString()));
const recorded = (path: string) => Records.parse(answers[path]);

let directory: string;
let node: Awaited<ReturnType<typeof startInProcess>>;

beforeAll(async () => {
  const { path, passphrase } = BASELINE;
  directory = await mkdtemp(join(tmpdir(), 'printraft-baseline-'));
  node = await startInProcess(directory, { kind: 'restore', path, passphrase });
  await until('a leader', () => node.workstation.health().mode === 'standalone');
});

afterAll(async () => {
  await node.stop();
  await rm(directory, { recursive: true });
});

async function request(path: string): Promise<Response> {
  const headers = { authorization: `Bearer ${BASELINE.token}` };
  const response = await fetch(`${node.url}/api/v2${path}`, { headers });
  expect(response.status, path).toBe(200);
  return response;
}

const get = async (path: string): Promise<unknown> => (await request(path)).json();

async function list(path: string, query = ''): Promise<z.infer<typeof Records>> {
  const { items, next } = Page.parse(await get(path + query));
  return next ? [...items, ...(await list(path, `?cursor=${next}`))] : items;
}

/** Keeps the named fields, separated by spaces. `lines.sku` names a field of an object, or of each item of a list. */
function pick(value: unknown, fields: string): unknown {
  if (Array.isArray(value)) return value.map((item) => pick(item, fields));
  if (value === null) return null;
  const record = Fields.parse(value);
  const entries = fields.split(' ').map((field) => {
    const [name = '', ...rest] = field.split('.');
    expect(Object.keys(record)).toContain(name);
    return [field, rest.length === 0 ? record[name] : pick(record[name], rest.join('.'))];
  });
  return Object.fromEntries(entries);
}

it.each([
  ['/orders', 'id customer externalId dueAt priority note state createdAt deliveredAt cancelledAt'],
  ['/orders', 'id lines.sku lines.quantity lines.priceCents unknownSkus price cost'],
  ['/orders', 'id wantedParts goodParts partsFromStock missingParts items.jobs'],
  ['/products', 'id sku name aliases priceCents minimumStock parts.quantity'],
  ['/filaments', 'id maker material colour priceCents'],
  ['/spools', 'id filament totalMg remainingMg reservedMg printer slot retired'],
  ['/stock', 'filament remainingMg reservedMg'],
  ['/jobs', 'id status customer order material colour dueAt done failed goodParts rejectedParts'],
  ['/prints', 'id job printer outcome startedAt endedAt usedMg usage.spool usage.usedMg duration.seconds'],
  ['/files', 'id name sizeBytes tags plates.estimateSeconds'],
  ['/printers', 'id name model loaded print printedSeconds connection.kind connection.url'],
  ['/printers', 'id selfClearing ejectSnippet maxEjectHeightMm maxCycles cycles'],
  ['/tasks', 'id printer name log.at'],
  ['/users', 'id name role hasPassword hasPin'],
  ['/tokens', 'id name scope'],
  ['/channels', 'id name kind events'],
])('keeps %s: %s', async (path, fields) => {
  expect(recorded(path)).not.toEqual([]);
  expect(pick(await list(path), fields)).toEqual(pick(recorded(path), fields));
});

it('keeps the parts in stock for each product', async () => {
  const Products = z.array(z.object({ sku: z.string(), parts: z.array(z.object({ part: z.string() })) }));
  const Entries = z.array(z.object({ quantity: z.int() }));
  // The stock was a number, and is now a list by material and colour.
  const Stock = z.union([z.int(), Entries.transform((entries) => sumBy(entries, 'quantity'))]);
  const stockBySku = (products: unknown, parts: z.infer<typeof Records>) =>
    Products.parse(products).map(({ sku, parts: used }) => [
      sku,
      used.map(({ part }) => [part, Stock.parse(parts.find(({ id }) => id === part)?.['stock'])]),
    ]);
  const before = stockBySku(recorded('/products'), recorded('/parts'));
  expect(before).toContainEqual([
    'KIT',
    [
      ['PT-0002', 1],
      ['PT-0001', 5],
    ],
  ]);
  expect(stockBySku(await list('/products'), await list('/parts'))).toEqual(before);
});

it('scans its files', async () => {
  const Files = z.array(z.object({ plates: z.array(z.object({ scan: z.unknown().optional() })) }));
  const unscanned = async () =>
    Files.parse(await list('/files')).filter(({ plates }) => plates.some(({ scan }) => !scan));
  await expect.poll(unscanned).toEqual([]);
});

it('prints as many plates and parts as before, even after the scan', async () => {
  const fields = 'id copies parts partsPerPlate fileId';
  expect(pick(await list('/jobs'), fields)).toEqual(pick(recorded('/jobs'), fields));
});

it('gives each plate one part, and merges the files that a job had for other printers', async () => {
  const parts = await list('/parts');
  expect(parts).toHaveLength(12);
  expect(pick(parts.slice(0, 5), 'name plates.quantity')).toEqual(
    Object.entries({ 'cable-clips': [4], 'corner-bracket': [1, 1], spacer: [1], Box: [1], Lid: [1] }).map(
      ([name, quantities]) => ({ name, 'plates.quantity': quantities.map((quantity) => ({ quantity })) }),
    ),
  );
});

it('keeps the activity', async () => {
  const fields = 'id at action operator note';
  const before = recorded('/activity');
  // The list is newest first, and the restore may add to it.
  const restored = (await list('/activity')).slice(-before.length);
  expect(pick(restored, fields)).toEqual(pick(before, fields));
  expect(restored.filter(({ converted }) => converted !== true)).toEqual([]);
});

it('reports the same history', async () => {
  const fields = 'prints done failed cancelled printSeconds usedMg wastedMg materialCost totalCost';
  // Whether a printer without prints has a row depends on this computer's clock.
  const Rows = Records.transform((rows) => rows.filter(({ prints }) => prints !== 0));
  const Report = z.object({ total: Fields, rows: Rows });
  const restored = Report.parse(await get(REPORT));
  const before = Report.parse(answers[REPORT]);
  expect(pick(restored.total, fields)).toEqual(pick(before.total, fields));
  expect(pick(restored.rows, `id ${fields}`)).toEqual(pick(before.rows, `id ${fields}`));
});

it('keeps the settings, with printer control off', async () => {
  const fields = 'timeZone currency approvalRequired hourlyRateCents electricityCentsPerMwh';
  const settings = await get('/settings');
  expect(pick(settings, fields)).toEqual(pick(answers['/settings'], fields));
  expect(settings).toMatchObject({ printerControl: false });
});

it('has the contents of every file', async () => {
  for (const { id } of recorded('/files')) {
    const content = await (await request(`/files/${String(id)}/content`)).arrayBuffer();
    expect(hash('sha256', Buffer.from(content))).toBe(id);
  }
});

it('can decrypt the keys of its printers and its webhook', async () => {
  const { printers, secrets } = node.workstation.shop;
  const keys = new KeyFiles(shopKeysDir(directory), undefined, testLogger());
  const values = new Map<string, string>();
  for (const { id, keyId, ciphertext } of secrets.values())
    values.set(id, decrypt((await keys.get(keyId))!, ciphertext, id).toString());
  const printerKeys = [...printers.values()].flatMap(
    ({ connection }) => values.get(connection?.secretName ?? '') ?? [],
  );
  expect(printerKeys).toEqual(new Array(8).fill(BASELINE.printerKey));
  expect([...values.values()]).toContainEqual(expect.stringContaining(BASELINE.webhookUrl));
});

it('lets a person sign in with their password', async () => {
  const response = await fetch(node.url + SESSION_PATH, {
    method: 'POST',
    headers: { origin: node.url, 'content-type': 'application/json' },
    body: JSON.stringify({ method: 'password', name: 'Ada', password: BASELINE.password }),
  });
  expect(response.status).toBe(200);
});

// These change the shop, so they come last.
it('still runs the print on the self-clearing printer, and books it to its order and spool', async () => {
  expect(await get('/prints/P-0205')).toMatchObject({
    printer: 'Voron-24',
    outcome: 'running',
    attempt: { fileName: 'spacer-P-0205-myhbcphi.gcode', ejection: { source: 'snippet', obstacle: null } },
  });
  const { remainingMg } = z.object({ remainingMg: z.int() }).parse(await get('/spools/S-0013'));

  expect(await node.workstation.execute({ type: 'job.finish', id: 'J-0210' })).toMatchObject({ ok: true });

  expect(await get('/orders/O-0006')).toMatchObject({ wantedParts: 4, goodParts: 2 });
  expect(await get('/spools/S-0013')).toMatchObject({ remainingMg: remainingMg - 700, reservedMg: 0 });
});

const run = async (command: CommandInput) =>
  expect(await node.workstation.execute(command), command.type).toMatchObject({ ok: true });

it('finishes an open order, and then the minimum stock, in the colour that they ask for', async () => {
  const product = { maker: 'Acme', material: 'PLA', colour: 'Red', hex: '#ff0000' };
  await run({ type: 'printer.create', id: 'X1C', maker: 'Bambu Lab', model: 'X1 Carbon' });
  await run({
    type: 'spool.create',
    id: 'red',
    filament: { product },
    totalMg: 1_000_000,
    remainingMg: 1_000_000,
  });
  const print = async (id: string) => {
    await run({ type: 'job.start', id, printer: 'X1C', spool: 'red', cleared: true });
    await run({ type: 'job.finish', id });
  };
  await print('J-0209');
  expect(await get('/orders/O-0005')).toMatchObject({ state: 'ready', goodParts: 6 });
  await print('J-0204');
  expect(await get('/parts/PT-0005')).toMatchObject({
    stock: [{ colours: [{ colour: 'Red' }], quantity: 1 }],
  });
  expect(await list('/jobs', '?part=PT-0005&status=Queued')).toMatchObject([
    { id: 'J-0062', order: null, stockKey: null },
    { id: 'J-0204', parts: 3, done: 1 },
  ]);
});

it('fills a new order from the restored stock, and takes back a part of an old print', async () => {
  await run({ type: 'order.create', id: 'new', customer: 'Ada', lines: [{ sku: 'CLIPS', quantity: 2 }] });
  expect(await get('/orders/new')).toMatchObject({ state: 'ready', partsFromStock: 4 });
  await run({ type: 'job.reject', id: 'J-0205', parts: 1, reason: 'Warped' });
  expect(await get('/parts/PT-0001')).toMatchObject({ stock: [], printed: 6 });
});
