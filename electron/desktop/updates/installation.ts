/** Whether this installation can replace itself. */
import { execFile } from 'node:child_process';
import { access, constants } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { PackageType } from './manifest.ts';

/** The graphical password prompts that electron-updater tries before a plain `sudo`. */
const PASSWORD_PROMPTS = ['gksudo', 'kdesudo', 'pkexec', 'beesu'];

const run = (file: string, ...args: string[]) => promisify(execFile)(file, args, { timeout: 10_000 });
const succeeds = (attempt: Promise<unknown>) =>
  attempt.then(
    () => true,
    () => false,
  );

async function canBecomeRoot(): Promise<boolean> {
  if (process.getuid?.() === 0) return true;
  const folders = (process.env.PATH ?? '').split(delimiter);
  const prompts = folders.flatMap((folder) => PASSWORD_PROMPTS.map((name) => join(folder, name)));
  if (await succeeds(Promise.any(prompts.map((path) => access(path, constants.X_OK))))) return true;
  // There is no terminal in which sudo could ask.
  return succeeds(run('sudo', '-n', 'true'));
}

/** Squirrel.Mac installs only what the same team has signed, and not into a disk image or a quarantined copy. */
async function isSignedAndInstalled(): Promise<boolean> {
  if (/^\/Volumes\/PrintRaft|\/AppTranslocation\//.test(process.execPath)) return false;
  const { stderr } = await run('/usr/bin/codesign', '-dv', process.execPath).catch(() => ({ stderr: '' }));
  return /^TeamIdentifier=(?!not set)/m.test(stderr);
}

export function canInstall(type: PackageType): Promise<boolean> {
  if (type === 'appImage') return succeeds(access(dirname(process.env.APPIMAGE ?? ''), constants.W_OK));
  if (type === 'mac') return isSignedAndInstalled();
  return type === 'nsis' ? Promise.resolve(true) : canBecomeRoot();
}
