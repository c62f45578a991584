/** Derives this machine's usable network interfaces from the operating system's list. Pure. */
import type { NetworkInterfaceInfo } from 'node:os';
import { distinct } from '#shared/lib/arrays.ts';
import { physicalFirst } from '../../platform/interfaces.ts';

/** Maximum number of interfaces that get a socket. Containers and virtual machines can add dozens. */
export const MAX_INTERFACES = 16;

type Subnet = Readonly<{ network: number; mask: number }>;

/** An interface that is up and has an IPv4 address. */
export type NetworkInterface = Readonly<{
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

/** Lists the interfaces, with loopback last and only if requested. May return more than `MAX_INTERFACES`. */
export function listInterfaces(interfaces: Interfaces, loopback: boolean): readonly NetworkInterface[] {
  const ifaces = physicalFirst(interfaces).flatMap(
    ([name, infos = []]) => toNetworkInterface(name, infos) ?? [],
  );
  const internal = ifaces.filter((iface) => iface.internal);
  return [...ifaces.filter((iface) => !iface.internal), ...(loopback ? internal : [])];
}

function toNetworkInterface(name: string, infos: readonly NetworkInterfaceInfo[]): NetworkInterface | null {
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

/** Whether an IPv4 address is in one of the interface's subnets. */
export function isInSubnet(iface: NetworkInterface, address: string): boolean {
  const value = ipv4ToInt(address);
  return iface.subnets.some(({ network, mask }) => (value & mask) === network);
}

/** The addresses that reach every host on the interface. 255.255.255.255 would leave by the default route only. */
export function broadcastAddresses({ address, internal, subnets }: NetworkInterface): string[] {
  const addresses = subnets.map(({ network, mask }) => intToIpv4(network | ~mask));
  // Only Linux broadcasts on loopback.
  return distinct(internal ? [...addresses, address] : addresses);
}

const intToIpv4 = (value: number) => [24, 16, 8, 0].map((shift) => (value >>> shift) & 0xff).join('.');

function ipv4ToInt(address: string): number {
  let value = 0;
  for (const part of address.split('.')) value = (value << 8) | Number(part);
  return value;
}
