/** Installs other people's npm packages into cached folders, apart from PrintRaft's own. */
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { installCached } from './cache.ts';

/**
 * Returns a `require` for the packages in `list`, which has one `NAME@VERSION` on each line and must pin every
 * dependency too. They are installed once for each version of that file, without running their scripts.
 */
export async function installNpm(list: URL): Promise<NodeJS.Require> {
  const pins = await readFile(list, 'utf8');
  const installed = await installCached('npm', pins, (folder) => {
    const options = ['--prefix', folder, '--ignore-scripts', '--no-audit', '--no-fund'];
    return promisify(execFile)('npm', ['install', ...options, ...pins.trim().split('\n')], { cwd: folder });
  });
  return createRequire(join(installed, 'package.json'));
}
