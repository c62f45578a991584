/** Workstations and commands for the tests of backups. */
import { expect } from 'vitest';
import { withArchive } from '../../node/backup/archive.ts';
import { CANARIES, sendAsOwner } from './canary.ts';
import { createTempDir, startEntry } from './fixtures.ts';
import { freePorts } from './free-ports.ts';
import { fetchAsOwner } from './owner.ts';

export const PASSPHRASE = 'correct horse battery';

export async function launch(data: string, args: readonly string[], passphrase?: string) {
  const [http = '', peerAddress = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const env = { PRINTRAFT_BACKUP_PASSPHRASE: passphrase };
  const entry = startEntry('headless', ['--data', data, '--http', http, '--link', peerAddress, ...args], {
    env,
  });
  return { entry, data, url: `http://${http}` };
}

export async function start(args: readonly string[], passphrase?: string) {
  const node = await launch(await createTempDir(), args, passphrase);
  await node.entry.waitForOutput(/Sign in/);
  return node;
}

/** Runs a command that must succeed, with the passphrase on stdin. */
export async function cli(url: string, ...args: string[]) {
  const entry = startEntry('printraft', ['--http', new URL(url).host, ...args], { stdin: true });
  entry.type(`${PASSPHRASE}\n`);
  entry.endInput();
  expect((await entry.ended).code, entry.stderr).toBe(0);
  return entry;
}

export const get = (url: string, path: string) => fetchAsOwner(`${url}/api/v2${path}`);
export const setSecret = async (url: string) =>
  expect((await sendAsOwner(url, 'PUT', '/secrets/test', { value: CANARIES.secret })).status).toBe(204);

export const readBackup = (path: string) =>
  withArchive(
    path,
    async ({ manifest, records }) => {
      const lines = [];
      for await (const line of records()) lines.push(line);
      return { manifest, lines };
    },
    PASSPHRASE,
  );
