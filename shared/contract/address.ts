/** As written in a URL, and as people may type it: brackets around IPv6 (RFC 3986 §3.2.2). */
export function formatAddress({ host, port }: Readonly<{ host: string; port: number }>): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
