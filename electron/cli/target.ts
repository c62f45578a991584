/** Chooses the workstation to talk to, and finds a credential for it. */
import { accessSync, constants } from 'node:fs';
import { homedir } from 'node:os';
import { parseAddress, UsageError } from '../platform/flags.ts';
import { readAddress, readOwnerToken, registeredDirectories } from '../platform/local-workstations.ts';
import type { Environment } from '../platform/runtime-directory.ts';
import { dataDirectory } from '../cluster/storage/data-directory.ts';
import { isUnreleased } from '../node/upgrade/folder-format.ts';
import type { Address } from '../cluster/transport/types.ts';
import { CliError } from './errors.ts';
import type { Credentials } from './credentials.ts';

export const DEFAULT_HTTP = '127.0.0.1:5100';

export type TargetFlags = Readonly<{ http?: string; data?: string }>;

/** Flags override environment variables, and an empty variable counts as unset. Throws UsageError or CliError. */
export function resolveTarget(
  { http, data }: TargetFlags,
  env: Environment,
): Readonly<{ address: Address; credentials: Credentials }> {
  const directory = dataDirectory(
    { platform: process.platform, env, home: homedir(), flag: data },
    isUnreleased,
  );
  const running = readAddress(directory);
  const chooseAddress = () => {
    if (http !== undefined) return parseTarget('--http', http);
    if (data === undefined && env['PRINTRAFT_HTTP'])
      return parseTarget('PRINTRAFT_HTTP', env['PRINTRAFT_HTTP']);
    if (running !== null) return running;
    if (data === undefined && !env['PRINTRAFT_DATA']) return parseTarget('--http', DEFAULT_HTTP);
    // The default port could belong to another shop.
    throw new CliError(
      'unavailable',
      isForbidden(directory)
        ? `You cannot read ${directory}. Run this command with sudo, or as the user who runs the workstation.`
        : `No workstation is running in ${directory}.`,
    );
  };
  const address = chooseAddress();

  const token = env['PRINTRAFT_TOKEN']?.trim();
  if (token) {
    if (!/^[\x21-\x7e]+$/.test(token)) throw new UsageError('PRINTRAFT_TOKEN is not a valid token.');
    return { address, credentials: { token } };
  }
  const ownerTokens = () =>
    [
      ...(data !== undefined || readAddress(directory)?.port === address.port ? [directory] : []),
      ...(data === undefined ? registeredDirectories(address.port, env) : []),
    ].flatMap((candidate) => readOwnerToken(candidate) ?? []);
  return { address, credentials: { ownerTokens } };
}

function isForbidden(directory: string): boolean {
  try {
    accessSync(directory, constants.R_OK);
    return false;
  } catch (cause) {
    return (cause as NodeJS.ErrnoException).code === 'EACCES';
  }
}

/** Takes HOST:PORT, or the URL that a workstation prints. */
function parseTarget(source: string, text: string): Address {
  const address = parseAddress(source, /^http:\/\/([^/]+)/.exec(text)?.[1] ?? text);
  if (address.port === 0) throw new UsageError(`${source} needs a port from 1 to 65535.`);
  return address;
}
