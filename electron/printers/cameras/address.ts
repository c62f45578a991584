/** Stops a printer from using its camera address to reach services on this computer. */
import { lookup } from 'node:dns/promises';
import { BlockList, isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { guardedHost } from '../drivers/address.ts';
import { DriverError } from '../drivers/driver.ts';

export type AddressPolicy = Readonly<{
  loopbackOnly: boolean;
  /** The URL that an admin entered: the camera's own, or else the printer's. */
  configuredUrl: string;
}>;

const hostOf = (url: URL) => url.hostname.replace(/^\[(.*)\]$/, '$1');
const familyOf = (ip: string) => (isIP(ip) === 6 ? 'ipv6' : 'ipv4');

/** Includes the link-local range where cloud hosts serve their credentials. */
function isOwnIp(ip: string): boolean {
  const own = new BlockList();
  own.addSubnet('0.0.0.0', 8);
  own.addSubnet('127.0.0.0', 8);
  own.addSubnet('169.254.169.0', 24);
  own.addSubnet('::', 127, 'ipv6');
  for (const { address } of Object.values(networkInterfaces()).flatMap((infos) => infos ?? []))
    own.addAddress(address, familyOf(address));
  return own.check(ip, familyOf(ip));
}

/** Does not resolve names, because a printer answers for its own `.local` name. */
function namesThisComputer(host: string): boolean {
  const name = hostname().toLowerCase();
  return isIP(host) === 0 ? ['localhost', name, `${name}.local`].includes(host) : isOwnIp(host);
}

/**
 * Returns the IP address to connect to, or throws `refused` or `loopbackOnly`. This computer is allowed only if the
 * configured URL names it too.
 */
export async function resolveCamera(
  url: URL,
  { loopbackOnly, configuredUrl }: AddressPolicy,
): Promise<string> {
  const addresses = await lookup(hostOf(url), { all: true });
  // Camera servers often listen on IPv4 only.
  const ip = (addresses.find(({ family }) => family === 4) ?? addresses[0])?.address;
  if (ip === undefined) throw new DriverError('unreachable');
  if (isOwnIp(ip) && !namesThisComputer(hostOf(new URL(configuredUrl)))) throw new DriverError('refused');
  return guardedHost(ip, loopbackOnly).host;
}
