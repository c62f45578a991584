/**
 * Decodes a file of unknown encoding and reports the encoding it detected. Ambiguous input is rejected,
 * because a garbled name would be stored permanently.
 */
import { type FileMessage, fileMessage } from '../contract/file-issues.ts';
import { positionAt } from './csv.ts';

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';
export type Decoded =
  | Readonly<{ ok: true; text: string; encoding: Encoding }>
  | (Readonly<{ ok: false; line: number; column: number }> & Required<FileMessage>);

/** Bytes 0x80 to 0x9f of windows-1252. The five unassigned ones are spaces. */
const HIGH = '€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ';

/** Bytes scanned between yields. */
const BYTES_PER_STEP = 65_536;

/**
 * Incrementally decodes a file, dropping its byte order mark, or returns the position of the first invalid
 * byte. Uses UTF-16 if the mark says so, otherwise UTF-8, and windows-1252 only if no other reading is
 * plausible.
 */
export function* decodeSteps(bytes: Uint8Array): Generator<undefined, Decoded> {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return yield* utf16(bytes, 'utf-16le');
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return yield* utf16(bytes, 'utf-16be');
  try {
    return { ok: true, text: new TextDecoder('utf-8', { fatal: true }).decode(bytes), encoding: 'utf-8' };
  } catch {
    return yield* windows1252(bytes);
  }
}

const failure = (before: string, message: Required<FileMessage>): Decoded => ({
  ok: false,
  ...positionAt(before, before.length),
  ...message,
});

function* utf16(bytes: Uint8Array, encoding: 'utf-16le' | 'utf-16be'): Generator<undefined, Decoded> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const parts: string[] = [];
  const units: number[] = [];
  for (let offset = 2; offset + 1 < bytes.length; offset += 2) {
    units.push(view.getUint16(offset, encoding === 'utf-16le'));
    if (units.length < 4_096) continue;
    parts.push(String.fromCharCode(...units.splice(0)));
    yield;
  }
  const text = parts.join('') + String.fromCharCode(...units);
  const lone = text.isWellFormed() ? -1 : text.search(/\p{Surrogate}/u);
  if (lone >= 0) return failure(text.slice(0, lone), fileMessage('incompleteCharacter'));
  if (bytes.length % 2 === 1) return failure(text, fileMessage('truncatedCharacter'));
  return { ok: true, text, encoding };
}

function* windows1252(bytes: Uint8Array): Generator<undefined, Decoded> {
  const { invalidAt, hasMultiByte } = yield* scanUtf8(bytes);
  const before = (end: number) => new TextDecoder('utf-8').decode(bytes.subarray(0, end));
  if (hasMultiByte) return failure(before(invalidAt), fileMessage('mixedEncodings'));
  const parts: string[] = [];
  let part = '';
  for (const byte of bytes) {
    const character = byte >= 0x80 && byte < 0xa0 ? HIGH.charAt(byte - 0x80) : String.fromCharCode(byte);
    const control = byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d;
    if (control || (character === ' ') !== (byte === 0x20))
      return failure(parts.join('') + part, fileMessage('invalidByte', { byte }));
    part += character;
    if (part.length < 4_096) continue;
    parts.push(part);
    part = '';
    yield;
  }
  return { ok: true, text: parts.join('') + part, encoding: 'windows-1252' };
}

/** Finds the first invalid UTF-8 byte, and whether there is any valid multi-byte sequence. */
function* scanUtf8(
  bytes: Uint8Array,
): Generator<undefined, Readonly<{ invalidAt: number; hasMultiByte: boolean }>> {
  let offset = 0;
  let invalidAt = bytes.length;
  let hasMultiByte = false;
  let nextYield = BYTES_PER_STEP;
  while (offset < bytes.length) {
    if (offset >= nextYield) {
      nextYield = offset + BYTES_PER_STEP;
      yield;
    }
    const length = lengthAt(bytes, offset);
    if (length > 1) hasMultiByte = true;
    if (length === 0) invalidAt = Math.min(invalidAt, offset);
    offset += Math.max(1, length);
  }
  return { invalidAt, hasMultiByte };
}

/** The length of the UTF-8 sequence at `offset`, or 0 if it is invalid. */
function lengthAt(bytes: Uint8Array, offset: number): number {
  const first = bytes[offset] ?? 0;
  if (first < 0x80) return 1;
  const length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc2 || first > 0xf4 || offset + length > bytes.length) return 0;
  for (let i = 1; i < length; i++) {
    const byte = bytes[offset + i] ?? 0;
    if (byte < 0x80 || byte > 0xbf) return 0;
  }
  const second = bytes[offset + 1] ?? 0;
  // Reject overlong encodings, surrogates and code points above U+10FFFF.
  if ((first === 0xe0 && second < 0xa0) || (first === 0xed && second > 0x9f)) return 0;
  return (first === 0xf0 && second < 0x90) || (first === 0xf4 && second > 0x8f) ? 0 : length;
}
