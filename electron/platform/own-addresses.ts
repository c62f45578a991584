/** Derives this machine's dialable addresses from its network interfaces. Pure. */
import type { NetworkInterfaceInfo } from 'node:os';
import type { Address } from '#shared/contract/address.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { NO_ROUTES, rankAddresses } from './interfaces.ts';

/** The most addresses to report, which is the roster's limit for each member. */
const MAX_ADDRESSES = 8;

export type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

export function isLoopback(host: string): boolean {
  return host === '::1' || /^127\./.test(host);
}

/** Whether a socket bound to `host` listens on all interfaces. */
function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

/**
 * Returns the addresses that peers can dial for a listener on `bound`, best first, with IPv4 before IPv6.
 * Omits IPv6 link-local addresses, whose scope is meaningless elsewhere.
 */
export function ownAddresses(bound: Address, interfaces: Interfaces, routes = NO_ROUTES): readonly Address[] {
  if (!isWildcard(bound.host)) return [bound];
  const infos = rankAddresses(interfaces, routes);
  const usable = infos.filter(({ internal, address }) => !internal && !/^fe80:/i.test(address));
  const hostsOf = (family: string) =>
    usable.filter((info) => info.family === family).map(({ address }) => address);
  const hosts = bound.host === '::' ? [...hostsOf('IPv4'), ...hostsOf('IPv6')] : hostsOf('IPv4');
  return distinct(hosts)
    .slice(0, MAX_ADDRESSES)
    .map((host) => ({ host, port: bound.port }));
}

export class LostAddressTracker {
  #previous: readonly Address[] = [];

  /**
   * Returns the hosts lost since the last update. Reports none while there is no address at all: nothing
   * could be redialled, and connections survive a brief Wi-Fi drop.
   */
  update(current: readonly Address[]): readonly string[] {
    if (current.length === 0) return [];
    const lost = this.#previous
      .map(({ host }) => host)
      .filter((host) => !current.some((address) => address.host === host));
    this.#previous = current;
    return lost;
  }
}
