/** Context-adaptive binary arithmetic coding (9.3). The numbers are the first contexts of table 9-34. */
import { type BitReader, H264Error } from './bit-reader.ts';
import {
  CHROMA_DC,
  COEFFICIENTS,
  type EntropyDecoder,
  I_NXN,
  I_PCM,
  LUMA_8X8,
  type Macroblock,
} from './macroblock.ts';
import { CONTEXTS, LAST_8X8, LPS_RANGES, LPS_STATES, SIGNIFICANT_8X8 } from './tables.ts';

/** The first contexts, indexed by kind of block (tables 9-34 and 9-40). */
const SIGNIFICANT = [105, 120, 134, 149, 152, 402];
const LAST = [166, 181, 195, 210, 213, 417];
const LEVEL = [227, 237, 247, 257, 266, 426];

export class Cabac implements EntropyDecoder {
  readonly levels = new Int32Array(64);
  readonly positions = new Uint8Array(64);
  readonly #reader: BitReader;
  readonly #bytes: Uint8Array;
  /** Each context's state: twice `pStateIdx`, plus the more probable value. */
  readonly #states = new Uint8Array(436);
  #range = 0;
  /** `codIOffset`, followed by `#spare` bits that have been read ahead. */
  #value = 0;
  #spare = 0;
  #next = 0;

  constructor(reader: BitReader, qp: number) {
    this.#reader = reader;
    this.#bytes = reader.bytes;
    for (const [first, pairs] of CONTEXTS)
      for (let n = 0; n < pairs.length; n += 2) {
        const state = Math.min(126, Math.max(1, ((pairs[n]! * qp) >> 4) + pairs[n + 1]!));
        this.#states[first + n / 2] = state <= 63 ? 2 * (63 - state) : 2 * (state - 64) + 1;
      }
    this.#start();
  }

  type({ left, above }: Macroblock): number {
    const context =
      Number(left !== null && left.type !== I_NXN) + Number(above !== null && above.type !== I_NXN);
    if (this.#bin(3 + context) === 0) return I_NXN;
    if (this.#terminates()) return I_PCM;
    const luma = this.#bin(6);
    const chroma = this.#bin(7) === 0 ? 0 : 1 + this.#bin(8);
    return 1 + 12 * luma + 4 * chroma + 2 * this.#bin(9) + this.#bin(10);
  }

  is8x8({ left, above }: Macroblock): boolean {
    return this.#bin(399 + (left?.is8x8 ? 1 : 0) + (above?.is8x8 ? 1 : 0)) === 1;
  }

  otherMode(): number {
    return this.#bin(68) === 1 ? -1 : this.#bin(69) + 2 * this.#bin(69) + 4 * this.#bin(69);
  }

  chromaMode({ left, above }: Macroblock): number {
    if (this.#bin(64 + (left?.chromaMode ? 1 : 0) + (above?.chromaMode ? 1 : 0)) === 0) return 0;
    return this.#bin(67) === 0 ? 1 : 2 + this.#bin(67);
  }

  pattern(mb: Macroblock): number {
    const left = mb.left?.pattern ?? 15;
    const above = mb.above?.pattern ?? 15;
    let luma = 0;
    for (let quarter = 0; quarter < 4; quarter++) {
      const a = quarter & 1 ? luma >> (quarter - 1) : left >> (quarter + 1);
      const b = quarter & 2 ? luma >> (quarter - 2) : above >> (quarter + 2);
      luma |= this.#bin(73 + (~a & 1) + 2 * (~b & 1)) << quarter;
    }
    if (this.#bin(77 + (left >= 16 ? 1 : 0) + (above >= 16 ? 2 : 0)) === 0) return luma;
    return luma + 16 + 16 * this.#bin(81 + (left >= 32 ? 1 : 0) + (above >= 32 ? 2 : 0));
  }

  qpDelta(previous: number): number {
    let code = 0;
    for (let context = previous === 0 ? 60 : 61; this.#bin(context) === 1; context = code === 1 ? 62 : 63)
      if (++code > 52) throw new H264Error();
    return code & 1 ? (code + 1) >> 1 : -(code >> 1) | 0;
  }

  residual(mb: Macroblock, kind: number, block: number): number {
    const { levels, positions } = this;
    const is8x8 = kind === LUMA_8X8;
    if (!is8x8) {
      const context = (mb.countLeftOf(block) === 0 ? 0 : 1) + (mb.countAbove(block) === 0 ? 0 : 2);
      if (this.#bin(85 + 4 * kind + context) === 0) return 0;
    }
    const end = COEFFICIENTS[kind]! - 1;
    const significant = SIGNIFICANT[kind]!;
    const last = LAST[kind]!;
    let count = 0;
    for (let n = 0; n <= end; n++) {
      if (n < end && this.#bin(significant + (is8x8 ? SIGNIFICANT_8X8[n]! : n)) === 0) continue;
      positions[count++] = n;
      if (n < end && this.#bin(last + (is8x8 ? LAST_8X8[n]! : n)) === 1) break;
    }
    const first = LEVEL[kind]!;
    let ones = 0;
    let larger = 0;
    for (let n = count - 1; n >= 0; n--) {
      let level = 1;
      if (this.#bin(first + (larger > 0 ? 0 : Math.min(4, 1 + ones))) === 0) ones++;
      else {
        const context = first + 5 + Math.min(kind === CHROMA_DC ? 3 : 4, larger++);
        for (level = 2; level < 15 && this.#bin(context) === 1;) level++;
        if (level === 15) level += this.#escape();
      }
      levels[n] = this.#bypass() === 1 ? -level : level;
    }
    return count;
  }

  samples(read: (reader: BitReader) => void): void {
    this.#reader.position = 8 * this.#next - this.#spare;
    read(this.#reader);
    this.#start();
  }

  hasMore(): boolean {
    if (8 * this.#next - this.#spare > 8 * this.#bytes.length) throw new H264Error();
    return !this.#terminates();
  }

  #start(): void {
    this.#reader.align();
    this.#next = this.#reader.position >> 3;
    this.#range = 510;
    this.#value = this.#spare = 0;
    this.#consume(9);
    if (this.#value >> this.#spare >= 510) throw new H264Error();
  }

  #consume(bits: number): void {
    this.#spare -= bits;
    if (this.#spare >= 0) return;
    this.#value =
      (this.#value << 16) | ((this.#bytes[this.#next] ?? 0) << 8) | (this.#bytes[this.#next + 1] ?? 0);
    this.#next += 2;
    this.#spare += 16;
  }

  #bin(context: number): number {
    const state = this.#states[context]!;
    const lpsRange = LPS_RANGES[4 * (state >> 1) + ((this.#range >> 6) & 3)]!;
    let range = this.#range - lpsRange;
    let bin = state & 1;
    if (this.#value < range << this.#spare) {
      if (state < 124) this.#states[context] = state + 2;
    } else {
      this.#value -= range << this.#spare;
      range = lpsRange;
      this.#states[context] = 2 * LPS_STATES[state >> 1]! + (state < 2 ? bin ^ 1 : bin);
      bin ^= 1;
    }
    const shift = Math.clz32(range) - 23;
    this.#range = range << shift;
    this.#consume(shift);
    return bin;
  }

  #bypass(): number {
    this.#consume(1);
    if (this.#value < this.#range << this.#spare) return 0;
    this.#value -= this.#range << this.#spare;
    return 1;
  }

  #escape(): number {
    let length = 0;
    while (this.#bypass() === 1) if (++length > 16) throw new H264Error();
    let value = 1;
    while (length-- > 0) value = 2 * value + this.#bypass();
    return value - 1;
  }

  #terminates(): boolean {
    this.#range -= 2;
    if (this.#value >= this.#range << this.#spare) return true;
    if (this.#range < 256) {
      this.#range *= 2;
      this.#consume(1);
    }
    return false;
  }
}
