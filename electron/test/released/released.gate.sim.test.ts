/** Opens what every released build wrote, and compares it with what that build said. See README.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { SESSION_PATH } from '#shared/contract/access.ts';
import type { Job, LibraryFile, Part } from '#shared/domain/model.ts';
import { SHAPES } from '#shared/domain/entities.ts';
import { ledgerViolations, readLedger } from '#shared/domain/testing/ledger-invariants.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { shopKeysDir } from '../../node/data-dir/access.ts';
import { viewJob } from '#shared/domain/jobs/figures.ts';
import { RELEASES } from '../../node/upgrade/releases.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { compare, idOf } from './compare.ts';
import { expectedOf, isIntended } from './differences.ts';
import { type Fields, KEYS, readFixture, readFixtures, unzip } from './fixtures.ts';
import { answeredIncome, ledgerIncome } from './income.ts';
import { type OpenFixture, openFixture } from './open-fixture.ts';
import { ShopApi } from './shop-api.ts';
import { brokenFields, storedForm } from './stored-form.ts';

const FIXTURES = readFixtures();
const ENDINGS = 'print-endings.json';
const Endings = z.object({ endings: z.array(z.object({ print: z.string() })) });

const inIdOrder = <T>(value: T) =>
  Array.isArray(value) ? value.toSorted((a, b) => idOf(a).localeCompare(idOf(b))) : value;

/** Joins each archive with its table, because a conversion may archive records. */
function withArchives(records: Record<string, Fields[]>): Fields {
  const tables = Object.keys(records).map((name) => name.replace('archive.', ''));
  const recordsIn = (table: string) => [...(records[`archive.${table}`] ?? []), ...(records[table] ?? [])];
  return Object.fromEntries(tables.map((table) => [table, inIdOrder(recordsIn(table))]));
}

/** Adds the figures that jobs stored up to format 12. */
function withViews(records: Fields): Fields {
  const {
    jobs = [],
    parts = [],
    files = [],
  } = records as Partial<{ jobs: Job[]; parts: Part[]; files: LibraryFile[] }>;
  const byId = <R extends { id: string }>(list: R[]) => new Map(list.map((record) => [record.id, record]));
  const library = { parts: byId(parts), files: byId(files) };
  return { ...records, jobs: jobs.map((job) => viewJob(library, job)) };
}

it('has a data folder and a backup of every release', () => {
  for (const { format, commit } of RELEASES)
    for (const name of ['folder', 'backup'])
      expect(FIXTURES.map((fixture) => [fixture.format, fixture.name, fixture.commit])).toContainEqual([
        format,
        name,
        commit,
      ]);
});

it('has changed no stored field since the last release, except as intended', () => {
  const fixture = readFixture(RELEASES.at(-1)!.format, 'folder');
  const broken = brokenFields(fixture.form!, storedForm(SHAPES));
  expect(broken.filter((field) => !isIntended(fixture, field))).toEqual([]);
});

describe.each(FIXTURES)('the $name of format $format', (fixture) => {
  const { kind, stored, answers, at } = fixture;
  const files = kind === 'folder' ? unzip(fixture.path) : {};
  const readEndings = () =>
    Endings.parse(JSON.parse(readFileSync(join(shop.directory, ENDINGS), 'utf8'))).endings;
  let shop: OpenFixture;

  beforeAll(async () => {
    shop = await openFixture(fixture);
    return shop.close;
  });

  it.runIf(stored)('keeps every record, field by field', () => {
    const before = withArchives(stored?.records ?? {});
    const records = withArchives(shop.records);
    const after = fixture.format <= 12 ? withViews(records) : records;
    const tables = Object.keys({ ...before, ...after });
    const expected = tables.map((table) => [table, expectedOf(fixture, table, before[table] ?? [])]);
    expect(compare(Object.fromEntries(expected), after)).toEqual([]);
  });

  it('has a ledger that adds up, without an adjustment', () => {
    const state = shop.workstation.shop;
    expect(ledgerViolations(state)).toEqual([]);
    expect(readLedger(state).adjustments).toBe(0);
  });

  it("keeps each order's income on its day", () => {
    expect(ledgerIncome(shop.workstation.shop)).toEqual(answeredIncome(answers));
  });

  it.runIf(stored)('keeps each archive in its order', () => {
    for (const [name, before] of Object.entries(stored?.records ?? {}))
      if (name.startsWith('archive.'))
        expect(shop.records[name]?.slice(0, before.length).map(idOf)).toEqual(before.map(idOf));
  });

  // Loading a snapshot checks its tables, but not its archives.
  it.runIf(stored)("has archived records in today's form", () => {
    for (const table of ['jobs', 'prints', 'orders'] as const)
      for (const record of shop.records[`archive.${table}`] ?? [])
        expect(z.strictObject(SHAPES[table]).parse(record)).toEqual(record);
  });

  it.runIf(kind === 'folder')('books the ending that was not committed', async () => {
    const [ending] = Endings.parse(JSON.parse(new TextDecoder().decode(files[ENDINGS]))).endings;
    expect(shop.records['prints']).toContainEqual(
      expect.objectContaining({ id: ending?.print, outcome: 'running' }),
    );
    await expect.poll(readEndings).toEqual([]);
    expect(await shop.api.get(`/prints/${ending?.print}`)).toMatchObject({ outcome: 'done' });
  });

  it('answers as that build did', async () => {
    // What happens on opening, such as booking the ending, happens at a slightly different time.
    const isOpening = (time: unknown) => typeof time === 'number' && time >= at && time < at + 10 * MINUTE_MS;
    const isSame = (before: unknown, after: unknown) => isOpening(before) && isOpening(after);
    const differences = async () => {
      const actual = await shop.api.answers(Object.keys(answers));
      return Object.entries(answers).flatMap(([path, answer]) => {
        const expected = expectedOf(fixture, path, inIdOrder(answer));
        return compare(expected, inIdOrder(actual[path]), { mayAdd: true, isSame }).map(
          (line) => path + line,
        );
      });
    };
    // That build answered after it had tried its channels and stores again.
    await expect.poll(differences, { interval: 500 }).toEqual([]);
  });

  it.runIf(stored)('decrypts every secret, and has the key of each printer and camera', async () => {
    const { printers, secrets } = shop.workstation.shop;
    const keys = new KeyFiles(shopKeysDir(shop.directory), undefined, testLogger());
    const values = new Map<unknown, string>();
    for (const { id, keyId, ciphertext } of secrets.values())
      values.set(id, decrypt((await keys.get(keyId))!, ciphertext, id).toString());
    const connections = [...printers.values()].flatMap(({ connection }) => connection ?? []);
    const valuesOf = (names: readonly unknown[]) =>
      new Set(names.filter(Boolean).map((name) => values.get(name)));
    expect(valuesOf(connections.map(({ secretName }) => secretName))).toEqual(new Set([KEYS.printerKey]));
    const cameras = connections.filter(({ cameraUrl }) => cameraUrl !== null);
    expect(
      cameras.map(({ cameraPathSecretNames }) =>
        cameraPathSecretNames?.map((name) => values.get(name)).join(''),
      ),
    ).toEqual(cameras.map(() => `snapshot.jpg?${KEYS.cameraQuery}`));
  });

  it.runIf(stored)("accepts an admin's token and password", async () => {
    const { url } = shop.api;
    if (kind === 'backup') await shop.api.send('PATCH', '/settings', { accessHeld: false });
    expect(await new ShopApi(url, fixture.token ?? '').list('/users')).not.toEqual([]);
    const response = await fetch(url + SESSION_PATH, {
      method: 'POST',
      headers: { origin: url, 'content-type': 'application/json' },
      body: JSON.stringify({ method: 'password', ...KEYS.admin }),
    });
    expect(response.status).toBe(200);
  });

  describe.runIf(kind === 'folder')('as the same computer', () => {
    it('keeps a browser signed in', async () => {
      const response = await fetch(`${shop.api.url}/api/v2/users`, {
        // The cookie's name has the port in it.
        headers: { cookie: fixture.cookie!.replace(/\d+(?==)/, new URL(shop.api.url).port) },
      });
      expect(response.status).toBe(200);
    });

    it('keeps its keys, its token, its photos and its backup settings', async () => {
      for (const name of Object.keys(files).filter((path) =>
        /^(identity\/(authority|shop-keys)|api-token|photos)/.test(path),
      ))
        expect(readFileSync(join(shop.directory, name)).equals(files[name]!), name).toBe(true);
      expect(await shop.api.get('/backups')).toMatchObject({ enabled: false, keep: 3 });
    });

    it('still controls its printers, which are still printing', async () => {
      expect(await shop.api.get('/settings')).toMatchObject({ printerControl: true });
      const statuses = await shop.api.list('/printer-statuses');
      expect(new Set(statuses.map(({ owner }) => owner))).toEqual(new Set(['workstation-1']));
      expect(await shop.api.list('/prints?outcome=running&printer=MK4S-1')).toHaveLength(1);
    });

    it('books nothing again after a restart', async () => {
      const paths = ['/spools', '/jobs', '/prints'];
      const before = await shop.api.answers(paths);
      await shop.restart();
      expect(compare(before, await shop.api.answers(paths))).toEqual([]);
    });
  });
});
