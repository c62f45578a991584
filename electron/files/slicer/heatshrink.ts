/**
 * Decompresses heatshrink, an LZSS format, with the 4-bit lengths of binary G-code. A 1 bit precedes a literal byte,
 * and a 0 bit a distance and a length. See https://github.com/atomicobject/heatshrink.
 * @returns at most `size` bytes
 */
export function unshrink(data: Uint8Array, windowBits: number, size: number): Buffer {
  const output = Buffer.alloc(size);
  const totalBits = data.length * 8;
  let length = 0;
  for (let bit = 0; length < size;) {
    const at = bit >>> 3;
    // The longest item has 17 bits, so it lies within three bytes.
    const item =
      (((data[at] ?? 0) << 24) | ((data[at + 1] ?? 0) << 16) | ((data[at + 2] ?? 0) << 8)) << (bit & 7);
    const isLiteral = item < 0;
    bit += isLiteral ? 9 : windowBits + 5;
    if (bit > totalBits) break;
    if (isLiteral) output[length++] = item >>> 23;
    else {
      const distance = (item >>> (31 - windowBits)) + 1;
      const end = Math.min(size, length + ((item >>> (27 - windowBits)) & 15) + 1);
      for (; length < end; length++) output[length] = output[length - distance] ?? 0;
    }
  }
  return output.subarray(0, length);
}
