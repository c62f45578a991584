/**
 * Encodes mdns-js packets with dns-packet. The encoder of mdns-js (dns-js) stops at 512 bytes, splits TXT values at
 * dots and cannot point more than 255 bytes back.
 */
import type { DNSPacket, PacketRecord } from 'dns-js';
import { type Answer, AUTHORITATIVE_ANSWER, encode } from 'dns-packet';
import { HEADER_BYTES, IN, Type } from './dns.ts';

export type ResponseOptions = Readonly<{
  /** In seconds. 0 withdraws the announcement. */
  ttl: number;
  /** This machine's address on the interface, the only one advertised there. Null for none. */
  address: string | null;
}>;

/** Compression pointer to the name of the first question. */
const QUESTION = Buffer.from([0xc0, HEADER_BYTES]);

/** An answer that the querier already has. */
export type KnownAnswer = Readonly<{
  instance: string;
  /** Remaining TTL in seconds. */
  ttl: number;
}>;

/** Small enough to avoid fragmentation. */
const MAX_QUERY_BYTES = 1_440;

/** Offset of the answer count in the header (RFC 1035 §4.1.1). */
const ANCOUNT_OFFSET = 6;

/** Encodes a browse query with as many known answers as fit. Peers listed there do not reply (RFC 6762 §7.1). */
export function encodeQuery(packet: DNSPacket, known: readonly KnownAnswer[] = []): Buffer {
  const query = encode({
    type: 'query',
    questions: packet.question.map(({ name }) => ({ name, type: 'PTR' })),
  });
  const answers: Buffer[] = [];
  let size = query.length;
  for (const answer of known.map(encodeKnownAnswer)) {
    size += answer.length;
    if (size > MAX_QUERY_BYTES) break;
    answers.push(answer);
  }
  query.writeUInt16BE(answers.length, ANCOUNT_OFFSET);
  return Buffer.concat([query, ...answers]);
}

/** Encoded by hand because dns-packet does not compress names: only 19 peers would fit in a query instead of 48. */
function encodeKnownAnswer({ instance, ttl }: KnownAnswer): Buffer {
  const label = Buffer.from(instance);
  const data = Buffer.concat([Buffer.of(label.length), label, QUESTION]);
  const fields = Buffer.alloc(10);
  fields.writeUInt16BE(Type.PTR, 0);
  fields.writeUInt16BE(IN, 2);
  fields.writeUInt32BE(ttl, 4);
  fields.writeUInt16BE(data.length, 8);
  return Buffer.concat([QUESTION, fields, data]);
}

/** Encodes an announcement for one network interface. */
export function encodeResponse(packet: DNSPacket, { ttl, address }: ResponseOptions): Buffer {
  const target = packet.answer.find(({ type }) => type === Type.SRV)?.target;
  return encode({
    type: 'response',
    flags: AUTHORITATIVE_ANSWER,
    answers: packet.answer.map((record) => toAnswer(record, ttl)),
    additionals:
      address === null || target === undefined
        ? []
        : [{ type: 'A', name: target, ttl, flush: true, data: address }],
  });
}

function toAnswer({ type, name, data, port = 0, target = '' }: PacketRecord, ttl: number): Answer {
  switch (type) {
    case Type.PTR:
      // Peers have PTR records of the same name, which must not be flushed (RFC 6762 §10.2).
      return { type: 'PTR', name, ttl, data: typeof data === 'string' ? data : '' };
    case Type.SRV:
      return { type: 'SRV', name, ttl, flush: true, data: { port, target } };
    case Type.TXT: {
      const pairs = Object.entries(data ?? {}).map(([key, value]) => `${key}=${value}`);
      return { type: 'TXT', name, ttl, flush: true, data: pairs };
    }
    default:
      throw new TypeError(`Cannot announce a record of type ${type}`);
  }
}
