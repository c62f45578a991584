/** Finds the G-code in a file, by its content rather than its name. */
import { inflateSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { HeatshrinkDecoder } from 'heatshrink-ts';

const MAX_GCODE_BYTES = 2 ** 29;
const ARCHIVED_GCODE = /^\/?(?:Metadata\/plate_(\d+)|3D\/model)\.gcode$/;

/**
 * Returns the G-code of a text file, a 3MF, a UFP or binary G-code. It is empty if the file is damaged.
 * @param plate a 3MF's plate, counted from 1. The default is the first in the archive.
 * @returns null if the 3MF has other plates, but not this one
 */
export function unpackGcode(content: Buffer, plate?: number): Buffer | null {
  const magic = content.toString('latin1', 0, 4);
  try {
    if (magic === 'PK\x03\x04') return fromArchive(content, plate);
    return magic === 'GCDE' ? fromBinary(content) : content;
  } catch {
    return Buffer.alloc(0);
  }
}

function fromArchive(content: Buffer, plate: number | undefined): Buffer | null {
  const plates: number[] = [];
  const files = unzipSync(content, {
    filter({ name, originalSize }) {
      const match = ARCHIVED_GCODE.exec(name);
      if (match === null || originalSize > MAX_GCODE_BYTES) return false;
      plates.push(Number(match[1] ?? 1));
      return plate === undefined ? plates.length === 1 : plates.at(-1) === plate;
    },
  });
  const [gcode] = Object.values(files);
  if (gcode) return Buffer.from(gcode.buffer, gcode.byteOffset, gcode.length);
  return plates.length > 0 ? null : Buffer.alloc(0);
}

const GCODE_BLOCK = 1;
const THUMBNAIL_BLOCK = 5;

/** See https://github.com/prusa3d/libbgcode/blob/main/doc/specifications.md. */
function fromBinary(content: Buffer): Buffer {
  const checksumBytes = content.readUInt16LE(8) === 0 ? 0 : 4;
  const parts: Uint8Array[] = [];
  for (let at = 10; at < content.length;) {
    const type = content.readUInt16LE(at);
    const compression = content.readUInt16LE(at + 2);
    const parameters = at + (compression === 0 ? 8 : 12);
    const start = parameters + (type === THUMBNAIL_BLOCK ? 6 : 2);
    const end = start + content.readUInt32LE(parameters - 4);
    if (type === GCODE_BLOCK) {
      const data = decompress(content.subarray(start, end), compression);
      parts.push(content.readUInt16LE(parameters) === 0 ? data : unpackMeatPack(data));
    }
    at = end + checksumBytes;
  }
  return Buffer.concat(parts);
}

function decompress(data: Buffer, compression: number): Uint8Array {
  if (compression === 0) return data;
  if (compression === 1) return inflateSync(data, { maxOutputLength: MAX_GCODE_BYTES });
  // The decoder copies its output whenever that grows, so it is emptied often.
  const chunk = 256;
  const decoder = new HeatshrinkDecoder(compression === 2 ? 11 : 12, 4, chunk);
  const parts: Uint8Array[] = [];
  for (let at = 0; at < data.length; at += chunk) {
    decoder.process(data.subarray(at, at + chunk));
    parts.push(decoder.getOutput());
  }
  return Buffer.concat(parts);
}

const MEATPACK = { signal: 0xff, pack: 251, stop: 250, reset: 249, dropSpaces: 247, keepSpaces: 246 };
const WITH_SPACES = Buffer.from('0123456789. \nGX');
const WITHOUT_SPACES = Buffer.from('0123456789.E\nGX');

/** MeatPack holds two common characters in a byte, low half first. The value 15 stands for a whole byte that follows. */
function unpackMeatPack(data: Uint8Array): Uint8Array {
  const text = new Uint8Array(data.length * 2);
  let length = 0;
  let isPacked = false;
  let alphabet = WITH_SPACES;
  for (let at = 0; at < data.length;) {
    const byte = data[at++] ?? 0;
    if (byte === MEATPACK.signal && data[at] === MEATPACK.signal) {
      const command = data[at + 1];
      if (command === MEATPACK.pack) isPacked = true;
      if (command === MEATPACK.stop || command === MEATPACK.reset) isPacked = false;
      if (command === MEATPACK.dropSpaces) alphabet = WITHOUT_SPACES;
      if (command === MEATPACK.keepSpaces) alphabet = WITH_SPACES;
      at += 2;
    } else if (isPacked) {
      text[length++] = alphabet[byte & 15] ?? data[at++] ?? 0;
      text[length++] = alphabet[byte >> 4] ?? data[at++] ?? 0;
    } else {
      text[length++] = byte;
    }
  }
  return text.subarray(0, length);
}
