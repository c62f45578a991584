/** DNS constants used by discovery (RFC 1035, 6762, 6763). */
import { LISTENERS } from '#shared/contract/network.ts';

/** The mDNS multicast group and port. */
export const GROUP = '224.0.0.251';
export const MDNS_PORT = LISTENERS.mdns.port;

/** The service type of workstations, without and with its domain. */
export const SERVICE_TYPE = '_printraft._tcp';
export const SERVICE = `${SERVICE_TYPE}.local`;
/** Name for service type enumeration (RFC 6763 §9). */
export const ALL_SERVICES = '_services._dns-sd._udp.local';

export const Type = {
  A: 1,
  NS: 2,
  CNAME: 5,
  SOA: 6,
  PTR: 12,
  MX: 15,
  TXT: 16,
  AAAA: 28,
  SRV: 33,
  OPT: 41,
  TLSA: 52,
  ANY: 255,
} as const;

/** The internet class. */
export const IN = 1;

/** QR and AA, set on every response (RFC 6762 §18). */
export const RESPONSE_FLAGS = 0x8400;

export const HEADER_BYTES = 12;
/** Maximum size in bytes of a label, and of a whole name including length bytes (RFC 1035 §2.3.4). */
export const MAX_LABEL = 63;
export const MAX_NAME = 255;

/** Whether `name` is our service or one of its instances. */
export function isServiceName(name: string): boolean {
  return name === SERVICE || name.endsWith(`.${SERVICE}`);
}
