/** Restricts files to their owner, with POSIX modes or a Windows ACL. */
import { execFile } from 'node:child_process';
import { chmod, stat } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PRIVATE_DIRECTORY_MODE, SECRET_MODE } from '../../../platform/files.ts';

/**
 * Returns the `icacls` arguments that restrict a directory and its contents to one user: inherited entries
 * are removed and one inheritable entry is added.
 * @param user a domain-qualified or local user name
 */
export function icaclsArguments(directory: string, user: string): readonly string[] {
  return [directory, '/inheritance:r', '/grant:r', `${user}:(OI)(CI)F`, '/Q'];
}

/** Returns the current user in the form that `icacls` expects. */
export function windowsUser(environment: Readonly<Record<string, string | undefined>>, name: string): string {
  const domain = environment['USERDOMAIN'];
  // An SSH session reports the workgroup, which has no accounts.
  return !domain || domain === 'WORKGROUP' ? name : `${domain}\\${name}`;
}

/** Restricts a directory to the current user. Rejects with the system error. */
export async function restrictDirectory(directory: string): Promise<void> {
  if (process.platform !== 'win32') {
    await ensureMode(directory, PRIVATE_DIRECTORY_MODE);
    return;
  }
  const icacls = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'icacls.exe');
  const user = windowsUser(process.env, userInfo().username);
  await promisify(execFile)(icacls, icaclsArguments(directory, user), { windowsHide: true, timeout: 10_000 });
}

/** Restricts a file to the current user. On Windows the directory's ACL already does. */
export async function restrictFile(path: string): Promise<void> {
  if (process.platform !== 'win32') await ensureMode(path, SECRET_MODE);
}

async function ensureMode(path: string, mode: number): Promise<void> {
  const current = (await stat(path)).mode & 0o777;
  if (current !== mode) await chmod(path, mode);
}
