/** Adds records of format 6 that the backup of d0cef8e5 lacks to its own. */
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { canonical } from '#shared/domain/canonical.ts';
import { findByExternalId } from '#shared/domain/orders/lookup.ts';
import { RECENT_ORDERS } from '#shared/domain/state/archive-append.ts';
import { fileId, fileRecord, plate } from '#shared/domain/testing/files.ts';
import { StateError } from '../../../cluster/replica/errors.ts';
import { archivedItem } from '../../../cluster/replica/state-machine/archives.ts';
import { hashOf, HashSum } from '../../../cluster/replica/state-machine/digest.ts';
import { StateMachine } from '../../../cluster/replica/state-machine/state-machine.ts';
import { KeyFiles } from '../../../cluster/secrets/key-files.ts';
import { decrypt } from '../../../platform/aes-gcm.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { findLeaks, readFiles } from '../../../test/support/canary.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { startInProcess } from '../../../test/support/in-process.ts';
import { shopKeysDir } from '../../data-dir/access.ts';
import { encodeArchive, saveArchive, withArchive } from '../archive.ts';
import { BASELINE } from '../testing/baseline.ts';
import { convertRecords } from './records.ts';

type Row = [kind: string, value: Record<string, unknown>];

const lines = await withArchive(
  BASELINE.path,
  async ({ records }) => (await Readable.from(records()).toArray()) as string[],
);
const rows = lines.map((line) => JSON.parse(line) as Row);
const original = (table: string, id: string) =>
  rows.find(([kind, value]) => kind === table && value['id'] === id)?.[1] ?? {};

async function restore(records: readonly string[]) {
  const seal = () => expect.unreachable();
  const machine = new StateMachine();
  for await (const line of convertRecords(records, { createdAt: 0, keepsSecrets: true, seal }))
    machine.restore(line);
  machine.finishRestore();
  return machine.shop;
}

const restoreWith = (...added: Parameters<typeof linesWith>) => restore(linesWith(...added));

function linesWith(added: readonly Row[], archivedJob?: Row) {
  const [[, header] = ['', {}]] = rows;
  const sum = new HashSum();
  sum.add(Buffer.from(String(header['digest']), 'hex').toString('binary'));
  const extra = added.map((row) => canonical(row));
  for (const line of extra) sum.add(hashOf(line));
  if (archivedJob) {
    const line = canonical(archivedJob[1]);
    const position = rows.filter(([, { archive }]) => archive === 'jobs').length;
    sum.add(hashOf(archivedItem('jobs', position, line)));
    extra.push(JSON.stringify(['archived', { archive: 'jobs', line }]));
  }
  return [JSON.stringify(['state', { ...header, digest: sum.toString() }]), ...lines.slice(1), ...extra];
}

const on = (name: string) => ({ fileId: fileId(name), plateIndex: 1 });
const file = (name: string, objectCount: number | null = null): Row => [
  'files',
  fileRecord(name, { plates: [plate({ objectCount, partCount: undefined, scan: undefined })] }),
];
const part = (id: string, name: string, fields: object): Row => [
  'parts',
  { ...original('parts', 'PT-0002'), id, name, ...on(name), ...fields },
];
const job = (id: string, name: string, fields: object = {}): Row => [
  'jobs',
  { ...original('jobs', 'J-0069'), id, file: name, ...on(name), ...fields },
];
const DONE = { status: 'Done', completedAt: 1 };

function order(id: string, state: string, name: string, progress: object): Row {
  const base = original('orders', 'O-0003');
  const first = (field: string) => ({ ...(base[field] as object[])[0], ...on(name), name });
  return [
    'orders',
    {
      ...base,
      id,
      externalId: null,
      state,
      lines: [first('lines')],
      items: [{ ...first('items'), jobs: [], ...progress }],
    },
  ];
}

it('archives all but the latest closed orders, whose external ids stay taken', async () => {
  const base = original('orders', 'O-0003');
  const closed = (n: number): Row => [
    'orders',
    { ...base, id: `old${n}`, externalId: `#old${n}`, state: 'delivered', deliveredAt: n },
  ];
  const shop = await restoreWith(Array.from({ length: 400 }, (_, n) => closed(n)));
  expect(shop.index.finishedCount('orders')).toBe(RECENT_ORDERS);
  expect([shop.orders.has('old0'), shop.orders.has('old399')]).toEqual([false, true]);
  for (let n = 0; n < 400; n += 1) expect(findByExternalId(shop, `#old${n}`)?.id).toBe(`old${n}`);
  expect(shop.archive.orders.get('old0')?.items[0]?.part).toMatch(/^PT-/);
});

it('makes one part of a plate that was sold in two colours, under the name that a person gave it', async () => {
  const entries = ['PT-0006', 'PT-0007'].map((id) => ({ part: id, quantity: 1 }));
  const shop = await restoreWith([
    file('hook'),
    part('PT-0006', 'hook', { colour: 'Red', stock: 2, printed: 2 }),
    part('PT-0007', 'hook', { name: 'Coat hook', colour: 'Blue', material: 'PETG', stock: 3, printed: 4 }),
    ['products', { ...original('products', 'PD-0003'), id: 'PD', sku: 'HOOKS', parts: entries }],
    job('J', 'hook', { part: 'PT-0006', parts: 3 }),
  ]);
  expect(shop.parts.get('PT-0006')?.mergedInto).toBe('PT-0007');
  expect(shop.parts.get('PT-0007')).toMatchObject({
    name: 'Coat hook',
    printed: 6,
    plates: [{ ...on('hook'), quantity: 1, quantityFrom: 'guess' }],
    stock: [
      { material: 'PLA', colours: [{ colour: 'Red' }], quantity: 2 },
      { material: 'PETG', colours: [{ colour: 'Blue' }], quantity: 3 },
    ],
  });
  expect(shop.products.get('PD')?.parts).toMatchObject([
    { part: 'PT-0007', colour: 'Red' },
    { part: 'PT-0007', colour: 'Blue', material: 'PETG' },
  ]);
  expect(shop.jobs.get('J')).toMatchObject({ part: 'PT-0007', name: 'Coat hook', stockKey: 'PLA/red' });
  const plates = [...shop.parts.values()].flatMap((one) => one.plates);
  expect(plates).toHaveLength([...shop.files.values()].flatMap((one) => one.plates).length);
});

it('merges the other files of jobs, even of an archived one, each with its own quantity', async () => {
  const shop = await restoreWith(
    [file('a'), file('b', 6), file('c'), job('open', 'b', { partsPerPlate: 6, alternateFiles: [on('c')] })],
    job('old', 'a', { ...DONE, partsPerPlate: 2, alternateFiles: [on('b'), on('deleted')] }),
  );
  const archived = shop.archive.jobs.get('old');
  expect(archived).toMatchObject({
    part: shop.jobs.get('open')?.part,
    name: 'a',
    namedPlate: { plateIndex: 1 },
  });
  expect(archived).not.toHaveProperty('alternateFiles');
  expect(shop.parts.get(archived?.part)?.plates.map(({ quantity }) => quantity)).toEqual([2, 6, 6]);
});

it.each<[string, number | null, Row[], number, string]>([
  ['its objects', 12, [], 12, 'file'],
  ['a guess', null, [job('J', 'x', { parts: 3 })], 1, 'guess'],
  ['what a job typed', 2, [job('J', 'x', { ...DONE, partsPerPlate: 1 })], 1, 'person'],
  [
    'what a product relied on',
    2,
    [part('P', 'x', {}), job('J', 'x', { ...DONE, partsPerPlate: 500 })],
    2,
    'person',
  ],
  [
    'the lowest of open jobs',
    null,
    [4, 3, 5].map((n) => job(`J${n}`, 'x', { partsPerPlate: n })),
    3,
    'person',
  ],
])('takes as the quantity of a plate %s', async (_, objects, added, quantity, quantityFrom) => {
  const shop = await restoreWith([file('x', objects), ...added]);
  const plates = [...shop.parts.values()].flatMap((one) => one.plates);
  expect(plates.find((one) => one.fileId === fileId('x'))).toMatchObject({ quantity, quantityFrom });
});

it('keeps the stock and the orders of a deleted file', async () => {
  const shop = await restoreWith([
    part('P', 'gone', { colour: 'Red', stock: 7 }),
    order('O', 'delivered', 'lost', { printed: 2, spare: 1 }),
    job('J', 'unknown', DONE),
  ]);
  expect(shop.parts.get('P')).toMatchObject({
    name: 'gone',
    plates: [],
    stock: [{ colours: [{ colour: 'Red' }], quantity: 7 }],
  });
  const [item] = shop.orders.get('O')?.items ?? [];
  expect(item).toMatchObject({ name: 'lost', held: [{ quantity: 2 }] });
  expect(shop.parts.get(item?.part)).toMatchObject({ plates: [], stock: [], printed: 3 });
  expect(shop.jobs.get('J')).toMatchObject({ part: null, name: 'unknown' });
});

it('stocks the spares of an order that is still in the shop, and names its line after the part', async () => {
  const name = 'nut_PLA_48m.gcode';
  const shop = await restoreWith([
    file(name, 4),
    order('O', 'ready', name, { printed: 2, spare: 2, weightMg: 5 }),
  ]);
  const [line] = shop.orders.get('O')?.lines ?? [];
  expect(line?.name).toBe('nut');
  expect(shop.parts.get(line?.part)).toMatchObject({
    plates: [{ weightMg: 5 }],
    stock: [{ quantity: 2 }],
  });
});

it.each([
  [{ passphrase: BASELINE.passphrase }, 10],
  [{ withoutSecrets: true }, 1],
])("makes a secret of a camera's query in a restore with %j", async (options, secretCount) => {
  const query = 'loginuse=admin&loginpas=Zq7-open-sesame';
  const voron = original('printers', 'Voron-24');
  const connection = { ...(voron['connection'] as object), cameraUrl: `http://cam/snapshot.cgi?${query}` };
  const records = linesWith([['printers', { ...voron, id: 'Watched', connection }]]);
  const manifest = await withArchive(BASELINE.path, (archive) => archive.manifest);
  const path = join(await createTempDir(), 'backup.zip');
  await saveArchive(
    path,
    encodeArchive({ ...manifest, blobs: [] }, records, () => Readable.from([])),
  );

  const directory = await createTempDir();
  const node = await startInProcess(directory, { kind: 'restore', path, ...options });
  onTestFinished(() => node.stop());

  const { printers, secrets } = node.workstation.shop;
  const { cameraUrl, cameraQuerySecretName } = printers.get('Watched')!.connection!;
  expect([cameraUrl, secrets.size]).toEqual(['http://cam/snapshot.cgi?***', secretCount]);
  const { id, keyId, ciphertext } = secrets.get(cameraQuerySecretName)!;
  const key = await new KeyFiles(shopKeysDir(directory), undefined, testLogger()).get(keyId);
  expect(decrypt(key!, ciphertext, id).toString()).toBe(query);
  expect([...secrets.values()].filter((secret) => secret.keyId !== keyId)).toEqual([]);
  await node.stop();
  expect(findLeaks({ query }, await readFiles(directory))).toEqual([]);
});

it.each([
  ['a changed row', lines.map((line) => line.replace('"stock":5', '"stock":6'))],
  ['a missing archived record', lines.slice(0, -1)],
  ['a line that is not JSON', [...lines, '{']],
])('refuses %s', async (_, records) => {
  await expect(restore(records)).rejects.toBeInstanceOf(StateError);
});
