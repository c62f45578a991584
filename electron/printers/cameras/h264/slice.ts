/** Decodes the macroblocks of an intra slice (7.3.4, 7.3.5 and 8.5). */
import { type BitReader, H264Error } from './bit-reader.ts';
import { Cabac } from './cabac.ts';
import { Cavlc } from './cavlc.ts';
import type { PictureSet, SliceHeader } from './headers.ts';
import {
  CHROMA_AC,
  CHROMA_DC,
  type EntropyDecoder,
  FIRST_CHROMA,
  FIRST_DC,
  I_NXN,
  I_PCM,
  LUMA_4X4,
  LUMA_8X8,
  LUMA_AC,
  LUMA_DC,
  Macroblock,
} from './macroblock.ts';
import {
  ABOVE,
  ABOVE_LEFT,
  ABOVE_RIGHT,
  DC,
  HORIZONTAL,
  LEFT,
  PLANE,
  predictBlock,
  predictWhole,
  VERTICAL,
} from './prediction.ts';
import { CHROMA_QP, SCALES_4, SCALES_8, ZIGZAG_4, ZIGZAG_8 } from './tables.ts';
import { addDc, addResidual, transformChromaDc, transformLumaDc } from './transform.ts';

/** `origin` is the index of the top left sample. The margin before it keeps the neighbours of all blocks in range. */
export type Plane = Readonly<{ samples: Uint8Array; stride: number; origin: number }>;

/** The blocks of Y in the order in which they are coded. */
const BLOCK_ORDER = [0, 1, 4, 5, 2, 3, 6, 7, 8, 9, 12, 13, 10, 11, 14, 15];
const RANKS = BLOCK_ORDER.map((_, block) => BLOCK_ORDER.indexOf(block));
const CHROMA_MODES = [DC, HORIZONTAL, VERTICAL, PLANE];

/** The available neighbours of a block of Y that is `span` blocks wide, given those of its macroblock (6.4.11). */
function sidesOf(block: number, span: number, outer: number): number {
  const x = block & 3;
  if (block < 4) {
    const above = outer & ABOVE ? ABOVE | (x > 0 ? ABOVE_LEFT : 0) | (x + span < 4 ? ABOVE_RIGHT : 0) : 0;
    return above | (x > 0 ? LEFT : outer & (LEFT | ABOVE_LEFT)) | (x + span < 4 ? 0 : outer & ABOVE_RIGHT);
  }
  const isRightDone = x + span < 4 && RANKS[block - 4 + span]! < RANKS[block]!;
  return ABOVE | (x > 0 || outer & LEFT ? LEFT | ABOVE_LEFT : 0) | (isRightDone ? ABOVE_RIGHT : 0);
}

export class Slice {
  readonly #planes: readonly Plane[];
  readonly #set: PictureSet;
  readonly #first: number;
  readonly #entropy: EntropyDecoder;
  readonly #coefficients = new Int32Array(64);
  /** The DC coefficient of each block of Y, and (in `#chromaDc`) of Cb and Cr. */
  readonly #lumaDc = new Int32Array(16);
  readonly #chromaDc = [new Int32Array(4), new Int32Array(4)];
  #qp: number;
  #qpDelta = 0;
  /** The current macroblock's place and available neighbours. */
  #column = 0;
  #row = 0;
  #sides = 0;

  constructor(planes: readonly Plane[], { first, set, qp }: SliceHeader, reader: BitReader) {
    this.#planes = planes;
    this.#set = set;
    this.#first = first;
    this.#qp = qp;
    this.#entropy = set.isCabac ? new Cabac(reader, qp) : new Cavlc(reader);
  }

  /** Returns the number of macroblocks. */
  decode(): number {
    const { columns, rows } = this.#set.sequence;
    /** The latest macroblocks: enough to reach back to the one above. */
    const recent: Macroblock[] = [];
    const size = columns + 1;
    let count = 0;
    do {
      const column = (this.#column = (this.#first + count) % columns);
      this.#row = Math.floor((this.#first + count) / columns);
      if (this.#row >= rows) throw new H264Error();
      this.#sides =
        (column > 0 && count > 0 ? LEFT : 0) |
        (count >= columns ? ABOVE : 0) |
        (column > 0 && count > columns ? ABOVE_LEFT : 0) |
        (column < columns - 1 && count >= columns - 1 ? ABOVE_RIGHT : 0);
      const mb = (recent[count % size] ??= new Macroblock());
      mb.left = this.#sides & LEFT ? recent[(count - 1) % size]! : null;
      mb.above = this.#sides & ABOVE ? recent[(count - columns) % size]! : null;
      this.#decodeMacroblock(mb);
      count++;
    } while (this.#entropy.hasMore());
    return count;
  }

  /** The index of the current macroblock's top left sample. */
  #offsetIn({ origin, stride }: Plane, size: number): number {
    return origin + size * (this.#row * stride + this.#column);
  }

  #decodeMacroblock(mb: Macroblock): void {
    const entropy = this.#entropy;
    const type = (mb.type = entropy.type(mb));
    mb.is8x8 = type === I_NXN && this.#set.allows8x8 && entropy.is8x8(mb);
    mb.counts.fill(type === I_PCM ? 16 : 0);
    if (type === I_NXN) this.#readModes(mb);
    else mb.modes.fill(DC);
    if (type === I_PCM) {
      mb.pattern = 47;
      mb.chromaMode = this.#qpDelta = 0;
      return entropy.samples((reader) => this.#copySamples(reader));
    }
    mb.chromaMode = entropy.chromaMode(mb);
    mb.pattern = type === I_NXN ? entropy.pattern(mb) : (type > 12 ? 15 : 0) + 16 * (((type - 1) >> 2) % 3);
    this.#qpDelta = type !== I_NXN || mb.pattern !== 0 ? entropy.qpDelta(this.#qpDelta) : 0;
    if (Math.abs(this.#qpDelta) > 26) throw new H264Error();
    this.#qp = (this.#qp + this.#qpDelta + 52) % 52;
    if (type === I_NXN) this.#decodeBlocks(mb);
    else this.#decodeWhole(mb);
    this.#decodeChroma(mb);
  }

  #copySamples(reader: BitReader): void {
    reader.align();
    for (const [index, plane] of this.#planes.entries()) {
      const size = index === 0 ? 16 : 8;
      const at = this.#offsetIn(plane, size);
      for (let y = 0; y < size; y++)
        for (let x = 0; x < size; x++) plane.samples[at + y * plane.stride + x] = reader.bits(8);
    }
  }

  #readModes({ modes, left, above, is8x8 }: Macroblock): void {
    for (let n = 0; n < 16; n += is8x8 ? 4 : 1) {
      const block = BLOCK_ORDER[n]!;
      const a = block & 3 ? modes[block - 1] : left?.modes[block + 3];
      const b = block > 3 ? modes[block - 4] : above?.modes[block + 12];
      const predicted = a === undefined || b === undefined ? DC : Math.min(a, b);
      const other = this.#entropy.otherMode();
      const mode = other < 0 ? predicted : other < predicted ? other : other + 1;
      modes[block] = mode;
      if (is8x8) modes[block + 1] = modes[block + 4] = modes[block + 5] = mode;
    }
  }

  #decodeBlocks(mb: Macroblock): void {
    const { samples, stride } = this.#planes[0]!;
    const origin = this.#offsetIn(this.#planes[0]!, 16);
    const span = mb.is8x8 ? 2 : 1;
    for (let n = 0; n < 16; n += span * span) {
      const block = BLOCK_ORDER[n]!;
      const at = origin + 4 * ((block >> 2) * stride + (block & 3));
      predictBlock(samples, at, stride, 4 * span, mb.modes[block]!, sidesOf(block, span, this.#sides));
      if (!(mb.pattern & (1 << (n >> 2)))) continue;
      if (mb.is8x8) this.#read8x8(mb, n);
      else if (this.#read4x4(mb, LUMA_4X4, block, 0, this.#qp) === 0) continue;
      addResidual(samples, at, stride, 4 * span, this.#coefficients);
    }
  }

  #decodeWhole(mb: Macroblock): void {
    const { samples, stride } = this.#planes[0]!;
    const origin = this.#offsetIn(this.#planes[0]!, 16);
    predictWhole(samples, origin, stride, 16, (mb.type - 1) & 3, this.#sides);
    const { levels, positions } = this.#entropy;
    const dc = this.#lumaDc.fill(0);
    const count = (mb.counts[FIRST_DC] = this.#entropy.residual(mb, LUMA_DC, FIRST_DC));
    for (let n = 0; n < count; n++) dc[ZIGZAG_4[positions[n]!]!] = levels[n]!;
    if (count > 0) transformLumaDc(dc, this.#scale4(0, this.#qp, 0));
    for (const block of BLOCK_ORDER) {
      const hasAc = (mb.pattern & 15) !== 0 && this.#read4x4(mb, LUMA_AC, block, 0, this.#qp) > 0;
      this.#add(samples, origin + 4 * ((block >> 2) * stride + (block & 3)), stride, dc[block]!, hasAc);
    }
  }

  #decodeChroma(mb: Macroblock): void {
    const { levels, positions } = this.#entropy;
    const coded = mb.pattern >> 4;
    for (let index = 1; index <= 2 && coded > 0; index++) {
      const dc = this.#chromaDc[index - 1]!.fill(0);
      const count = (mb.counts[FIRST_DC + index] = this.#entropy.residual(mb, CHROMA_DC, FIRST_DC + index));
      for (let n = 0; n < count; n++) dc[positions[n]!] = levels[n]!;
      transformChromaDc(dc, this.#scale4(index, this.#chromaQp(index), 0));
    }
    for (let index = 1; index <= 2; index++) {
      const { samples, stride } = this.#planes[index]!;
      const origin = this.#offsetIn(this.#planes[index]!, 8);
      const dc = this.#chromaDc[index - 1]!;
      predictWhole(samples, origin, stride, 8, CHROMA_MODES[mb.chromaMode]!, this.#sides);
      for (let n = 0; n < 4 && coded > 0; n++) {
        const block = FIRST_CHROMA + 4 * (index - 1) + n;
        const hasAc = coded === 2 && this.#read4x4(mb, CHROMA_AC, block, index, this.#chromaQp(index)) > 0;
        this.#add(samples, origin + 4 * ((n >> 1) * stride + (n & 1)), stride, dc[n]!, hasAc);
      }
    }
  }

  #add(samples: Uint8Array, at: number, stride: number, dc: number, hasAc: boolean): void {
    if (!hasAc) return addDc(samples, at, stride, dc);
    this.#coefficients[0] = dc;
    addResidual(samples, at, stride, 4, this.#coefficients);
  }

  #chromaQp(plane: number): number {
    const qp = Math.min(51, Math.max(0, this.#qp + this.#set.chromaOffsets[plane - 1]!));
    return qp < 30 ? qp : CHROMA_QP[qp - 30]!;
  }

  #scale4(plane: number, qp: number, position: number): number {
    return (this.#set.weights[plane]![position]! * SCALES_4[qp % 6]![position]!) << (qp / 6);
  }

  /** Puts a block's scaled levels into `#coefficients`, and returns their number. */
  #read4x4(mb: Macroblock, kind: number, block: number, plane: number, qp: number): number {
    const { levels, positions } = this.#entropy;
    const count = (mb.counts[block] = this.#entropy.residual(mb, kind, block));
    for (let n = 0; n < count; n++) {
      const position = positions[n]! + (kind === LUMA_4X4 ? 0 : 1);
      this.#coefficients[ZIGZAG_4[position]!] = (levels[n]! * this.#scale4(plane, qp, position) + 8) >> 4;
    }
    return count;
  }

  /** CAVLC codes an 8×8 block as four interleaved small ones. */
  #read8x8(mb: Macroblock, first: number): void {
    const { levels, positions } = this.#entropy;
    const { isCabac, weights } = this.#set;
    const qp = this.#qp;
    const parts = isCabac ? 1 : 4;
    for (let part = 0, count = 0; part < 4; part++) {
      const block = BLOCK_ORDER[first + part]!;
      if (part < parts) count = this.#entropy.residual(mb, isCabac ? LUMA_8X8 : LUMA_4X4, block);
      mb.counts[block] = count;
      for (let n = 0; n < count && part < parts; n++) {
        const position = parts * positions[n]! + part;
        const scale = (weights[3]![position]! * SCALES_8[qp % 6]![position]!) << (qp / 6);
        this.#coefficients[ZIGZAG_8[position]!] = (levels[n]! * scale + 32) >> 6;
      }
    }
  }
}
