/** Derives this machine's network links from the operating system's interface list. Pure. */
import type { NetworkInterfaceInfo } from 'node:os';
import { physicalFirst } from '../../platform/interfaces.ts';

/** Maximum number of links that get a socket. Containers and virtual machines can add dozens. */
export const MAX_LINKS = 16;

type Subnet = Readonly<{ network: number; mask: number }>;

/** An interface that is up and has an IPv4 address. */
export type Link = Readonly<{
  name: string;
  /** The first IPv4 address. */
  address: string;
  /** True for loopback. */
  internal: boolean;
  subnets: readonly Subnet[];
  /** Changes when the interface or its addresses change. */
  key: string;
}>;

export type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** Lists the links, with loopback last and only if requested. May return more than `MAX_LINKS`. */
export function listLinks(interfaces: Interfaces, loopback: boolean): readonly Link[] {
  const links = physicalFirst(interfaces).flatMap(([name, infos = []]) => toLink(name, infos) ?? []);
  const internal = links.filter((link) => link.internal);
  return [...links.filter((link) => !link.internal), ...(loopback ? internal : [])];
}

function toLink(name: string, infos: readonly NetworkInterfaceInfo[]): Link | null {
  const ipv4 = infos.filter(({ family }) => family === 'IPv4');
  const [first] = ipv4;
  if (first === undefined) return null;
  const addresses = ipv4.map(({ address, netmask }) => `${address}/${netmask}`);
  // A link-local scope ID is the interface index, which distinguishes adapters with the same name.
  const scopes = infos.flatMap((info) => (info.family === 'IPv6' && info.scopeid ? [info.scopeid] : []));
  return {
    name,
    address: first.address,
    internal: first.internal,
    subnets: ipv4.map(({ address, netmask }) => ({
      network: ipv4ToInt(address) & ipv4ToInt(netmask),
      mask: ipv4ToInt(netmask),
    })),
    key: JSON.stringify([name, first.mac, addresses, scopes]),
  };
}

/** Whether an IPv4 address is in one of the link's subnets. */
export function isOnLink(link: Link, address: string): boolean {
  const value = ipv4ToInt(address);
  return link.subnets.some(({ network, mask }) => (value & mask) === network);
}

function ipv4ToInt(address: string): number {
  let value = 0;
  for (const part of address.split('.')) value = (value << 8) | Number(part);
  return value;
}
