/** Installs other people's npm packages into cached folders, apart from PrintRaft's own. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'printraft', 'npm');

/**
 * Returns a `require` for the packages in `list`, which has one `NAME@VERSION` on each line and must pin every
 * dependency too. They are installed once for each version of that file, without running their scripts.
 */
export async function installNpm(list: URL): Promise<NodeJS.Require> {
  const pins = await readFile(list, 'utf8');
  const folder = join(CACHE, createHash('sha256').update(pins).digest('hex').slice(0, 16));
  const marker = join(folder, 'installed');
  if (!existsSync(marker)) {
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const options = ['--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund'];
    await promisify(execFile)('npm', ['install', ...options, ...pins.trim().split('\n')], { cwd: folder });
    await writeFile(marker, '');
  }
  return createRequire(marker);
}
