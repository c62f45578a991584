/**
 * Moonraker trusts a client without a key only under its own host name or addresses, and refuses a name from the
 * router, such as `voron.lan` (`_check_host_authorized` in its `authorization.py`).
 */
import { lookup } from 'node:dns/promises';
import { DriverError } from '../driver.ts';
import { HttpClient, type HttpOptions } from '../http.ts';

/** The same URL with its IP address, if that would get past the refusal. A certificate needs the name. */
async function byAddress(options: HttpOptions): Promise<string | null> {
  const url = new URL(options.url);
  if (url.protocol !== 'http:') return null;
  // Only the traceback gives the reason.
  const { body } = await new HttpClient(options).request('GET', '/server/info', { keepAlive: false });
  if (!body.includes('Unauthorized Host')) return null;
  // Moonraker listens on IPv4 by default.
  const { address, family } = await lookup(url.hostname, { order: 'ipv4first' });
  url.hostname = family === 6 ? `[${address}]` : address;
  return url.href;
}

/** Calls `open` with the address as it was entered, and again with the IP address if Moonraker refuses the name. */
export async function underAcceptedHost<T>(
  options: HttpOptions,
  open: (url: string) => Promise<T>,
): Promise<T> {
  try {
    return await open(options.url);
  } catch (error) {
    const isRefused = error instanceof DriverError && error.code === 'keyMissing';
    const url = isRefused ? await byAddress(options).catch(() => null) : null;
    if (url === null) throw error;
    return open(url);
  }
}
