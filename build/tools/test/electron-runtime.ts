/** Finds or installs an Electron for the desktop tests. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ELECTRON } from '#electron/test/support/app-process.ts';
import { chooseElectron, electronPaths, NoDesktopError } from './choose-electron.ts';
import { LAZY_LIBRARY, REQUIRED_COMMANDS, packagesFor, parseUnresolved } from './debian-packages.ts';
import { stageElectron } from './electron-layout.ts';
import { isolated, offline } from './isolation.ts';
import { runQuietly } from './run-quietly.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
/** Allows for a download of about 100 MB. */
const UNPACK_MS = 300_000;
const APT_MS = 240_000;
const PROBE_TIMEOUT_MS = 15_000;

export const isRoot = process.getuid?.() === 0;

/**
 * Returns the path of an Electron that runs the app built in dist/, after checking system dependencies.
 * Rejects with NoDesktopError.
 */
export async function findElectron(): Promise<string> {
  return stageElectron(await findRuntime(), ROOT, join(ROOT, '.electron', 'app'));
}

/** Restarts the script at `url` with an Electron, isolated like the desktop tests, and calls `main` there. */
export async function runWithElectron(url: string, main: () => Promise<void>): Promise<never> {
  if (process.env[ELECTRON] !== undefined) {
    await main();
    process.exit(0);
  }
  const env = { ...process.env, [ELECTRON]: await findElectron(), NO_AT_BRIDGE: '1' };
  const command = [process.execPath, fileURLToPath(url), ...process.argv.slice(2)];
  const [file = '', ...args] = process.platform === 'linux' ? isolated(command, isRoot) : command;
  process.exit(spawnSync(file, args, { stdio: 'inherit', env }).status ?? 1);
}

/** Returns the directory of an unpacked Electron without an app. Rejects with NoDesktopError. */
export async function findRuntime(): Promise<string> {
  const runtime = await chooseElectron({
    platform: process.platform,
    env: process.env,
    root: ROOT,
    exists: existsSync,
    unpack: async (program, directory) => {
      await runQuietly(program, [directory], UNPACK_MS);
    },
  });
  if (process.platform === 'linux') await prepareLinux(join(runtime, electronPaths('linux').executable));
  return runtime;
}

/** Checks Electron's system dependencies and installs missing ones if permitted. */
async function prepareLinux(executable: string): Promise<void> {
  const missing = await findMissing(executable);
  const canUseApt = isRoot && existsSync('/etc/debian_version') && existsSync('/usr/bin/apt-get');
  if (missing.length > 0 && canUseApt) await install(missing);
  // Loopback can be brought up without `ip`.
  const stillMissing = (await findMissing(executable)).filter((name) => name !== 'ip');
  if (stillMissing.length > 0) throw new NoDesktopError(`This machine has no ${stillMissing.join(', ')}.`);
  try {
    const [file = '', ...args] = offline(['true'], isRoot);
    await runQuietly(file, args, PROBE_TIMEOUT_MS);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new NoDesktopError(`Cannot create a network namespace (${reason}).`, { cause });
  }
}

async function findMissing(executable: string): Promise<readonly string[]> {
  const dirs = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin', '/sbin'];
  const commands = REQUIRED_COMMANDS.filter((name) => !dirs.some((dir) => existsSync(join(dir, name))));
  const libraries = parseUnresolved(await runQuietly('ldd', [executable], PROBE_TIMEOUT_MS));
  const cached = await runQuietly('/sbin/ldconfig', ['-p'], PROBE_TIMEOUT_MS).catch(() => LAZY_LIBRARY);
  return [...commands, ...libraries, ...(cached.includes(LAZY_LIBRARY) ? [] : [LAZY_LIBRARY])];
}

async function install(missing: readonly string[]): Promise<void> {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  try {
    await runQuietly('apt-get', ['update'], APT_MS, env);
    const known = new Set((await runQuietly('apt-cache', ['pkgnames'], PROBE_TIMEOUT_MS)).split('\n'));
    const packages = packagesFor(missing, (name) => known.has(name));
    await runQuietly('apt-get', ['install', '-y', '--no-install-recommends', ...packages], APT_MS, env);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new NoDesktopError(`apt could not install ${missing.join(', ')} (${reason}).`, {
      cause,
    });
  }
}
