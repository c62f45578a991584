/**
 * Checks that a datagram is safe to pass to dns-js, the parser of mdns-js. dns-js follows compression
 * pointers without limit (18 bytes can hang it) and ignores the declared length of some records, misreading
 * everything after them. It reads any packet accepted here exactly as this check does. Pure.
 */
import { sumBy } from '#shared/lib/arrays.ts';
import { ALL_SERVICES, HEADER_BYTES, isServiceName, MAX_LABEL, MAX_NAME, Type } from './dns.ts';

export type PacketFault =
  | 'packet too long'
  | 'packet too short'
  | 'neither query nor answer'
  | 'too many records'
  | 'bad name'
  | 'record beyond the packet'
  | 'bytes behind the last record'
  | 'record of another shape';

/** `ours`: concerns our service and is safe to parse. `foreign`: well-formed but unrelated. */
export type PacketVerdict = 'ours' | 'foreign' | PacketFault;

/** RFC 6762 §17. */
const MAX_BYTES = 9000;
const MAX_QUESTIONS = 32;
const MAX_RECORDS = 192;
/**
 * The most compression pointers in a name. Real names need one or two, and pointers cost time but do not count towards
 * the length limit.
 */
const MAX_POINTERS = 16;
/** dns-js mistakes a larger TXT string length for a pointer. */
const MAX_TEXT = 0xbf;
/** Opcode and response code: zero in multicast DNS (RFC 6762 §18). */
const CODES_MASK = 0x780f;

/**
 * Returns how many questions and records `checkPacket` and the parser would read, according to the header.
 */
export function countRecords(bytes: Buffer): number {
  if (bytes.length < HEADER_BYTES) return 0;
  const claimed = sumBy([4, 6, 8, 10], (offset) => bytes.readUInt16BE(offset));
  // A packet that declares more is rejected before any record is read.
  return claimed > MAX_QUESTIONS + MAX_RECORDS ? 0 : claimed;
}

/** Validates a raw datagram in time linear in its size. */
export function checkPacket(bytes: Buffer): PacketVerdict {
  if (bytes.length > MAX_BYTES) return 'packet too long';
  if (bytes.length < HEADER_BYTES) return 'packet too short';
  if ((bytes.readUInt16BE(2) & CODES_MASK) !== 0) return 'neither query nor answer';
  const questions = bytes.readUInt16BE(4);
  const records = bytes.readUInt16BE(6) + bytes.readUInt16BE(8) + bytes.readUInt16BE(10);
  if (questions > MAX_QUESTIONS || records > MAX_RECORDS) return 'too many records';

  let offset = HEADER_BYTES;
  let ours = false;
  // Compression never splits a label, so this search avoids decoding names in most packets.
  const mayBeOurs = bytes.includes('_printraft') || bytes.includes('_services');
  let isParsable = true;
  for (let n = 0; n < questions + records; n += 1) {
    const name = readName(bytes, offset, mayBeOurs);
    if (name === null) return 'bad name';
    ours ||= isServiceName(name.text) || (n < questions && name.text === ALL_SERVICES);
    offset = name.end + (n < questions ? 4 : 10);
    if (offset > bytes.length) return 'record beyond the packet';
    const type = bytes.readUInt16BE(name.end);
    const recordClass = bytes.readUInt16BE(name.end + 2);
    isParsable &&= type !== 0 && recordClass !== 0;
    if (n < questions) continue;
    const start = offset;
    offset += bytes.readUInt16BE(start - 2);
    if (offset > bytes.length) return 'record beyond the packet';
    isParsable &&= isValidRecordData(bytes, type, start, offset);
  }
  if (offset !== bytes.length) return 'bytes behind the last record';
  if (!ours) return 'foreign';
  return isParsable ? 'ours' : 'record of another shape';
}

type Name = Readonly<{ text: string; end: number }>;

/**
 * Reads the name at `from` and returns where it ends, with its text if `decode` is set. Returns null if it
 * violates RFC 1035 §3.1 or §4.1.4.
 */
function readName(bytes: Buffer, from: number, decode = false): Name | null {
  const labels: string[] = [];
  let offset = from;
  let end = -1;
  /** Start of the current run of labels. A pointer must point before it, which rules out loops. */
  let run = from;
  let length = 1;
  for (let pointers = 0; ;) {
    const head = bytes[offset];
    if (head === undefined) return null;
    if (head === 0) return { text: labels.join('.'), end: end < 0 ? offset + 1 : end };
    if (head >= 0xc0) {
      const low = bytes[offset + 1];
      if (low === undefined) return null;
      const target = ((head & 0x3f) << 8) | low;
      pointers += 1;
      if (target >= run || target < HEADER_BYTES || pointers > MAX_POINTERS) return null;
      if (end < 0) end = offset + 2;
      offset = target;
      run = target;
      continue;
    }
    length += head + 1;
    if (head > MAX_LABEL || length > MAX_NAME || offset + 1 + head > bytes.length) return null;
    if (decode) labels.push(bytes.toString('utf8', offset + 1, offset + 1 + head));
    offset += 1 + head;
  }
}

/**
 * Whether dns-js, which ignores the declared length for most types, would stop exactly at the end of the
 * record.
 */
function isValidRecordData(bytes: Buffer, type: number, start: number, end: number): boolean {
  const size = end - start;
  switch (type) {
    case Type.A:
      return size === 4;
    case Type.AAAA:
      return size === 16;
    case Type.NS:
    case Type.CNAME:
    case Type.PTR:
      return readName(bytes, start)?.end === end;
    case Type.MX:
      return size > 2 && readName(bytes, start + 2)?.end === end;
    case Type.SRV:
      return size > 6 && readName(bytes, start + 6)?.end === end;
    case Type.SOA: {
      const primary = readName(bytes, start);
      const admin = primary && readName(bytes, primary.end);
      return admin !== null && admin.end + 20 === end;
    }
    case Type.TXT:
      return isValidTxt(bytes, start, end);
    case Type.OPT:
      // dns-js reads the bytes after an empty OPT record as an option.
      return size === 0 ? end === bytes.length : size >= 4 && bytes.readUInt16BE(start + 2) === size - 4;
    case Type.TLSA:
      return size >= 3;
    default:
      return true;
  }
}

function isValidTxt(bytes: Buffer, start: number, end: number): boolean {
  if (end - start === 1) return bytes[start] === 0;
  let offset = start;
  while (offset < end) {
    const length = bytes[offset];
    // dns-js stops at an empty string.
    if (length === undefined || length === 0 || length > MAX_TEXT) return false;
    offset += 1 + length;
  }
  return offset === end && end > start;
}
