/**
 * How programs find the workstations that their OS user runs. A workstation writes its HTTP address to its data
 * directory, and that directory's path to the user's runtime directory, as Jupyter does. Both files survive a crash,
 * after which anyone may take the port, so a client must check `ownerProof` before it sends the token.
 */
import { createHash, createHmac } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { OWNER_TOKEN_FILE } from '#shared/contract/access.ts';
import { formatAddress } from '#shared/contract/address.ts';
import type { Logger } from './logging/logger.ts';
import { parseAddress } from './flags.ts';
import { type Environment, runtimeDirectory } from './runtime-directory.ts';

type Address = Readonly<{ host: string; port: number }>;

/** `GET ?challenge=TEXT` returns `{ proof }`. Needs no credential, and exists on loopback only. */
export const PROOF_PATH = '/api/v2/proof';

const ADDRESS_FILE = 'api-address';

/**
 * Shows that a server knows the owner's token, without revealing it.
 * @param server the server's end of the connection, so that a proof relayed from another port does not match
 */
export const ownerProof = (token: string, challenge: string, server: Address): string =>
  createHmac('sha256', token)
    .update(`${formatAddress(server)}\n${challenge}`)
    .digest('base64url');

const registryDirectory = (env?: Environment) => join(runtimeDirectory(env), 'workstations');

/** Returns a function that unregisters. Neither rejects: a service account may have no home directory. */
export async function registerWorkstation(
  directory: string,
  address: Address,
  log: Logger,
): Promise<() => Promise<unknown>> {
  const path = resolve(directory);
  const written: string[] = [];
  const write = (file: string, line: string) => {
    written.push(file);
    return writeFile(file, `${line}\n`, { mode: 0o600 });
  };
  try {
    await write(join(path, ADDRESS_FILE), formatAddress(address));
    const registry = registryDirectory();
    await mkdir(registry, { recursive: true, mode: 0o700 });
    const id = createHash('sha256').update(path).digest('hex').slice(0, 16);
    await write(join(registry, `${address.port}-${id}`), path);
    await Promise.allSettled((await readdir(registry)).map((name) => removeIfOrphaned(join(registry, name))));
  } catch (cause) {
    log.warn({ err: cause }, 'Could not register this workstation. The command line will need --data.');
  }
  return () => Promise.allSettled(written.map((file) => rm(file, { force: true })));
}

async function removeIfOrphaned(entry: string): Promise<void> {
  const directory = (await readFile(entry, 'utf8')).trimEnd();
  // An empty entry is still being written.
  if (directory !== '') await stat(directory).catch(() => rm(entry));
}

/** The data directories registered for an HTTP port, most recently started first. */
export function registeredDirectories(port: number, env?: Environment): string[] {
  const startedAt = (entry: string) => orNull(() => statSync(entry).mtimeMs) ?? 0;
  return (orNull(() => readdirSync(registryDirectory(env))) ?? [])
    .filter((name) => name.startsWith(`${port}-`))
    .map((name) => join(registryDirectory(env), name))
    .sort((a, b) => startedAt(b) - startedAt(a))
    .flatMap((entry) => readLine(entry) ?? []);
}

/** Null if the workstation is stopped or the directory is unreadable. */
export const readAddress = (directory: string): Address | null =>
  orNull(() => parseAddress(ADDRESS_FILE, readLine(join(directory, ADDRESS_FILE)) ?? ''));

/** Null if the file is missing, empty or unreadable. */
export const readOwnerToken = (directory: string): string | null =>
  readLine(join(directory, OWNER_TOKEN_FILE));

const readLine = (path: string): string | null => orNull(() => readFileSync(path, 'utf8').trimEnd() || null);

function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
