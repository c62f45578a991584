/**
 * Decodes one H.264 keyframe of the Baseline, Main or High profile: progressive, 8 bits, 4:2:0. Section and table
 * numbers in this folder are those of ITU-T H.264. The deblocking filter is left out, which a keyframe can do without.
 *
 * This is our own code because a picture every few seconds needs only a small part of the standard, and nothing else
 * fits: a headless workstation has no WebCodecs, `ffmpeg` would have to be installed on every workstation, and the
 * packages on npm either decode only Baseline or contain GPL code. Replace it if a well-kept one appears. The
 * real-program test requires the same samples as FFmpeg gives without its deblocking filter.
 */
import { BitReader, H264Error } from './bit-reader.ts';
import {
  type PictureSet,
  readPictureSet,
  readSequenceSet,
  readSliceHeader,
  type SequenceSet,
} from './headers.ts';
import { type Plane, Slice } from './slice.ts';

/** NAL unit types (table 7-1). */
export const SLICE = 1;
export const IDR_SLICE = 5;
export const SEQUENCE_SET = 7;
export const PICTURE_SET = 8;

/** NAL units without start codes: the parameter sets, and then the slices in order. */
export type Keyframe = readonly Uint8Array[];

/** `planes` are Y, Cb and Cr, before cropping. */
export type Picture = Pick<SequenceSet, 'crop' | 'isFullRange' | 'isBt709'> &
  Readonly<{ planes: readonly Plane[] }>;

function createPlanes({ columns, rows }: SequenceSet): Plane[] {
  return [16, 8, 8].map((size) => {
    const stride = size * columns;
    return { samples: new Uint8Array(stride * (size * rows + 2)), stride, origin: stride + 1 };
  });
}

/** Throws H264Error. The time that it takes is bounded by the sizes of the keyframe and of the largest picture. */
export function decodeKeyframe(units: Keyframe): Picture {
  const sequences = new Map<number, SequenceSet>();
  const sets = new Map<number, PictureSet>();
  let picture: Readonly<{ sequence: SequenceSet; planes: readonly Plane[] }> | undefined;
  let done = 0;
  for (const unit of units) {
    const reader = new BitReader(unit);
    const header = unit[0] ?? 0;
    if ((header & 31) === SEQUENCE_SET) {
      const sequence = readSequenceSet(reader);
      sequences.set(sequence.id, sequence);
    } else if ((header & 31) === PICTURE_SET) {
      const set = readPictureSet(reader, sequences);
      sets.set(set.id, set);
    } else {
      const slice = readSliceHeader(reader, header, sets);
      const { sequence } = slice.set;
      picture ??= { sequence, planes: createPlanes(sequence) };
      if (slice.first !== done || sequence !== picture.sequence) throw new H264Error();
      done += new Slice(picture.planes, slice, reader).decode();
      if (done === sequence.columns * sequence.rows) return { ...sequence, planes: picture.planes };
    }
  }
  throw new H264Error();
}
