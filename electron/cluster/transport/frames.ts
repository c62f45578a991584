/**
 * Frames: a u32 big-endian length, then that many bytes of MessagePack. @msgpack/msgpack is plain
 * MessagePack in plain JavaScript: no extension types here, no generated code, no native addon.
 */
import { Decoder, Encoder } from '@msgpack/msgpack';
import { isSafeToDecode } from './msgpack-check.ts';

export const HEADER_BYTES = 4;
/** The encoder reuses its buffer. It is replaced after a larger message, to release the memory. */
const MAX_RETAINED_BYTES = 2 * 1024 * 1024;

let encoder = newEncoder();
const decoder = new Decoder();

function newEncoder(): Encoder {
  return new Encoder({ ignoreUndefined: true });
}

/**
 * Encodes null, booleans, numbers, well-formed strings, Uint8Array, arrays and plain objects. Omits undefined
 * properties. Throws on values that MessagePack cannot represent.
 */
export function encodeFrame(value: unknown): Buffer {
  const body = encoder.encodeSharedRef(value);
  const frame = Buffer.allocUnsafe(HEADER_BYTES + body.length);
  frame.writeUInt32BE(body.length, 0);
  frame.set(body, HEADER_BYTES);
  if (body.length > MAX_RETAINED_BYTES) encoder = newEncoder();
  return frame;
}

/** Caches the last frame, so that a message broadcast to several peers is encoded once. */
export class FrameEncoder {
  #value: unknown = undefined;
  #frame: Buffer | null = null;

  /** Like `encodeFrame`. The caller must not mutate `value` afterwards. */
  encode(value: unknown): Buffer {
    if (this.#frame === null || value !== this.#value) {
      this.#frame = encodeFrame(value);
      this.#value = value;
    }
    return this.#frame;
  }
}

export type Decoded = Readonly<{ ok: true; value: unknown }> | Readonly<{ ok: false }>;

const NOT_DECODABLE: Decoded = { ok: false };

/**
 * Decodes a frame body. Binary values are views of `body`. Never throws, and uses at most a small multiple of
 * the body's size in memory, whatever lengths it declares.
 */
export function decodeBody(body: Uint8Array): Decoded {
  if (!isSafeToDecode(body)) return NOT_DECODABLE;
  try {
    // Decoding a Buffer would return binary values as Buffers instead of Uint8Arrays.
    const bytes = new Uint8Array(body.buffer, body.byteOffset, body.byteLength);
    return { ok: true, value: decoder.decode(bytes) };
  } catch {
    return NOT_DECODABLE;
  }
}

/** An invalid frame header. The rest of the stream is unusable. */
export type FrameFault = 'empty frame' | 'oversized frame';

/** Splits a byte stream into frame bodies. Buffers at most one partial frame. */
export class FrameReader {
  readonly #header = new Uint8Array(HEADER_BYTES);
  #headerBytes = 0;
  #body: Uint8Array | null = null;
  #bodyBytes = 0;

  /**
   * Consumes a chunk and passes each complete body to `onBody` until it returns false. Bodies may be views of
   * `chunk`. Returns a fault, or null.
   * @param maxBytes body size limit, evaluated for each frame
   */
  push(chunk: Uint8Array, maxBytes: () => number, onBody: (body: Uint8Array) => boolean): FrameFault | null {
    let offset = 0;
    while (offset < chunk.length) {
      if (this.#body === null) {
        this.#header[this.#headerBytes++] = chunk[offset++] ?? 0;
        if (this.#headerBytes < HEADER_BYTES) continue;
        this.#headerBytes = 0;
        const length = new DataView(this.#header.buffer).getUint32(0);
        if (length === 0) return 'empty frame';
        if (length > maxBytes()) return 'oversized frame';
        if (chunk.length - offset >= length) {
          offset += length;
          if (!onBody(chunk.subarray(offset - length, offset))) return null;
          continue;
        }
        // Allocate the bounded length once, however small the chunks are.
        this.#body = new Uint8Array(length);
        this.#bodyBytes = 0;
      }
      const body = this.#body;
      const part = chunk.subarray(offset, offset + body.length - this.#bodyBytes);
      body.set(part, this.#bodyBytes);
      this.#bodyBytes += part.length;
      offset += part.length;
      if (this.#bodyBytes < body.length) return null;
      this.#body = null;
      if (!onBody(body)) return null;
    }
    return null;
  }
}
