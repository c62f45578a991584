/** Where a workstation listens, as people read and type it. */
export type Address = Readonly<{ host: string; port: number }>;

/** Where workstations listen for each other unless told otherwise. */
const LINK_PORT = 7100;

/** As written in a URL: brackets around IPv6 (RFC 3986 §3.2.2). */
export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** From `host`, `host:port` or `[v6]:port`; null where it is none of these. */
export function readLinkAddress(text: string): Address | null {
  const [, bracketed, plain, digits] =
    /^(?:\[([^\]\s]+)\]|([^\s:/@]+))(?::(\d{1,5}))?$/.exec(text.trim()) ?? [];
  const host = bracketed ?? plain;
  const port = digits === undefined ? LINK_PORT : Number(digits);
  return host !== undefined && host.length <= 255 && port >= 1 && port <= 65_535 ? { host, port } : null;
}
