/** Restores `testing/format-1.zip`, which commit 38e033de wrote. It cannot be written again by this version. */
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { apply } from '#shared/domain/apply.ts';
import { CommandSchema, InternalCommand } from '#shared/domain/commands.ts';
import { ARCHIVES } from '#shared/domain/model.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { Tables } from '#shared/domain/state/tables.ts';
import { allRows } from '#shared/domain/testing/all-rows.ts';
import { metaOf } from '#shared/domain/testing/meta.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { createTempDir, readTree } from '../../test/support/fixtures.ts';
import { startInProcess } from '../../test/support/in-process.ts';
import { until } from '../../test/support/until.ts';
import { resolveDataDir } from '../config/resolve-options.ts';
import { checkOldData } from '../old-data.ts';
import { encodeArchive, saveArchive, withArchive } from './archive.ts';
import { convertRecords } from './convert/convert.ts';
import { OLD_TABLES, OldRecordReader } from './convert/old-records.ts';
import { convertBackup } from './old-backup.ts';
import { inspectOldFolder } from './old-folder.ts';

const FIXTURE = 'electron/node/backup/testing/format-1.zip';
const CREATED_AT = 1_798_983_917_934;
const SPACER = '4ce6ea8db60864bd374e0a2f05b963179433417552389dc0fe245d468899dbbc';

const lines: string[] = [];
const machine = new StateMachine();
await withArchive(FIXTURE, async (archive) => {
  for await (const line of archive.records()) lines.push(line);
  for (const line of await convertBackup(archive)) machine.restore(line);
});
machine.finishRestore();
const { shop } = machine;

/** Writes a changed copy of the fixture that has a valid checksum. */
async function forge(records: readonly string[]): Promise<string> {
  const path = join(await createTempDir(), 'forged.zip');
  await withArchive(FIXTURE, ({ manifest, readBlob }) =>
    saveArchive(path, encodeArchive(manifest, records, readBlob)),
  );
  return path;
}

it('keeps every field of every record', () => {
  const reader = new OldRecordReader();
  for (const line of lines) reader.add(line);
  const { rows, archives } = reader.finish();
  const changed = new Set(['printers outside', 'outbox hook/7', 'outbox hook/8']);
  for (const table of OLD_TABLES) {
    expect(shop[table].size, table).toBe(rows[table].length);
    expect(shop[table].size, table).toBeGreaterThan(0);
    for (const row of rows[table] as { id: string }[])
      if (!changed.has(`${table} ${row.id}`)) expect(shop[table].get(row.id)).toMatchObject(row);
  }
  for (const name of ARCHIVES) {
    expect(shop.archive[name].length, name).toBe(archives[name].length);
    expect(shop.archive[name].length, name).toBeGreaterThan(0);
    archives[name].forEach((line, n) =>
      expect(shop.archive[name].at(n)).toMatchObject(JSON.parse(line) as object),
    );
  }
});

it('books ended prints without claiming a measurement, and leaves the others open', () => {
  const prints = [...shop.prints.values()];
  const sources = Object.fromEntries(
    prints.map(({ id, job, usage }) => [`${job} ${id}`, usage.map(({ source }) => source)]),
  );
  expect(sources).toMatchObject({
    'J-0001 P-0002': ['entered'],
    'late P-0005': ['computed'],
    'undone P-0006': [],
    'sent-failed P-0010': ['estimated'],
    'sent-running P-0011': [],
  });
  expect(prints.flatMap(usageQuestions)).toEqual([]);
  expect(shop.prints.get('P-0005')).toMatchObject({
    usage: [{ centsPerKg: null }],
    duration: { seconds: 7_200 },
    timeZone: 'Europe/Prague',
  });
  expect(shop.prints.get('P-0012')).toMatchObject({
    attempt: { state: 'unknown' },
    duration: null,
    rates: null,
  });
});

it('derives what was only implied', () => {
  expect(shop.spools.get('black')?.weighedAt).toBeGreaterThan(shop.prints.get('P-0005')!.endedAt!);
  // Its weighing was undone.
  expect(shop.spools.get('unpriced')?.weighedAt).toBeNull();
  expect(shop.jobs.get('waiting')).toMatchObject({ anyColour: true, ownColourRule: true });
  expect(shop.printers.get('outside')).toMatchObject({
    state: 'plate',
    connection: { external: null, lastRun: '', history: { since: CREATED_AT, keys: null } },
  });
  expect(shop.outbox.get('hook/8')?.event.data.detail).toBe('paused');
});

it('charges a running print for what a Spoolman client reports before and after the backup', async () => {
  // Of P-0008's 100 g, 30 g have been reported.
  const reader = new OldRecordReader();
  for (const line of lines) {
    const isPrint = line.startsWith('["prints"') && line.includes('"id":"P-0008"');
    const isSpool = line.startsWith('["spools"') && line.includes('"id":"black"');
    const changed = line
      .replaceAll(/"(planned|printing|reserved)Mg":100000/g, '"$1Mg":70000')
      .replaceAll('"usedMg":0', '"usedMg":30000')
      .replace('"remainingMg":837000', '"remainingMg":807000')
      .replace('"lastUsedAt":null', `"lastUsedAt":${CREATED_AT}`);
    reader.add(isPrint || isSpool ? changed : line);
  }
  const old = { ...reader.finish(), isIntact: true };
  const converted = new StateMachine();
  for (const line of await runInSlices(convertRecords(old, { createdAt: CREATED_AT, files: new Map() })))
    converted.restore(line);
  const tables = new Tables();
  tables.commit([...allRows(converted.shop)], []);
  for (const command of [
    InternalCommand.parse({ type: 'spoolman.use', id: 'black', mg: 70_000 }),
    CommandSchema.parse({ type: 'job.finish', id: 'running' }),
  ]) {
    const { changes, appends } = apply(tables, command, { ...metaOf(1), at: CREATED_AT + 60_000 });
    tables.commit(changes, appends);
  }
  expect(tables.prints.get('P-0008')).toMatchObject({ outcome: 'done', usedMg: 100_000 });
  expect(tables.spools.get('black')).toMatchObject({ remainingMg: 737_000, reservedMg: 0 });
});

it('restores a working shop with its reports, files, secrets and tokens', async () => {
  const node = await startInProcess(await createTempDir(), {
    kind: 'restore',
    path: FIXTURE,
    passphrase: 'old passphrase',
  });
  onTestFinished(() => node.stop());
  await until('a leader', () => node.workstation.health().mode === 'standalone');
  const request = (path: string) =>
    fetch(`${node.url}/api/v2${path}`, { headers: { authorization: 'Bearer prt_old-token' } });
  const get = async (path: string): Promise<unknown> => (await request(path)).json();

  // As the old version reported them.
  expect(await get('/reports?by=printer&from=2026-12-25&to=2027-01-04')).toMatchObject({
    total: {
      prints: 8,
      done: 4,
      failed: 4,
      printSeconds: 28_802,
      usedMg: 403_400,
      wastedMg: 147_697,
      materialCost: { cents: 756, complete: false },
      machineCost: { cents: 3_050, complete: true },
      energyCost: { cents: 30, complete: true },
    },
    materials: [
      { material: 'PLA', usedMg: 268_400 },
      { material: 'PETG', usedMg: 135_000 },
    ],
  });
  expect(await get('/settings')).toMatchObject({ printerControl: false });
  expect(await get(`/files/${SPACER}`)).toMatchObject({
    name: 'Abstandshalter ø5.gcode',
    plates: [{ requiredVolume: expect.any(Object) as unknown }],
  });
  const content = await buffer((await request(`/files/${SPACER}/content`)).body!);
  expect(content).toHaveLength(19_243);
  expect(await readdir(node.directory)).not.toContain('convert.tmp');
  // This backup needs the shop key.
  const again = await node.workstation.backups!.prepare({ passphrase: 'new passphrase' });
  expect(again.summary).toMatchObject({ jobs: 218, files: 2, secrets: 'included' });

  const activities = Array.from({ length: shop.archive.activity.length }, (_, n) =>
    shop.archive.activity.at(n)!,
  );
  const { id } = activities.findLast(({ action }) => action === 'printer.edit')!;
  expect(await node.workstation.execute({ type: 'activity.undo', id })).toMatchObject({
    refusal: { code: 'notUndoable' },
  });
  expect(await node.workstation.execute({ type: 'job.finish', id: 'running' })).toMatchObject({ ok: true });
  expect(await get('/spools/black')).toMatchObject({
    remainingMg: 870_000 - 33_000 - 100_000,
    reservedMg: 0,
  });
});

const replaced = (from: string, to: string) => lines.map((line) => line.replace(from, to));

it.each([
  [
    'an invalid value',
    replaced('"usedMg":33000', '"usedMg":-1'),
    /“prints P-0007” .*\(materials\.0\.usedMg: Too small/,
  ],
  [
    'an invalid archived record',
    replaced('\\"usedMg\\":12345', '\\"usedMg\\":null'),
    /“prints P-0004” .*usedMg/,
  ],
  [
    'a field that it would overwrite',
    replaced('"id":"black"', '"id":"black","tag":"x"'),
    /“spools black” .*\(tag: /,
  ],
  ['an unknown driver', replaced('"kind":"moonraker"', '"kind":"duet"'), /“printers printing” .*\(kind: /],
  ['an unknown table', [...lines, '["orders",{}]'], /“#\d+” cannot be converted/],
  ['a lost record', lines.filter((line) => !line.startsWith('["tasks"')), /incomplete or has been changed/],
])('refuses %s, and does not even create the folder', async (_, records, message) => {
  const directory = join(await createTempDir(), 'data');
  const path = await forge(records);
  await expect(startInProcess(directory, { kind: 'restore', path, withoutSecrets: true })).rejects.toThrow(
    message,
  );
  expect(existsSync(directory)).toBe(false);
});

/** Only what is read of an old data folder. Its backups go to `shared`. */
async function createOldFolder(folder: string, shared: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const bootstrap = { shop: 'North side', clusterId: 'c-123456abcdef' };
  await writeFile(join(folder, 'shop.json'), JSON.stringify({ format: 3, bootstrap }));
  await writeFile(join(folder, 'backups.json'), JSON.stringify({ settings: { folder: shared } }));
}

it('finds the shop’s newest intact backup, whichever workstation made it', async () => {
  const folder = await createTempDir();
  const shared = await createTempDir();
  await createOldFolder(folder, shared);
  expect(await inspectOldFolder(folder)).toEqual({ folder, backup: null });
  const add = async (parent: string, day: number) => {
    const path = join(parent, `printraft-2027-01-0${day}T00-02-00Z.zip`);
    await mkdir(parent, { recursive: true });
    await copyFile(FIXTURE, path);
    return path;
  };
  await add(join(folder, 'backups', 'North-side-abcdef-111111'), 1);
  const path = await add(join(shared, 'North-side-abcdef-222222'), 2);
  const damaged = await add(join(shared, 'North-side-abcdef-222222'), 3);
  await writeFile(damaged, (await readFile(damaged)).subarray(0, -1));
  await add(join(shared, 'North-side-000000-111111'), 4);
  const before = await readTree(folder);

  vi.setSystemTime(CREATED_AT + 80 * 3_600_000);
  onTestFinished(() => void vi.useRealTimers());
  const check = (directory: string, startupMode: Parameters<typeof checkOldData>[0]['startupMode']) =>
    checkOldData({ directory, oldDirectory: folder, startupMode, log: testLogger() });
  const offer = `is 3 days old. To restore that, start with --restore "${path}"`;
  const fresh = join(shared, 'fresh');
  expect(await check(fresh, { kind: 'resume' })).toMatchObject({ backup: { path, createdAt: CREATED_AT } });
  await expect(check(folder, { kind: 'resume' })).rejects.toThrow(offer);
  await expect(check(fresh, { kind: 'create', shop: 'North side', name: 'Office' })).rejects.toThrow(offer);
  expect(await readTree(folder)).toEqual(before);
});

it('moves next to an old default folder, and stays there when that is deleted', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const home = await createTempDir();
  for (const name of ['HOME', 'LOCALAPPDATA', 'XDG_DATA_HOME']) vi.stubEnv(name, home);
  vi.stubEnv('PRINTRAFT_DATA', '');
  const usual = resolveDataDir({}).directory;
  expect(usual.startsWith(home)).toBe(true);
  await createOldFolder(usual, home);
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v1`, oldDirectory: usual });
  expect(resolveDataDir({ data: usual })).toEqual({ directory: usual });
  await mkdir(`${usual}-v1`);
  await rm(usual, { recursive: true });
  expect(resolveDataDir({})).toEqual({ directory: `${usual}-v1` });
});
