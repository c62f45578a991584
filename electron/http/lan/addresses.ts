/** This machine's names and addresses on the LAN, and rate-limit keys for client addresses. */
import { hostname, networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import { distinct } from '#shared/lib/arrays.ts';
import { NO_ROUTES, rankAddresses } from '../../platform/interfaces.ts';

export type MachineNames = Readonly<{
  /** Interface addresses, IPv4 first. Excludes link-local IPv6, because URLs cannot carry a zone. */
  addresses: readonly string[];
  /** The host name and its mDNS form, in lower case. */
  names: readonly string[];
}>;

type Interfaces = Readonly<
  Partial<Record<string, readonly Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>>
>;

/** Returns the current names and addresses, which can change at any time. */
export function machineNames(
  interfaces: Interfaces = networkInterfaces(),
  host: string = hostname(),
  routes = NO_ROUTES,
): MachineNames {
  const external = rankAddresses(interfaces, routes).filter(
    ({ address, internal }) => !internal && !/^fe[89ab]/i.test(address),
  );
  const byFamily = (family: string) =>
    external.filter((info) => info.family === family).map(({ address }) => address.toLowerCase());
  const hostName = host.toLowerCase();
  const isNamed = isDnsName(hostName) && hostName !== 'localhost';
  const names = isNamed ? distinct([hostName, `${hostName.split('.', 1)[0] ?? ''}.local`]) : [];
  return { addresses: distinct([...byFamily('IPv4'), ...byFamily('IPv6')]), names };
}

/** Letters, digits and hyphens (RFC 1123 §2.1), excluding IPv4 addresses. */
function isDnsName(name: string): boolean {
  const label = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?';
  return name.length <= 253 && new RegExp(`^${label}(\\.${label})*$`).test(name) && !/(^|\.)\d+$/.test(name);
}

/** Strips the zone and unwraps the IPv4-mapped addresses that dual-stack sockets report. */
export function normaliseAddress(address: string): string {
  const bare = address.split('%', 1)[0] ?? '';
  return /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(bare)?.[1] ?? bare.toLowerCase();
}

/**
 * Returns an IPv4 address, or the /64 prefix of an IPv6 address, since one host can use all of it (RFC 4291
 * §2.5.4).
 */
export function rateLimitKey(address: string): string {
  const normalised = normaliseAddress(address);
  if (!normalised.includes(':')) return normalised;
  const [left = '', right] = normalised.split('::');
  const groups = left === '' ? [] : left.split(':');
  const after = right === undefined || right === '' ? [] : right.split(':');
  const missing = right === undefined ? 0 : Math.max(0, 8 - groups.length - after.length);
  const expanded = [...groups, ...Array.from({ length: missing }, () => '0'), ...after];
  return `${expanded
    .slice(0, 4)
    .map((group) => group.replace(/^0+(?=.)/, ''))
    .join(':')}::/64`;
}
