/** Builds the queries for printers, and reads the answers. Pure; never throws on network input. */
import { type Answer, decode, encode } from 'dns-packet';
import { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import { hostOf } from '#shared/drivers/address.ts';
import { checkPacket } from '../../cluster/discovery/packet-check.ts';
import { type Discovery, httpUrl } from '../drivers/discovery.ts';
import { DRIVERS } from '../drivers/drivers.ts';

const MDNS_MATCHERS = [...DRIVERS].flatMap(([kind, { discovery }]) =>
  discovery?.mdns ? { kind, ...discovery.mdns } : [],
);
export const SSDP_MATCHERS = [...DRIVERS].flatMap(([kind, { discovery }]) =>
  discovery?.ssdp ? { kind, ...discovery.ssdp } : [],
);

export type UdpMatcher = NonNullable<Discovery['udp']>[number] & Readonly<{ kind: string }>;
export const UDP_MATCHERS: readonly UdpMatcher[] = [...DRIVERS].flatMap(
  ([kind, { discovery }]) => discovery?.udp?.map((matcher) => ({ kind, ...matcher })) ?? [],
);

export const SSDP_GROUP = '239.255.255.250';
const MAX_ANSWER_BYTES = 2048;

export const mdnsQuery = (): Buffer =>
  encode({ type: 'query', questions: MDNS_MATCHERS.map(({ service }) => ({ type: 'PTR', name: service })) });

export const ssdpQuery = (type: string, port: number): Buffer =>
  Buffer.from(
    `M-SEARCH * HTTP/1.1\r\nHOST: ${SSDP_GROUP}:${port}\r\nMAN: "ssdp:discover"\r\nMX: 1\r\nST: ${type}\r\n\r\n`,
  );

/** Returns the printers in an mDNS response from the IPv4 address `sender`. */
export function readMdns(bytes: Buffer, sender: string): DiscoveredPrinter[] {
  const records = decodeResponse(bytes);
  return records.flatMap((record) => {
    const matcher = MDNS_MATCHERS.find(({ service }) => record.name.endsWith(`.${service}`));
    if (matcher === undefined || record.type !== 'SRV' || record.ttl === 0 || record.data.port === 0)
      return [];
    const texts = records.flatMap((txt) => (txt.type === 'TXT' && txt.name === record.name ? txt.data : []));
    const fields = toFields(texts.map(String), '=');
    if (matcher.ignores?.(fields)) return [];
    const addresses = records
      .flatMap((a) => (a.type === 'A' && a.name === record.data.target ? a.data : []))
      .filter((address) => !/^(127|0)\./.test(address));
    // The sender is a router if it relays mDNS from another subnet.
    const host = addresses.includes(sender) ? sender : (addresses[0] ?? sender);
    const url = httpUrl(host, record.data.port, fields.get('path') ?? fields.get('route_prefix') ?? '');
    return validated(matcher.kind, {
      url,
      name: record.name.slice(0, -matcher.service.length - 1),
      serial: null,
      ...announcedId(fields.get('uuid')),
    });
  });
}

/** Returns the printer in an SSDP response or notification. Its host is always `sender`. */
export function readSsdp(bytes: Buffer, sender: string): DiscoveredPrinter[] {
  if (bytes.length > MAX_ANSWER_BYTES) return [];
  const [start = '', ...lines] = bytes.toString().split('\n');
  const headers = toFields(lines, ':');
  if (!/^(NOTIFY |HTTP\/1\.1 200)/.test(start) || headers.get('nts') === 'ssdp:byebye') return [];
  const uuid = /^uuid:([^:]+)/.exec(headers.get('usn') ?? '')?.[1];
  return SSDP_MATCHERS.flatMap(({ kind, read }) => {
    const printer = read(headers, sender);
    return printer === null ? [] : validated(kind, { ...printer, ...announcedId(uuid) });
  });
}

/** Returns the printer in an answer to a maker's own query. One that names another host than `sender` is ignored. */
export function readUdp({ kind, read }: UdpMatcher, bytes: Buffer, sender: string): DiscoveredPrinter[] {
  if (bytes.length > MAX_ANSWER_BYTES) return [];
  try {
    const printer = read(bytes, sender);
    if (printer === null || hostOf(printer.url) !== sender) return [];
    const serial = DiscoveredPrinter.shape.serial.catch(null).parse(printer.serial);
    return validated(kind, { ...printer, serial });
  } catch {
    return [];
  }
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

const announcedId = (id?: string) => (id && DiscoveredPrinter.shape.id.safeParse(id).success ? { id } : {});

function validated(kind: string, printer: Omit<DiscoveredPrinter, 'kind'>): DiscoveredPrinter[] {
  const name = printer.name.slice(0, 80).replace(/\p{C}/gu, '').trim();
  const { data } = DiscoveredPrinter.safeParse({ ...printer, kind, name });
  return data === undefined ? [] : [data];
}
