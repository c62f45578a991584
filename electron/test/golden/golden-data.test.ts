/**
 * If a test of an open version fails after a deliberate change, record the data again with `npm run golden`. Shops have
 * the data of a frozen version on disk, so a change to that needs a new rules version (docs/development/extending.md).
 */
import { hash } from 'node:crypto';
import { cp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { SESSION_PATH } from '#shared/contract/access.ts';
import { ALL_COMMANDS } from '#shared/domain/commands.ts';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import { RULES_VERSION } from '#shared/domain/versions.ts';
import { shopKeysDir } from '../../node/data-dir/access.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { decrypt } from '../../platform/aes-gcm.ts';
import { KeyFiles } from '../../cluster/secrets/key-files.ts';
import { createTempDir } from '../support/fixtures.ts';
import { startInProcess } from '../support/in-process.ts';
import { until } from '../support/until.ts';
import { readLogs, replay } from './command-logs.ts';
import { GOLDEN, goldenDir, withState } from './golden-data.ts';

describe.each(Array.from({ length: RULES_VERSION }, (_, n) => n + 1))(
  'data of rules version %i',
  (version) => {
    async function copy(): Promise<string> {
      const directory = await createTempDir();
      await cp(join(goldenDir(version), 'data'), directory, { recursive: true });
      return directory;
    }

    it.each(['snapshot', 'first entry'])(
      'gives the recorded state when replayed from its %s',
      async (from) => {
        const directory = await copy();
        if (from !== 'snapshot') await rm(join(directory, 'records', 'snapshots'), { recursive: true });
        await withState(directory, async ({ digest }, { opened }) => {
          expect(opened.warnings).toEqual([]);
          expect(opened.snapshot !== null).toBe(from === 'snapshot');
          expect(digest).toBe(await readFile(join(goldenDir(version), 'digest.txt'), 'utf8'));
        });
      },
    );

    it('gives the recorded results for logs that cover every command', async () => {
      const logs = (await readLogs(version)).map((log) => ({ log, ...replay(log) }));
      const changed = logs.filter(({ log, result }) => result !== log.result).map(({ log }) => log.name);
      expect(changed).toEqual([]);
      if (version < RULES_VERSION) return;
      const covered = new Set(logs.flatMap(({ accepted }) => accepted));
      expect(Object.keys(ALL_COMMANDS).filter((type) => !covered.has(type))).toEqual([]);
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
  },
);
