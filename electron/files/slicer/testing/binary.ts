/** Builds binary formats with correct checksums, whatever they contain. */
import { crc32 } from 'node:zlib';

function words(bits: 16 | 32, ...values: number[]): Buffer {
  return Buffer.from((bits === 16 ? new Uint16Array(values) : new Uint32Array(values)).buffer);
}

/** A block of binary G-code. `data` is already encoded and compressed. */
export function block(type: number, data: Buffer, compression = 0, size = data.length, encoding = 0): Buffer {
  const sizes = compression === 0 ? words(32, size) : words(32, size, data.length);
  const parameters = type === 5 ? Buffer.alloc(6) : words(16, encoding);
  const body = Buffer.concat([words(16, type, compression), sizes, parameters, data]);
  return Buffer.concat([body, words(32, crc32(body))]);
}

/** Adds the first block and a last one. */
export const bgcode = (...blocks: Buffer[]) =>
  Buffer.concat([
    Buffer.from('GCDE\x01\0\0\0\x01\0'),
    block(0, Buffer.from('Producer=PrusaSlicer 2.9.0\n')),
    ...blocks,
    block(1, Buffer.from('G1 X10 Y10 E1\n')),
  ]);

export function pngOf(...chunks: [type: string, data: Buffer][]): Buffer {
  const parts = chunks.flatMap(([type, data]) => {
    const body = Buffer.concat([Buffer.from(type), data]);
    return [words(32, data.length).swap32(), body, words(32, crc32(body)).swap32()];
  });
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    ...parts,
    Buffer.from('0000000049454e44ae426082', 'hex'),
  ]);
}

/** The content of `IHDR`, for 8-bit RGBA. */
export const pngHeader = (width: number, height: number, interlace = 0) =>
  Buffer.concat([words(32, width, height).swap32(), Buffer.from([8, 6, 0, 0, interlace])]);
