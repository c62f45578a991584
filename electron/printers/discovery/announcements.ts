/** Builds the mDNS and SSDP queries for printers, and reads the answers. Pure; never throws on network input. */
import { type Answer, decode, encode } from 'dns-packet';
import { DiscoveredPrinter } from '../../../shared/contract/printer-discovery.ts';
import { checkPacket } from '../../cluster/discovery/packet-check.ts';

const MDNS_KINDS = ['moonraker', 'octoprint', 'prusalink'] as const;
const serviceOf = (kind: string) => `_${kind}._tcp.local`;

export const SSDP_GROUP = '239.255.255.250';
export const SSDP_TYPES = {
  bambu: 'urn:bambulab-com:device:3dprinter:1',
  moonraker: 'urn:arksine.github.io:device:Moonraker:1',
  octoprint: 'upnp:rootdevice',
} as const;

/** The path of the UPnP description identifies these servers, so it never has to be fetched. */
const DESCRIPTION_PATHS = [
  ['moonraker', '/server/zeroconf/ssdp'],
  ['octoprint', '/plugin/discovery/discovery.xml'],
] as const;
const MAX_SSDP_BYTES = 2048;

export const mdnsQuery = (): Buffer =>
  encode({ type: 'query', questions: MDNS_KINDS.map((kind) => ({ type: 'PTR', name: serviceOf(kind) })) });

export const ssdpQuery = (type: string, port: number): Buffer =>
  Buffer.from(
    `M-SEARCH * HTTP/1.1\r\nHOST: ${SSDP_GROUP}:${port}\r\nMAN: "ssdp:discover"\r\nMX: 1\r\nST: ${type}\r\n\r\n`,
  );

/** Returns the printers in an mDNS response from the IPv4 address `sender`. */
export function readMdns(bytes: Buffer, sender: string): DiscoveredPrinter[] {
  const records = decodeResponse(bytes);
  return records.flatMap((record) => {
    const kind = MDNS_KINDS.find((candidate) => record.name.endsWith(`.${serviceOf(candidate)}`));
    if (kind === undefined || record.type !== 'SRV' || record.ttl === 0 || record.data.port === 0) return [];
    const texts = records.flatMap((txt) => (txt.type === 'TXT' && txt.name === record.name ? txt.data : []));
    const fields = toFields(texts.map(String), '=');
    // Prusa's resin printers announce themselves as OctoPrint.
    if (fields.get('model')?.startsWith('SL1') === true) return [];
    const addresses = records
      .flatMap((a) => (a.type === 'A' && a.name === record.data.target ? a.data : []))
      .filter((address) => !/^(127|0)\./.test(address));
    // The sender is a router if it relays mDNS from another subnet.
    const host = addresses.includes(sender) ? sender : (addresses[0] ?? sender);
    const url = httpUrl(host, record.data.port, fields.get('path') ?? fields.get('route_prefix') ?? '');
    return validated({ kind, url, name: record.name.slice(0, -serviceOf(kind).length - 1), serial: null });
  });
}

/** Returns the printer in an SSDP response or notification. Its host is always `sender`. */
export function readSsdp(bytes: Buffer, sender: string): DiscoveredPrinter[] {
  if (bytes.length > MAX_SSDP_BYTES) return [];
  const [start = '', ...lines] = bytes.toString().split('\n');
  const headers = toFields(lines, ':');
  if (!/^(NOTIFY |HTTP\/1\.1 200)/.test(start) || headers.get('nts') === 'ssdp:byebye') return [];
  if ((headers.get('nt') ?? headers.get('st')) === SSDP_TYPES.bambu) {
    const serial = DiscoveredPrinter.shape.serial.catch(null).parse(headers.get('usn'));
    const name = headers.get('devname.bambu.com') ?? '';
    return validated({ kind: 'bambu', url: `mqtts://${sender}`, name, serial });
  }
  const location = headers.get('location') ?? '';
  if (!location.startsWith('http://') || !URL.canParse(location)) return [];
  const { port, pathname } = new URL(location);
  return DESCRIPTION_PATHS.filter(([, path]) => pathname.endsWith(path)).flatMap(([kind, path]) => {
    const url = httpUrl(sender, Number(port || 80), pathname.slice(0, -path.length));
    return validated({ kind, url, name: '', serial: null });
  });
}

function decodeResponse(bytes: Buffer): Answer[] {
  if (!['ours', 'foreign'].includes(checkPacket(bytes))) return [];
  try {
    const { type, answers = [], additionals = [] } = decode(bytes);
    return type === 'response' ? [...answers, ...additionals] : [];
  } catch {
    return [];
  }
}

/** Keys are converted to lower case. */
function toFields(lines: readonly string[], separator: string): Map<string, string> {
  return new Map(
    lines.map((line) => {
      const [key = '', ...value] = line.split(separator);
      return [key.toLowerCase(), value.join(separator).trim()];
    }),
  );
}

function httpUrl(host: string, port: number, path: string): string {
  const segments = path.split('/').filter((segment) => /^\w[\w.-]*$/.test(segment));
  return [`http://${host}${port === 80 ? '' : `:${port}`}`, ...segments].join('/');
}

function validated(printer: DiscoveredPrinter): DiscoveredPrinter[] {
  const name = printer.name.slice(0, 80).replace(/\p{C}/gu, '').trim();
  const { data } = DiscoveredPrinter.safeParse({ ...printer, name });
  return data === undefined ? [] : [data];
}
