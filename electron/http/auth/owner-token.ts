/** The owner's token, which proves that a client can read the data directory. */
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { OWNER_TOKEN_FILE } from '#shared/contract/access.ts';
import { readTextFile, SECRET_MODE, writeAtomically } from '../../platform/files.ts';
import { randomToken } from './hashing.ts';

/** Returns the stored token, or a new one if the file is missing or damaged. Rejects with the system error. */
export async function loadOwnerToken(directory: string): Promise<string> {
  const path = join(directory, OWNER_TOKEN_FILE);
  const stored = (await readTextFile(path))?.trim() ?? '';
  if (/^[\w-]{32,128}$/.test(stored)) {
    await chmod(path, SECRET_MODE);
    return stored;
  }
  const token = randomToken();
  await writeAtomically(path, `${token}\n`, SECRET_MODE);
  return token;
}
