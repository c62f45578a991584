/** This machine's names and addresses on the LAN, and rate-limit keys for client addresses. */
import { hostname, networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import { likeliestFirst } from '../../network-cards.ts';

export type MachineNames = Readonly<{
  /** Of its network cards, IPv4 first; none that needs a zone, since no URL can name one. */
  addresses: readonly string[];
  /** Lower case: what it calls itself, and the same as mDNS has it. */
  names: readonly string[];
}>;

type Interfaces = Readonly<
  Partial<Record<string, readonly Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>>
>;

/** The names of now: a machine may get other addresses at any time. Pure, given both. */
export function machineNames(
  interfaces: Interfaces = networkInterfaces(),
  host: string = hostname(),
): MachineNames {
  const cards = likeliestFirst(interfaces).filter(
    ({ address, internal }) => !internal && !/^fe[89ab]/i.test(address),
  );
  const byFamily = (family: string) =>
    cards.filter((card) => card.family === family).map(({ address }) => address.toLowerCase());
  const own = host.toLowerCase();
  const isNamed = isDnsName(own) && own !== 'localhost';
  const names = isNamed ? [...new Set([own, `${own.split('.', 1)[0] ?? ''}.local`])] : [];
  return { addresses: [...new Set([...byFamily('IPv4'), ...byFamily('IPv6')])], names };
}

/** Letters, digits and hyphens (RFC 1123 §2.1), and no IPv4 address. */
function isDnsName(name: string): boolean {
  const label = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?';
  return name.length <= 253 && new RegExp(`^${label}(\\.${label})*$`).test(name) && !/(^|\.)\d+$/.test(name);
}

/** An IPv4 address as it is known on its own, where a socket for both families tells it as IPv6. */
export function plainAddress(address: string): string {
  const bare = address.split('%', 1)[0] ?? '';
  return /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(bare)?.[1] ?? bare.toLowerCase();
}

/** An IPv4 address; of an IPv6 one the first 64 bits, since a machine has the rest to itself (RFC 4291 §2.5.4). */
export function networkOf(address: string): string {
  const plain = plainAddress(address);
  if (!plain.includes(':')) return plain;
  const [left = '', right] = plain.split('::');
  const groups = left === '' ? [] : left.split(':');
  const after = right === undefined || right === '' ? [] : right.split(':');
  const missing = right === undefined ? 0 : Math.max(0, 8 - groups.length - after.length);
  const whole = [...groups, ...Array.from({ length: missing }, () => '0'), ...after];
  return `${whole
    .slice(0, 4)
    .map((group) => group.replace(/^0+(?=.)/, ''))
    .join(':')}::/64`;
}
