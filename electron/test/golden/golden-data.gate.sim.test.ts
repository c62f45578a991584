/** Catches a change of the rules or of the stored form that did not raise `FORMAT`. */
import { hash } from 'node:crypto';
import { cp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { SESSION_PATH } from '#shared/contract/access.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { ALL_COMMANDS } from '#shared/domain/commands.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import { shopKeysDir } from '../../node/data-dir/access.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { createTempDir } from '../support/fixtures.ts';
import { startInProcess } from '../support/in-process.ts';
import { until } from '../support/until.ts';
import { ADVICE } from './advice.ts';
import { type CommandLog, readLogs, replay, schemaOf } from './command-logs.ts';
import { GOLDEN, GOLDEN_DIR, withState } from './golden-data.ts';

async function copy(): Promise<string> {
  const directory = await createTempDir();
  await cp(join(GOLDEN_DIR, 'data'), directory, { recursive: true });
  return directory;
}

it('was recorded in the current format', async () => {
  const stored: unknown = JSON.parse(await readFile(join(GOLDEN_DIR, 'data', 'shop.json'), 'utf8'));
  expect(stored, ADVICE).toHaveProperty('format', FORMAT);
});

it.each(['snapshot', 'first entry'])('gives the recorded state when replayed from its %s', async (from) => {
  const directory = await copy();
  if (from !== 'snapshot') await rm(join(directory, 'records', 'snapshots'), { recursive: true });
  const replayed = await withState(directory, ({ digest }, { opened }) => ({
    digest,
    warnings: opened.warnings,
    hasSnapshot: opened.snapshot !== null,
  })).catch((error: unknown) => error);
  const digest = await readFile(join(GOLDEN_DIR, 'digest.txt'), 'utf8');
  expect(replayed, ADVICE).toEqual({ digest, warnings: [], hasSnapshot: from === 'snapshot' });
});

it('gives the recorded results for logs that cover every command', async () => {
  const recorded = await readLogs();
  const isValid = ({ command }: CommandLog['entries'][number]) =>
    schemaOf(command).safeParse(command).success;
  expect(
    recorded.flatMap(({ entries }) => entries.filter((entry) => !isValid(entry))),
    ADVICE,
  ).toEqual([]);
  const logs = recorded.map((log) => ({ log, ...replay(log) }));
  const changed = logs.filter(({ log, result }) => result !== log.result).map(({ log }) => log.name);
  expect(changed, ADVICE).toEqual([]);
  const covered = new Set(logs.flatMap(({ accepted }) => accepted));
  expect(
    Object.keys(ALL_COMMANDS).filter((type) => !covered.has(type)),
    ADVICE,
  ).toEqual([]);
});

it('starts with its records, files, secrets and credentials, and accepts writes', async () => {
  const node = await startInProcess(await copy());
  onTestFinished(() => node.stop());
  const { workstation, directory, url } = node;
  await until('a leader', () => workstation.health().mode === 'standalone');
  const written = await fetch(`${url}/api/v2/commands`, {
    method: 'POST',
    headers: {
      'idempotency-key': 'new-printer',
      authorization: `Bearer ${GOLDEN.token}`,
      'content-type': 'application/json',
    },
    body: JSON.stringify(printer('new')),
  });
  expect(written.status).toBe(201);
  const signedIn = await fetch(url + SESSION_PATH, {
    method: 'POST',
    headers: { origin: url, 'content-type': 'application/json' },
    body: JSON.stringify({ method: 'password', name: 'Ada', password: GOLDEN.password }),
  });
  expect(signedIn.status).toBe(200);

  const { shop, library } = workstation;
  expect(shop.archive.jobs.get('archived')).toMatchObject({ customer: 'Müller', status: 'Done' });
  expect(shop.archive.activity.at(0)).toMatchObject({ action: 'filament.create' });
  expect(shop.jobs.get('tail')).toMatchObject({ status: 'Done' });
  expect(shop.spools.get('black')).toMatchObject({ remainingMg: 800_000 });
  expect(await text((await library.openContent(hash('sha256', GOLDEN.gcode))).stream)).toBe(GOLDEN.gcode);
  const { keyId, ciphertext } = shop.secrets.get('golden')!;
  const key = await new KeyFiles(shopKeysDir(directory), undefined, testLogger()).get(keyId);
  expect(decrypt(key!, ciphertext, 'golden').toString()).toBe(GOLDEN.secret);
});
