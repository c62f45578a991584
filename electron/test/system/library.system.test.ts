/** The file library on real processes, through crashes, damage and a full disk. */
import { rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { LibraryFile } from '#shared/contract/v2.ts';
import { filesDir } from '../../node/data-dir/access.ts';
import { gcode, sha256 } from '../../files/library/testing/gcode.ts';
import { profileName } from '../../files/library/blobs.ts';
import { decodeProfile } from '../../files/usage/stored.ts';
import { listDirectory, readTextFile } from '../../platform/files.ts';
import { addPrinter, addPrinterWithRetry } from '../support/add-printer.ts';
import { canMount, mount } from '../support/disks.ts';
import { createTempDir, startEntry } from '../support/fixtures.ts';
import { freePorts } from '../support/free-ports.ts';
import { startShop } from '../support/shop-processes.ts';
import { fetchAsOwner, ownerHeaders } from '../support/owner.ts';
import { until } from '../support/until.ts';

const BYTES = gcode('lid', 20_000_000);
const ID = sha256(BYTES);
const UPLOAD = '/api/v2/files?name=lid.gcode';
const FILE = `/api/v2/files/${ID}`;

const upload = (url: string, body = BYTES) => fetchAsOwner(url + UPLOAD, { method: 'POST', body });

it('keeps a file available through crashes and damage, and leaves nothing behind', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const directory = (number: number) => filesDir(shop.directory(number));
  const stored = (number: number) => listDirectory(directory(number));
  const served = async (number: number) =>
    sha256(Buffer.from(await (await fetchAsOwner(`${shop.url(number)}${FILE}/content`)).arrayBuffer()));
  const holders = async (number: number) =>
    LibraryFile.safeParse(await (await fetchAsOwner(shop.url(number) + FILE)).json()).data?.holders;

  // Workstation 3 crashes in the middle of an upload.
  request(shop.url(3) + UPLOAD, { headers: ownerHeaders(shop.url(3)), method: 'POST' })
    .on('error', () => undefined)
    .write(BYTES);
  await until('a partial upload', async () => (await stored(3)).length > 0);
  await shop.kill(3);
  await shop.waitForLeader();

  // An acknowledged file outlives the workstation that received it, and is readable without a majority.
  const response = await upload(shop.url(1));
  expect([response.status, await response.json()]).toMatchObject([
    201,
    { id: ID, entity: { holders: [shop.id(1), shop.id(2)] } },
  ]);
  await shop.kill(1);
  expect(await served(2)).toBe(ID);
  expect((await upload(shop.url(2), gcode('other'))).status).toBe(503);

  // Workstation 3 cleans up and catches up on its own.
  await shop.start(3);
  await until('a third copy', async () => (await holders(3))?.length === 3);
  // If workstation 1 was killed before its scan had ended, the others scan the file and store its usage profile.
  for (const number of [2, 3])
    await expect.poll(() => stored(number)).toBeOneOf([[ID], [ID, profileName(ID, 1)]]);

  await writeFile(join(directory(2), ID), '!', { flag: 'r+' });
  expect(await served(2)).toBe(ID);

  await rm(directory(1), { recursive: true });
  await shop.start(1);
  await until('the lost copy to return', async () => (await stored(1)).includes(ID));

  await fetchAsOwner(shop.url(1) + FILE, { method: 'DELETE', headers: { 'idempotency-key': 'delete-lid' } });
  for (const number of shop.numbers)
    await until('the copy to be deleted', async () => (await stored(number)).length === 0);
});

it('refuses a file that does not fit on the disk, and keeps running', async () => {
  const data = await createTempDir();
  if (canMount) mount(data, 'size=24m');
  const [http, peerPort] = (await freePorts(2)) as [number, number];
  const args = [
    '--data',
    data,
    '--create',
    'A',
    '--http',
    `127.0.0.1:${http}`,
    '--link',
    `127.0.0.1:${peerPort}`,
  ];
  // Limits each file to 8 MiB, so that a write fails although the disk reports enough space.
  await startEntry('headless', args, { shell: `trap '' XFSZ; ulimit -f 16384` }).waitForOutput(/A · /);
  const url = `http://127.0.0.1:${http}`;
  await addPrinterWithRetry(url, 'P-1');

  for (const bytes of [BYTES, gcode('cap', 9_000_000)])
    expect(await (await upload(url, bytes)).json()).toMatchObject({ status: 507, code: 'diskFull' });
  expect(await listDirectory(filesDir(data))).toEqual([]);
  expect(await addPrinter(url, 'P-2')).toBe(201);
  const small = gcode('small', 300_000);
  expect((await upload(url, small)).status).toBe(201);

  // The bundled worker computes its usage profile unasked.
  const profile = join(filesDir(data), profileName(sha256(small), 1));
  await until('its usage profile', async () => (await readTextFile(profile)) !== null, 60_000);
  expect(decodeProfile((await readTextFile(profile)) ?? '')?.tools).toEqual([0]);
});
