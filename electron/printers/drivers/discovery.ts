/** How a driver's printers announce themselves. `electron/printers/discovery/` sends the queries and validates the results. */
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';

/** TXT entries or SSDP headers, with keys in lower case. They come from the network, unchecked. */
type Fields = ReadonlyMap<string, string>;
type ReadSsdp = (headers: Fields, sender: string) => Omit<DiscoveredPrinter, 'kind'> | null;
/** Gets unchecked bytes, and may throw if they are malformed. The address must be on `sender`. */
type ReadDatagram = (bytes: Buffer, sender: string) => Omit<DiscoveredPrinter, 'kind'> | null;

export type Discovery = Readonly<{
  /** An HTTP service, such as `_example._tcp.local`. `ignores` recognises other devices that use the name. */
  mdns?: Readonly<{ service: string; ignores?: (txt: Fields) => boolean }>;
  /** `port` is where the printers also announce themselves, besides 1900. `read` gets every message, of any type. */
  ssdp?: Readonly<{ type: string; port?: number; read: ReadSsdp }>;
  /** A maker's own protocol: `query` goes to `port` of the multicast `group`, or else is broadcast. */
  udp?: readonly Readonly<{ port: number; group?: string; query: string | Uint8Array; read: ReadDatagram }>[];
  /** Other printers imitate this kind, so another kind at the same address takes precedence. */
  isImitated?: boolean;
}>;

export function httpUrl(host: string, port: number, path: string): string {
  const segments = path.split('/').filter((segment) => /^\w[\w.-]*$/.test(segment));
  return [`http://${host}${port === 80 ? '' : `:${port}`}`, ...segments].join('/');
}

/** Recognises a server by the path of its UPnP description, which therefore never has to be fetched. */
export const byDescriptionPath =
  (path: string): ReadSsdp =>
  (headers, sender) => {
    const location = headers.get('location') ?? '';
    if (!location.startsWith('http://') || !URL.canParse(location)) return null;
    const { port, pathname } = new URL(location);
    if (!pathname.endsWith(path)) return null;
    return {
      url: httpUrl(sender, Number(port || 80), pathname.slice(0, -path.length)),
      name: '',
      serial: null,
    };
  };
