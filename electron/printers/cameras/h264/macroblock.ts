/** What the two entropy codings have in common. */
import type { BitReader } from './bit-reader.ts';

/** Values of `mb_type` (table 7-11). Those in between are predicted as one block of 16×16. */
export const I_NXN = 0;
export const I_PCM = 25;

/** The kinds of residual block, numbered as `ctxBlockCat` (table 9-42). */
export const LUMA_DC = 0;
export const LUMA_AC = 1;
export const LUMA_4X4 = 2;
export const CHROMA_DC = 3;
export const CHROMA_AC = 4;
export const LUMA_8X8 = 5;
export const COEFFICIENTS = [16, 15, 16, 4, 15, 64];

/** A macroblock's blocks are numbered row by row: 16 of Y, 4 of Cb, 4 of Cr, and then the DC block of each. */
export const FIRST_CHROMA = 16;
export const FIRST_DC = 24;
const BLOCKS = 27;

/** What later macroblocks need to know of an earlier one. */
export class Macroblock {
  /** The neighbouring macroblocks. Each is null if it lies outside the slice. */
  left: Macroblock | null = null;
  above: Macroblock | null = null;
  type = I_NXN;
  is8x8 = false;
  /** `coded_block_pattern`: a bit for each quarter of Y, and then 0, 1 or 2 for the chroma. */
  pattern = 0;
  chromaMode = 0;
  /** The prediction mode of each block of Y. */
  readonly modes = new Uint8Array(16);
  /** The number of coefficients in each block. */
  readonly counts = new Uint8Array(BLOCKS);

  /** The count of the block to the left of `block`, or -1 if there is none. */
  countLeftOf(block: number): number {
    const last = block < FIRST_CHROMA ? 3 : block < FIRST_DC ? 1 : 0;
    if ((block & last) !== 0) return this.counts[block - 1]!;
    return this.left === null ? -1 : this.left.counts[block + last]!;
  }

  countAbove(block: number): number {
    const width = block < FIRST_CHROMA ? 4 : block < FIRST_DC ? 2 : 1;
    const lastRow = width * (width - 1);
    if ((block & lastRow) !== 0) return this.counts[block - width]!;
    return this.above === null ? -1 : this.above.counts[block + lastRow]!;
  }
}

/** Reads the syntax elements of one slice's macroblocks (7.3.5). Every method may throw H264Error. */
export interface EntropyDecoder {
  /** The coefficients that `residual` read last, and their positions in scan order. */
  readonly levels: Int32Array;
  readonly positions: Uint8Array;
  type(mb: Macroblock): number;
  is8x8(mb: Macroblock): boolean;
  /** `rem_intra_pred_mode`, or -1 if the predicted mode applies. */
  otherMode(): number;
  chromaMode(mb: Macroblock): number;
  pattern(mb: Macroblock): number;
  /** @param previous the delta of the previous macroblock, which is 0 if it had none */
  qpDelta(previous: number): number;
  /** Reads a block and returns its number of coefficients. */
  residual(mb: Macroblock, kind: number, block: number): number;
  /** Lets `read` take uncoded samples from the stream. */
  samples(read: (reader: BitReader) => void): void;
  hasMore(): boolean;
}
