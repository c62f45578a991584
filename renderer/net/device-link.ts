/** Handles a device token link opened in a browser that is already authenticated. */

/**
 * Returns the URL of the page that exchanges the token and strips it from the address bar, or null if there
 * is no token. Only the HTTPS (LAN) listener serves that page.
 */
export function getDeviceRedirect({ protocol, hash }: Pick<Location, 'protocol' | 'hash'>): string | null {
  return protocol === 'https:' && hash.startsWith('#token=') ? `/device${hash}` : null;
}
