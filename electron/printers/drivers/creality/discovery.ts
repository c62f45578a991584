/** Each printer has an mDNS service type of its own, `_Creality-SERIAL._udp`, so Creality Print asks for all types. */
import { decode, encode } from 'dns-packet';
import { checkPacket } from '../../../cluster/discovery/packet-check.ts';
import type { Discovery } from '../discovery.ts';

const ALL_TYPES = '_services._dns-sd._udp.local';

const query = encode({ type: 'query', questions: [{ type: 'PTR', name: ALL_TYPES }] });
// The top bit of the class asks for a direct answer (RFC 6762 §5.4).
query.writeUInt16BE(0x8001, query.length - 2);

function read(bytes: Buffer, sender: string) {
  if (!['ours', 'foreign'].includes(checkPacket(bytes))) return null;
  const isPrinter = decode(bytes).answers?.some(
    (record) => record.type === 'PTR' && record.name === ALL_TYPES && /^_Creality-/i.test(record.data),
  );
  return isPrinter ? { url: `ws://${sender}`, name: '', serial: null } : null;
}

export const crealityDiscovery: Discovery = { udp: [{ port: 5353, group: '224.0.0.251', query, read }] };
