import { lookup } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';

/** The name of a printer that is switched off can take long to fail. */
const LOOKUP_MS = 3_000;

/** Resolves with the IP addresses of a URL's host name, or with none if it cannot be resolved in time. */
export async function addressesOf(hostname: string): Promise<string[]> {
  const found = await Promise.race([
    lookup(hostname.replace(/^\[(.*)\]$/, '$1'), { all: true }).catch(() => []),
    sleep(LOOKUP_MS, [], { ref: false }),
  ]);
  return found.map(({ address }) => address);
}
