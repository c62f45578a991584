/** Context-adaptive variable-length coding (9.2). */
import { type BitReader, H264Error } from './bit-reader.ts';
import {
  CHROMA_DC,
  COEFFICIENTS,
  type EntropyDecoder,
  FIRST_DC,
  I_PCM,
  type Macroblock,
} from './macroblock.ts';
import {
  type Codes,
  CHROMA_DC_TOKENS,
  CHROMA_DC_ZEROS,
  INTRA_PATTERNS,
  RUNS,
  TOKENS,
  ZEROS,
} from './tables.ts';

/** Maps each code, with a one put in front, to its index in the table. Other bits give -1. */
function toLookup([lengths, values]: Codes): Int8Array {
  const lookup = new Int8Array(2 << Math.max(...lengths)).fill(-1);
  for (const [index, length] of lengths.entries())
    if (length > 0) lookup[(1 << length) | values[index]!] = index;
  return lookup;
}

const LOOKUPS = {
  tokens: TOKENS.map(toLookup),
  zeros: ZEROS.map(toLookup),
  chromaDcTokens: toLookup(CHROMA_DC_TOKENS),
  chromaDcZeros: CHROMA_DC_ZEROS.map(toLookup),
  runs: RUNS.map(toLookup),
};

export class Cavlc implements EntropyDecoder {
  readonly levels = new Int32Array(16);
  readonly positions = new Uint8Array(16);
  readonly #reader: BitReader;

  constructor(reader: BitReader) {
    this.#reader = reader;
  }

  type(): number {
    return this.#reader.unsigned(I_PCM);
  }

  is8x8(): boolean {
    return this.#reader.flag();
  }

  otherMode(): number {
    return this.#reader.flag() ? -1 : this.#reader.bits(3);
  }

  chromaMode(): number {
    return this.#reader.unsigned(3);
  }

  pattern(): number {
    return INTRA_PATTERNS[this.#reader.unsigned(47)]!;
  }

  qpDelta(): number {
    return this.#reader.signed();
  }

  residual(mb: Macroblock, kind: number, block: number): number {
    const token = kind === CHROMA_DC ? this.#code(LOOKUPS.chromaDcTokens) : this.#token(mb, block);
    const count = token >> 2;
    const size = COEFFICIENTS[kind]!;
    if (count === 0) return 0;
    this.#readLevels(count, token & 3);
    let zeros =
      count < size ? this.#code((kind === CHROMA_DC ? LOOKUPS.chromaDcZeros : LOOKUPS.zeros)[count - 1]!) : 0;
    if (count + zeros > size) throw new H264Error();
    for (let n = 0; n < count; n++) {
      this.positions[n] = count - 1 - n + zeros;
      if (zeros > 0 && n < count - 1) zeros -= this.#code(LOOKUPS.runs[Math.min(zeros, 7) - 1]!);
    }
    if (zeros < 0) throw new H264Error();
    return count;
  }

  samples(read: (reader: BitReader) => void): void {
    read(this.#reader);
  }

  hasMore(): boolean {
    return this.#reader.hasMore;
  }

  #code(lookup: Int8Array): number {
    for (let code = 1; 2 * code < lookup.length;) {
      code = 2 * code + this.#reader.bit();
      if (lookup[code] !== -1) return lookup[code]!;
    }
    throw new H264Error();
  }

  /** Four times the number of coefficients, plus the number of trailing ones. */
  #token(mb: Macroblock, block: number): number {
    const at = block === FIRST_DC ? 0 : block;
    const left = mb.countLeftOf(at);
    const above = mb.countAbove(at);
    const expected = left < 0 || above < 0 ? Math.max(0, left, above) : (left + above + 1) >> 1;
    if (expected < 8) return this.#code(LOOKUPS.tokens[Math.min(2, expected >> 1)]!);
    const code = this.#reader.bits(6);
    return code === 3 ? 0 : code + 4;
  }

  #readLevels(count: number, ones: number): void {
    const reader = this.#reader;
    for (let n = 0; n < ones; n++) this.levels[n] = 1 - 2 * reader.bit();
    for (let n = ones, suffix = count > 10 && ones < 3 ? 1 : 0; n < count; n++) {
      const prefix = reader.zeros();
      const size = prefix >= 15 ? prefix - 3 : prefix === 14 && suffix === 0 ? 4 : suffix;
      let code = (Math.min(15, prefix) << suffix) + reader.bits(size);
      if (prefix >= 15) code += (suffix === 0 ? 15 : 0) + (1 << size) - 4096;
      if (n === ones && ones < 3) code += 2;
      const level = (code + 2) >> 1;
      this.levels[n] = code & 1 ? -level : level;
      suffix ||= 1;
      if (level > 3 << (suffix - 1) && suffix < 6) suffix++;
    }
  }
}
