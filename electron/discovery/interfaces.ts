/** Derives this machine's network links from the operating system's interface list. Pure. */
import type { NetworkInterfaceInfo } from 'node:os';
import { realFirst } from '../network-cards.ts';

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
export function linksOf(interfaces: Interfaces, loopback: boolean): readonly Link[] {
  const links = realFirst(interfaces).flatMap(([name, infos = []]) => linkOf(name, infos) ?? []);
  const internal = links.filter((link) => link.internal);
  return [...links.filter((link) => !link.internal), ...(loopback ? internal : [])];
}

function linkOf(name: string, infos: readonly NetworkInterfaceInfo[]): Link | null {
  const own = infos.filter(({ family }) => family === 'IPv4');
  const [first] = own;
  if (first === undefined) return null;
  const addresses = own.map(({ address, netmask }) => `${address}/${netmask}`);
  // A link-local scope ID is the interface index, which distinguishes adapters with the same name.
  const scopes = infos.flatMap((info) => (info.family === 'IPv6' && info.scopeid ? [info.scopeid] : []));
  return {
    name,
    address: first.address,
    internal: first.internal,
    subnets: own.map(({ address, netmask }) => ({
      network: number(address) & number(netmask),
      mask: number(netmask),
    })),
    key: JSON.stringify([name, first.mac, addresses, scopes]),
  };
}

/** Whether an IPv4 address is in one of the link's subnets. */
export function isOn(link: Link, address: string): boolean {
  const value = number(address);
  return link.subnets.some(({ network, mask }) => (value & mask) === network);
}

function number(address: string): number {
  let value = 0;
  for (const part of address.split('.')) value = (value << 8) | Number(part);
  return value;
}
