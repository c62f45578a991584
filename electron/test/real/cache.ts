/** Keeps installed programs between test runs. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rename, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';

const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'printraft');

/**
 * Returns the folder that `install` has filled for these pins, now or in an earlier run. Test files run in parallel, so
 * each installs into a folder of its own, and names it in the cache only once it is complete.
 */
export async function installCached(
  kind: string,
  pins: string,
  install: (folder: string) => Promise<unknown>,
): Promise<string> {
  const prefix = join(CACHE, kind, createHash('sha256').update(pins).digest('hex').slice(0, 16));
  const pointer = `${prefix}.txt`;
  const installed = existsSync(pointer) ? await readFile(pointer, 'utf8') : '';
  if (existsSync(installed)) return installed;
  await mkdir(join(CACHE, kind), { recursive: true });
  const folder = await mkdtemp(`${prefix}-`);
  await install(folder);
  await writeFile(`${folder}.txt`, folder);
  await rename(`${folder}.txt`, pointer);
  return folder;
}
