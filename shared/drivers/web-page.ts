import { hostOf } from './address.ts';
import type { Manifest } from './manifest.ts';

/** The printer's own web page, or null. `url` must be normalised, which leaves no room for a key or a password. */
export function webPageOf({ webPage }: Pick<Manifest, 'webPage'>, url: string): string | null {
  if (webPage !== undefined && url.startsWith('ws:')) return `http://${hostOf(url)}`;
  const [, host, port] = /^(https?:\/\/[^/]+?)(?::(\d+))?(?:\/|$)/.exec(url) ?? [];
  if (webPage === undefined || host === undefined) return null;
  return webPage.apiPorts?.includes(Number(port)) ? host : url;
}
