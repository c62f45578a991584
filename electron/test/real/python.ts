/** Installs other people's Python programs into cached virtual environments. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const run = promisify(execFile);

const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'printraft', 'python');

/**
 * Returns the folder of a virtual environment with exactly the packages in `requirements`, which must pin every
 * dependency too. It is installed once for each version of that file. `PYTHON` selects the interpreter.
 */
export async function installPython(requirements: URL): Promise<string> {
  const pins = await readFile(requirements);
  const folder = join(CACHE, createHash('sha256').update(pins).digest('hex').slice(0, 16));
  const marker = join(folder, 'installed');
  if (existsSync(marker)) return folder;
  await rm(folder, { recursive: true, force: true });
  await run(process.env.PYTHON ?? 'python3', ['-m', 'venv', folder]);
  const options = ['--quiet', '--no-deps', '--disable-pip-version-check'];
  await run(join(folder, 'bin', 'pip'), [
    'install',
    ...options,
    '--requirement',
    fileURLToPath(requirements),
  ]);
  await writeFile(marker, '');
  return folder;
}
