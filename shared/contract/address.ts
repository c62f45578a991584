import { LISTENERS } from './network.ts';

/** A workstation's listen address. */
export type Address = Readonly<{ host: string; port: number }>;

/** Formats as in a URL, with brackets around IPv6 hosts (RFC 3986 §3.2.2). */
export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Parses `host`, `host:port` or `[v6]:port`. Returns null for anything else. */
export function parsePeerAddress(text: string): Address | null {
  const [, bracketed, plain, digits] =
    /^(?:\[([^\]\s]+)\]|([^\s:/@]+))(?::(\d{1,5}))?$/.exec(text.trim()) ?? [];
  const host = bracketed ?? plain;
  const port = digits === undefined ? LISTENERS.peers.port : Number(digits);
  return host !== undefined && host.length <= 255 && port >= 1 && port <= 65_535 ? { host, port } : null;
}
