/**
 * Validates MessagePack before it is decoded. The decoder allocates arrays at their declared length, so a few
 * nested headers could cost gigabytes. This pass checks, without allocating, that all declared data is
 * present, that depth and value count are bounded, and that only the transport's types occur (nil, booleans,
 * numbers, UTF-8 strings, binary, arrays, maps with string keys).
 * https://github.com/msgpack/msgpack/blob/master/spec.md
 */
import { isUtf8 } from 'node:buffer';

/** Far deeper than any real message. */
export const MAX_DEPTH = 16;
/** Values per frame, including keys. Enough for 10,000 log entries of up to 16 values each. */
export const MAX_VALUES = 250_000;

/** Up to this length, a byte loop is faster than the native call. */
const SHORT_STRING_BYTES = 24;

/** Whether the bytes hold exactly one value within the limits above. Allocates almost nothing. */
export function isSafeToDecode(bytes: Uint8Array): boolean {
  const remainingStack: number[] = []; // Values remaining at each level.
  const inMapStack: boolean[] = []; // Whether each level is a map. A key is next if an even number remain.
  let depth = 0;
  let values = 0;
  let offset = 0;
  let remaining = 1;
  let inMap = false;

  for (;;) {
    while (remaining === 0) {
      if (depth === 0) return offset === bytes.length;
      depth--;
      remaining = remainingStack[depth] ?? 0;
      inMap = inMapStack[depth] ?? false;
    }
    if (++values > MAX_VALUES) return false;
    const isKey = inMap && remaining % 2 === 0;
    remaining--;
    const token = readToken(bytes, offset);
    if (token === null || (isKey && token.kind !== 'string')) return false;
    offset = token.next;
    if (token.kind !== 'array' && token.kind !== 'map') continue;

    const count = token.kind === 'map' ? token.count * 2 : token.count;
    if (count > bytes.length - offset || depth === MAX_DEPTH) return false;
    remainingStack[depth] = remaining;
    inMapStack[depth] = inMap;
    depth++;
    remaining = count;
    inMap = token.kind === 'map';
  }
}

type Token =
  | Readonly<{ kind: 'scalar' | 'string'; next: number }>
  | Readonly<{ kind: 'array' | 'map'; count: number; next: number }>;

/** Reads the value at `offset` (only the header of an array or map). Returns null if it is invalid. */
function readToken(bytes: Uint8Array, offset: number): Token | null {
  const head = bytes[offset];
  if (head === undefined) return null;
  if (head < 0x80 || head >= 0xe0) return scalar(bytes, offset + 1);
  if (head < 0x90) return container('map', head & 0x0f, offset + 1);
  if (head < 0xa0) return container('array', head & 0x0f, offset + 1);
  if (head < 0xc0) return text(bytes, offset + 1, head & 0x1f);
  switch (head) {
    case 0xc0: // nil
    case 0xc2: // false
    case 0xc3: // true
      return scalar(bytes, offset + 1);
    case 0xc4: // bin 8, 16, 32
    case 0xc5:
    case 0xc6: {
      const width = 1 << (head - 0xc4);
      return scalar(bytes, offset + 1 + width + lengthAt(bytes, offset + 1, width));
    }
    case 0xca: // float 32, 64
    case 0xcb:
      return scalar(bytes, offset + 1 + (head === 0xca ? 4 : 8));
    case 0xcc: // uint 8, 16, 32, 64
    case 0xcd:
    case 0xce:
    case 0xcf:
      return scalar(bytes, offset + 1 + (1 << (head - 0xcc)));
    case 0xd0: // int 8, 16, 32, 64
    case 0xd1:
    case 0xd2:
    case 0xd3:
      return scalar(bytes, offset + 1 + (1 << (head - 0xd0)));
    case 0xd9: // str 8, 16, 32
    case 0xda:
    case 0xdb: {
      const width = 1 << (head - 0xd9);
      return text(bytes, offset + 1 + width, lengthAt(bytes, offset + 1, width));
    }
    case 0xdc: // array 16, 32
    case 0xdd:
    case 0xde: // map 16, 32
    case 0xdf: {
      const width = head % 2 === 0 ? 2 : 4;
      return container(head < 0xde ? 'array' : 'map', lengthAt(bytes, offset + 1, width), offset + 1 + width);
    }
    default: // Extension types and 0xc1, which is never used.
      return null;
  }
}

function scalar(bytes: Uint8Array, next: number): Token | null {
  return next > bytes.length ? null : { kind: 'scalar', next };
}

function container(kind: 'array' | 'map', count: number, next: number): Token {
  return { kind, count, next };
}

function text(bytes: Uint8Array, start: number, length: number): Token | null {
  const end = start + length;
  if (end > bytes.length || !isValidUtf8(bytes, start, end)) return null;
  return { kind: 'string', next: end };
}

/** The decoder turns invalid UTF-8 into lone surrogates, which would not survive in a JSON file. */
function isValidUtf8(bytes: Uint8Array, start: number, end: number): boolean {
  if (end - start > SHORT_STRING_BYTES) return isUtf8(bytes.subarray(start, end));
  for (let offset = start; offset < end; offset++) {
    if ((bytes[offset] ?? 0) >= 0x80) return isUtf8(bytes.subarray(start, end));
  }
  return true;
}

/** Reads a big-endian length. Returns Infinity if it is truncated, so that later bounds checks fail. */
function lengthAt(bytes: Uint8Array, offset: number, width: number): number {
  if (offset + width > bytes.length) return Infinity;
  let length = 0;
  for (let n = 0; n < width; n++) length = length * 256 + (bytes[offset + n] ?? 0);
  return length;
}
