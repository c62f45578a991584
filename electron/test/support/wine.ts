/** Node.js for Windows under Debian's Wine. `.ci/run --all` installs both. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { installCached } from '../real/cache.ts';
import { RunningProcess } from './running-process.ts';

const WINE = '/usr/lib/wine/wine64';
/** Under Wine 8, turning on TCP keep-alive before connecting fails, and with it every `fetch`. */
const PRELOAD = "require('node:net').Socket.prototype.setKeepAlive = function () { return this; };";

/** For `skipIf`. Always false in CI, where a missing program must fail the test. */
export const lacksWine =
  process.env.CI === undefined && ![WINE, '/opt/windows-node/node.exe'].every((path) => existsSync(path));

const environmentOf = (prefix: string) => ({
  WINEPREFIX: prefix,
  WINEDEBUG: '-all',
  // Otherwise Wine offers to download .NET and a browser.
  WINEDLLOVERRIDES: 'mscoree=;mshtml=',
  LC_ALL: 'C.UTF-8',
  // Linux workstations would take Windows paths in their registry for deleted folders.
  PRINTRAFT_RUNTIME_DIR: 'C:\\runtime',
});

async function createPrefix(prefix: string): Promise<void> {
  const env = { ...process.env, ...environmentOf(prefix) };
  // Wine 8 claims to be Windows 7, on which Node.js refuses to start. Its services must not inherit our pipes.
  await promisify(execFile)('sh', ['-c', `${WINE} winecfg -v win10 </dev/null >/dev/null 2>&1`], { env });
  await writeFile(join(prefix, 'drive_c', 'preload.cjs'), PRELOAD);
}

/** Call it inside a test. Wine's own processes exit a few seconds after the last program. */
export async function prepareWine() {
  const env = environmentOf(await installCached('wine', PRELOAD, createPrefix));
  const runtime = fileURLToPath(new URL('wine-node.sh', import.meta.url));

  /** Opens files without sharing them, as a backup program may. Resolves with a function that releases them. */
  async function lock(...paths: string[]): Promise<() => Promise<void>> {
    const script = `
      for (const path of process.argv.slice(1))
        for (;;) try { fs.openSync(path, 0x10000000); break; } catch (error) { if (error.code !== 'EBUSY') throw error; }
      console.log('locked');
      setInterval(() => {}, 60_000);`;
    const holder = new RunningProcess(runtime, ['-e', script, ...paths], { env });
    const release = async () => {
      await holder.kill();
    };
    onTestFinished(release);
    await holder.waitForOutput(/^locked/m);
    return release;
  }
  return { runtime, env, lock };
}
