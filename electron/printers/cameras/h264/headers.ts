/** The parameter sets and the slice header (7.3.2, 7.3.3), as far as an intra picture needs them. */
import { type BitReader, H264Error } from './bit-reader.ts';
import { DEFAULT_WEIGHTS_4, DEFAULT_WEIGHTS_8 } from './tables.ts';

/** 4096 × 2304 pixels, the limit of level 5.2. */
const MAX_MACROBLOCKS = 36_864;
const PROFILES_WITHOUT_CHROMA_FORMAT = [66, 77, 88];
const CHROMA_FORMATS = ['monochrome', '4:2:0', '4:2:2', '4:4:4'];

/** The scaling lists in scan order: 4×4 blocks of Y, Cb and Cr, then 8×8 blocks. */
type Weights = readonly (readonly number[])[];
const FLAT: Weights = Array<number[]>(4).fill(Array<number>(64).fill(16));
const DEFAULTS: Weights = [DEFAULT_WEIGHTS_4, DEFAULT_WEIGHTS_4, DEFAULT_WEIGHTS_4, DEFAULT_WEIGHTS_8];

function readScalingList(reader: BitReader, size: number): readonly number[] {
  const list: number[] = [];
  for (let last = 8, next = 8; list.length < size; list.push(last)) {
    if (next !== 0) next = (last + reader.signed()) & 255;
    if (next === 0 && list.length === 0) return size === 16 ? DEFAULT_WEIGHTS_4 : DEFAULT_WEIGHTS_8;
    last = next || last;
  }
  return list;
}

/** A list that is left out falls back as in table 7-2. */
function readWeights(reader: BitReader, count: number, fallback: Weights): Weights {
  const lists = Array.from({ length: count }, (_, n) =>
    reader.flag() ? readScalingList(reader, n < 6 ? 16 : 64) : null,
  );
  const y = lists[0] ?? fallback[0]!;
  const cb = lists[1] ?? y;
  return [y, cb, lists[2] ?? cb, lists[6] ?? fallback[3]!];
}

/** The start of the video usability information (E.1.1). */
function readColours(reader: BitReader) {
  const colours = { isFullRange: false, isBt709: false };
  if (!reader.flag()) return colours;
  if (reader.flag() && reader.bits(8) === 255) reader.bits(32); // Aspect ratio
  if (reader.flag()) reader.bit(); // Overscan
  if (!reader.flag()) return colours;
  return { isFullRange: reader.bits(4) % 2 === 1, isBt709: reader.flag() && reader.bits(24) % 256 === 1 };
}

export function readSequenceSet(reader: BitReader) {
  const profile = reader.bits(24) >> 16;
  const id = reader.unsigned();
  let weights: Weights | null = null;
  if (!PROFILES_WITHOUT_CHROMA_FORMAT.includes(profile)) {
    const format = CHROMA_FORMATS[reader.unsigned(3)];
    if (format !== '4:2:0') throw new H264Error(format);
    const depth = 8 + Math.max(reader.unsigned(6), reader.unsigned(6));
    if (depth > 8) throw new H264Error(`${depth}-bit`);
    if (reader.flag()) throw new H264Error('lossless');
    if (reader.flag()) weights = readWeights(reader, 8, DEFAULTS);
  }
  const frameNumberBits = 4 + reader.unsigned(12);
  const orderType = reader.unsigned(2);
  const orderBits = orderType === 0 ? 4 + reader.unsigned(12) : 0;
  const hasOrderDelta = orderType === 1 && !reader.flag();
  if (orderType === 1) {
    reader.signed();
    reader.signed();
    for (let offsets = reader.unsigned(255); offsets > 0; offsets--) reader.signed();
  }
  reader.unsigned(); // max_num_ref_frames
  reader.bit(); // gaps_in_frame_num_value_allowed_flag
  const columns = reader.unsigned() + 1;
  const rows = reader.unsigned() + 1;
  if (!reader.flag()) throw new H264Error('interlaced');
  if (columns * rows > MAX_MACROBLOCKS) throw new H264Error(`${16 * columns}×${16 * rows}`);
  reader.bit(); // direct_8x8_inference_flag
  const isCropped = reader.flag();
  const margin = () => (isCropped ? 2 * reader.unsigned() : 0);
  const left = margin();
  const right = margin();
  const top = margin();
  const bottom = margin();
  const crop = { left, top, width: 16 * columns - left - right, height: 16 * rows - top - bottom };
  if (crop.width <= 0 || crop.height <= 0) throw new H264Error();
  const order = { frameNumberBits, orderType, orderBits, hasOrderDelta };
  return { id, weights, order, columns, rows, crop, ...readColours(reader) };
}
export type SequenceSet = Readonly<ReturnType<typeof readSequenceSet>>;

export function readPictureSet(reader: BitReader, sequences: ReadonlyMap<number, SequenceSet>) {
  const id = reader.unsigned();
  const sequence = sequences.get(reader.unsigned());
  if (sequence === undefined) throw new H264Error();
  const isCabac = reader.flag();
  const hasBottomOrder = reader.flag();
  if (reader.unsigned() > 0) throw new H264Error('FMO');
  // Reference lists and weighted prediction
  reader.unsigned();
  reader.unsigned();
  reader.bits(3);
  const qp = 26 + reader.signed();
  reader.signed(); // pic_init_qs_minus26
  const cbOffset = reader.signed();
  const hasFilterControl = reader.flag();
  reader.flag(); // constrained_intra_pred_flag
  const hasRedundancy = reader.flag();
  const isExtended = reader.hasMore;
  const allows8x8 = isExtended && reader.flag();
  const weights =
    isExtended && reader.flag()
      ? readWeights(reader, allows8x8 ? 8 : 6, sequence.weights ?? DEFAULTS)
      : (sequence.weights ?? FLAT);
  const chromaOffsets = [cbOffset, isExtended ? reader.signed() : cbOffset];
  return {
    id,
    sequence,
    isCabac,
    hasBottomOrder,
    qp,
    chromaOffsets,
    hasFilterControl,
    hasRedundancy,
    allows8x8,
    weights,
  };
}
export type PictureSet = Readonly<ReturnType<typeof readPictureSet>>;

/** The number of arguments of each memory management operation (7.3.3.3). */
const OPERATION_ARGUMENTS = [0, 1, 1, 2, 1, 0, 1];

/** @param header the first byte of the NAL unit */
export function readSliceHeader(reader: BitReader, header: number, sets: ReadonlyMap<number, PictureSet>) {
  const first = reader.unsigned();
  const isIntra = reader.unsigned() % 5 === 2;
  const set = sets.get(reader.unsigned());
  if (!isIntra || set === undefined) throw new H264Error();
  const { frameNumberBits, orderType, orderBits, hasOrderDelta } = set.sequence.order;
  const isIdr = (header & 31) === 5;
  const isReference = header >> 5 !== 0;
  reader.bits(frameNumberBits);
  if (isIdr) reader.unsigned();
  reader.bits(orderBits);
  if (hasOrderDelta) reader.signed();
  if (set.hasBottomOrder && (orderType === 0 || hasOrderDelta)) reader.signed();
  if (set.hasRedundancy) reader.unsigned();
  if (isIdr) reader.bits(2);
  else if (isReference && reader.flag())
    for (let operation = reader.unsigned(6); operation !== 0; operation = reader.unsigned(6))
      for (let n = 0; n < OPERATION_ARGUMENTS[operation]!; n++) reader.unsigned();
  const qp = set.qp + reader.signed();
  if (qp < 0 || qp > 51) throw new H264Error();
  if (set.hasFilterControl && reader.unsigned() !== 1) {
    reader.signed();
    reader.signed();
  }
  return { first, set, qp };
}
export type SliceHeader = Readonly<ReturnType<typeof readSliceHeader>>;
