/**
 * Stages an Electron that loads this app directly, like a packaged build. `electron path/to/app` goes through
 * the default app, which may load ours only after Electron is ready.
 */
import { constants } from 'node:fs';
import {
  copyFile,
  link,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readlink,
  realpath,
  rename,
  rm,
  symlink,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { electronPaths } from './choose-electron.ts';

/**
 * Creates the layout, or reuses it if it is up to date.
 * @param runtime an unpacked Electron; not modified
 * @param app the directory with the app's package.json
 * @param directory the destination; replaced if stale
 * @returns the path of the executable
 */
export async function stageElectron(
  runtime: string,
  app: string,
  directory: string,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  const { executable, resources } = electronPaths(platform);
  const program = join(directory, executable);
  const upToDate =
    (await areSame(program, join(runtime, executable))) &&
    (await resolvesTo(join(directory, resources, 'app'), app));
  if (upToDate) return program;

  await mkdir(dirname(directory), { recursive: true });
  // Build in a temporary directory and rename, so the layout is never partial.
  const tempDir = await mkdtemp(`${directory}-`);
  const excluded = new Set(
    ['default_app.asar', 'app.asar', 'app'].map((name) => join(runtime, resources, name)),
  );
  await copyTree(runtime, tempDir, (path) => !excluded.has(path));
  await symlink(app, join(tempDir, resources, 'app'), 'junction');
  await rm(directory, { recursive: true, force: true });
  await rename(tempDir, directory);
  return program;
}

async function copyTree(from: string, to: string, include: (path: string) => boolean): Promise<void> {
  await mkdir(to, { recursive: true });
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (!include(source)) continue;
    if (entry.isDirectory()) await copyTree(source, target, include);
    else if (entry.isSymbolicLink()) await symlink(await readlink(source), target);
    else await linkOrCopy(source, target);
  }
}

/** Hard links save 300 MB, but need the same file system and, on some systems, the same owner. */
async function linkOrCopy(source: string, target: string): Promise<void> {
  try {
    await link(source, target);
  } catch {
    await copyFile(source, target, constants.COPYFILE_FICLONE);
  }
}

/** True if both are the same file, or `copy` is a later copy of `original`. */
async function areSame(copy: string, original: string): Promise<boolean> {
  const [a, b] = await Promise.all([lstat(copy).catch(() => null), lstat(original)]);
  if (a === null) return false;
  return a.ino === b.ino && a.dev === b.dev ? true : a.size === b.size && a.mtimeMs >= b.mtimeMs;
}

async function resolvesTo(path: string, target: string): Promise<boolean> {
  return (await realpath(path).catch(() => null)) === (await realpath(target));
}
