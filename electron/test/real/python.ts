/** Installs other people's Python programs into cached virtual environments. */
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { installCached } from './cache.ts';

const run = promisify(execFile);

/**
 * Returns the folder of a virtual environment with exactly the packages in `requirements`, which must pin every
 * dependency too. It is installed once for each version of that file and of Python. `PYTHON` selects the interpreter.
 */
export async function installPython(requirements: URL): Promise<string> {
  const python = process.env.PYTHON ?? 'python3';
  const { stdout: version } = await run(python, ['--version']);
  return installCached('python', version + (await readFile(requirements, 'utf8')), async (folder) => {
    await run(python, ['-m', 'venv', folder]);
    const options = ['--quiet', '--no-deps', '--disable-pip-version-check'];
    await run(
      join(folder, 'bin', 'pip'),
      ['install', ...options, '--requirement', fileURLToPath(requirements)],
      {
        // Where zeroconf and dbus-fast have no wheel, this skips their optional C code, which is slow to compile.
        env: { ...process.env, SKIP_CYTHON: '1' },
      },
    );
  });
}
