/** A build with added fields, a table and a command opens today's data and runs beside today's build. */
import { randomUUID } from 'node:crypto';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { writeSnapshot } from '#electron/cluster/replica/snapshots/snapshots.ts';
import { samplePath } from '#electron/files/slicer/testing/files.ts';
import { readLogs } from '#electron/test/golden/command-logs.ts';
import { goldenDir, withState } from '#electron/test/golden/golden-data.ts';
import { createTempDir } from '#electron/test/support/fixtures.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { startShop } from '#electron/test/support/shop-processes.ts';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { buildNextVersion, NEXT } from './next-build.ts';

let next: Awaited<ReturnType<typeof buildNextVersion>>;

beforeAll(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-next-'));
  next = await buildNextVersion(directory);
  return () => rm(directory, { recursive: true, force: true });
});

it.each(['snapshot', 'first entry'])('reaches the golden digest from the %s', async (from) => {
  const directory = await createTempDir();
  await cp(join(goldenDir(RULES_VERSION), 'data'), directory, { recursive: true });
  if (from !== 'snapshot') await rm(join(directory, 'records', 'snapshots'), { recursive: true });
  const digest = await readFile(join(goldenDir(RULES_VERSION), 'digest.txt'), 'utf8');

  await next.withState(directory, async (machine, storage) => {
    const { jobs, archive } = machine.shop;
    expect(machine.digest).toBe(digest);
    expect(jobs.get('old-100')).toMatchObject({ orderNumber: '', holds: 0 });
    expect(archive.jobs.get('archived')).toMatchObject({ customer: 'Müller', orderNumber: '', holds: 0 });
    const activities = Array.from({ length: archive.activity.length }, (_, n) => archive.activity.at(n));
    const created = activities.find((activity) => activity?.action === 'job.create');
    expect(created?.changes[0]?.after).toMatchObject({ orderNumber: '' });
    // Today's build verifies these records as it writes them, and then loads them.
    await writeSnapshot(storage, machine.freeze(), () => true);
  });
  expect(await withState(directory, (machine) => machine.digest)).toBe(digest);
});

it('gives the recorded result for every command log', async () => {
  const changed = (await readLogs(RULES_VERSION)).filter((log) => next.replay(log).result !== log.result);
  expect(changed.map(({ name }) => name)).toEqual([]);
});

it('runs beside an older workstation, and uses its additions once that is updated', async () => {
  const updated = new Set([1, 2]);
  const shop = await startShop({ program: (number) => (updated.has(number) ? next.program : null) });
  onTestFinished(() => shop.stopAll());
  const send = async (number: number, command: object) => {
    const response = await fetchAsOwner(`${shop.url(number)}/api/v2/commands`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': randomUUID() },
      body: JSON.stringify(command),
    });
    return response.ok ? 'ok' : `${response.status} ${await response.text()}`;
  };
  const read = async (number: number, id: string): Promise<unknown> =>
    (await fetchAsOwner(`${shop.url(number)}/api/v2/jobs/${id}`)).json();
  const upload = async (name: string): Promise<unknown> => {
    const body = await readFile(samplePath(name));
    const headers = { 'content-type': 'application/octet-stream' };
    const response = await fetchAsOwner(`${shop.url(1)}/api/v2/files?name=${name}`, {
      method: 'POST',
      headers,
      body,
    });
    return response.json();
  };
  const job = (id: string) => ({ type: 'job.create', id, file: 'a.gcode', material: 'PLA', weightMg: 1_000 });

  expect(await send(3, job('old'))).toBe('ok');
  // A form sends every field, including those that hold their default.
  expect(await send(1, { ...job('new'), orderNumber: '' })).toBe('ok');
  expect(await send(2, { type: 'job.edit', id: 'new', customer: 'Ada', orderNumber: '' })).toBe('ok');
  expect(await send(1, { type: 'job.hold', id: 'new', held: true })).toBe('ok');
  for (let n = 0; n <= RECENT_JOBS; n++) {
    const commands = [
      { ...job(`done-${n}`), orderNumber: '' },
      { type: 'job.cancel', id: `done-${n}` },
    ];
    expect(await send(1, { type: 'batch', commands })).toBe('ok');
  }
  expect(await read(1, 'new')).toMatchObject({ orderNumber: '', holds: 0, held: true });
  expect(await upload('spacer.gcode')).toMatchObject({ entity: { plates: [{ layers: 0 }] } });

  const numbered = { ...job('numbered'), orderNumber: 'A-1' };
  for (const command of [
    numbered,
    { type: 'job.edit', id: 'old', orderNumber: 'A-2' },
    { type: 'job.shelve', id: 'old', held: true },
    { type: 'batch', commands: [job('first'), numbered] },
  ])
    expect(await send(2, command)).toMatch(/^409 .*update PrintRaft on Workstation 3 /);

  await read(3, 'new');
  await shop.kill(3, 'SIGTERM');
  const stateOf = async (open: typeof withState) =>
    open(shop.directory(3), ({ digest, version, shop: { archive } }, { opened }) => ({
      digest,
      version,
      archived: archive.jobs.length,
      mentionsAdditions: /orderNumber|layers|shelve|"first"/.test(JSON.stringify(opened.entries)),
    }));
  const state = await stateOf(withState);
  expect(state).toMatchObject({ version: RULES_VERSION, archived: 1, mentionsAdditions: false });
  expect(await stateOf(next.withState)).toEqual(state);

  updated.add(3);
  await shop.start(3);
  await expect.poll(() => send(2, numbered)).toBe('ok');
  for (const command of [
    { type: 'job.edit', id: 'done-0', orderNumber: 'A-0' },
    { type: 'job.edit', id: 'old', orderNumber: 'A-2' },
    { type: 'job.edit', id: 'old', orderNumber: '' },
    { type: 'job.hold', id: 'old', held: true },
    { type: 'job.shelve', id: 'new', held: false },
  ])
    expect(await send(3, command)).toBe('ok');
  expect(await upload('first-aid-sign.gcode')).toMatchObject({ entity: { plates: [{ layers: 7 }] } });
  await shop.killAll('SIGTERM');
  await shop.startAll();
  await shop.waitForLeader();
  expect(await read(1, 'numbered')).toMatchObject({ orderNumber: 'A-1' });
  expect(await read(1, 'done-0')).toMatchObject({ orderNumber: 'A-0' });
  expect(await read(1, 'old')).toMatchObject({ orderNumber: '', holds: 1 });
  await shop.killAll('SIGTERM');
  expect(await next.withState(shop.directory(1), ({ version }) => version)).toBe(NEXT);
  await expect(stateOf(withState)).rejects.toThrow(/newer version/);
});
