/** The stream is damaged, or else `unsupported` names the feature that this decoder lacks. */
export class H264Error extends Error {
  override readonly name = 'H264Error';
  readonly unsupported: string | null;

  constructor(unsupported: string | null = null) {
    super(unsupported ?? 'damaged');
    this.unsupported = unsupported;
  }
}

/** Reads the payload of a NAL unit (7.2). Reading beyond its end throws H264Error. */
export class BitReader {
  readonly bytes: Uint8Array;
  /** The read position, in bits. */
  position = 0;
  readonly #stopBit: number;

  constructor(unit: Uint8Array) {
    const bytes = new Uint8Array(unit.length);
    let size = 0;
    let zeros = 0;
    for (let n = 1; n < unit.length; n++) {
      const byte = unit[n]!;
      // After two zeros, a 3 is only there to prevent a start code.
      if (zeros < 2 || byte !== 3) bytes[size++] = byte;
      zeros = byte === 0 ? zeros + 1 : 0;
    }
    this.bytes = bytes.subarray(0, size);
    const last = this.bytes.findLastIndex((byte) => byte !== 0);
    this.#stopBit = 8 * last + Math.clz32(bytes[last]! & -bytes[last]!) - 24;
  }

  get hasMore(): boolean {
    return this.position < this.#stopBit;
  }

  bit(): number {
    const byte = this.bytes[this.position >> 3];
    if (byte === undefined) throw new H264Error();
    return (byte >> (7 - (this.position++ & 7))) & 1;
  }

  flag(): boolean {
    return this.bit() === 1;
  }

  bits(count: number): number {
    let value = 0;
    for (let n = 0; n < count; n++) value = 2 * value + this.bit();
    return value;
  }

  /** Counts the zeros before the next one. */
  zeros(): number {
    let count = 0;
    while (this.bit() === 0) if (++count > 31) throw new H264Error();
    return count;
  }

  /** An Exp-Golomb code (9.1) of at most `max`. */
  unsigned(max = Infinity): number {
    const length = this.zeros();
    const value = 2 ** length - 1 + this.bits(length);
    if (value > max) throw new H264Error();
    return value;
  }

  signed(): number {
    const code = this.unsigned();
    return code % 2 === 1 ? (code + 1) >> 1 : -(code >> 1) | 0;
  }

  align(): void {
    this.position = (this.position + 7) & ~7;
  }
}
