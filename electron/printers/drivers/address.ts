/** Keeps printer connections on this computer when anyone may set their address (`--no-auth`). */
import { lookup } from 'node:dns';
import { BlockList, type LookupFunction, isIP } from 'node:net';
import { DriverError } from './driver.ts';

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8);
LOOPBACK.addAddress('::1', 'ipv6');

const isLoopbackIp = (ip: string) => LOOPBACK.check(ip, isIP(ip) === 6 ? 'ipv6' : 'ipv4');

const lookupLoopback: LookupFunction = (name, options, callback) => {
  lookup(name, { ...options, all: true }, (error, addresses) => {
    if (error) return callback(error, []);
    const allowed = addresses.filter(({ address }) => isLoopbackIp(address));
    const [first] = allowed;
    if (first === undefined) callback(new DriverError('loopbackOnly'), []);
    else if (options.all === true) callback(null, allowed);
    else callback(null, first.address, first.family);
  });
};

/**
 * Returns socket options for `net`, `tls`, `http`, `ws` or `mqtt`. `hostname` may be a URL's, with brackets.
 * A forbidden IP address throws `loopbackOnly`. A name is checked as the socket resolves it, so that it cannot
 * change in between, and the socket then fails with the same error.
 */
export function guardedHost(
  hostname: string,
  loopbackOnly: boolean,
): { host: string; lookup?: LookupFunction } {
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  if (!loopbackOnly) return { host };
  if (isIP(host) !== 0 && !isLoopbackIp(host)) throw new DriverError('loopbackOnly');
  return { host, lookup: lookupLoopback };
}

/** Converts a socket's error. Only its code is kept as the detail, because messages can quote headers. */
export function networkError(error: unknown): DriverError {
  if (error instanceof DriverError) return error;
  const code = error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : '';
  if (code === 'ETIMEDOUT') return new DriverError('timeout');
  if (code === 'ERR_INVALID_CHAR') return new DriverError('wrongKey');
  return new DriverError(/^(HPE_|WS_ERR_|EPROTO$)/.test(code) ? 'badResponse' : 'unreachable', code);
}

export const isCertificateError = (error: unknown): boolean =>
  /CERT|SIGNATURE/.test(networkError(error).detail);
