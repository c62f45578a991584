/** The failure detector: a PrintGuard server that the shop runs. See docs/guide/failure-detection.md. */
import { z } from 'zod';
import { managed, type RecordOf } from '../fields.ts';

/** A shop has at most one detector. */
export const DETECTOR_ID = 'detector';

export const detectorFields = {
  id: managed(z.string()),
  url: managed(z.string()),
  /** The name of the token's secret, or null if the server needs no token. */
  secretName: managed(z.string().nullable()),
};
export type DetectorSetting = RecordOf<typeof detectorFields>;

export const detectorOf = (
  shop: Readonly<{ detectors: ReadonlyMap<string, DetectorSetting> }>,
): DetectorSetting | null => shop.detectors.get(DETECTOR_ID) ?? null;

/**
 * Why a picture got no score.
 * - `busy`: too many pictures are waiting at the detector, so a later one may succeed.
 * - `unknownHost`: PrintGuard does not answer to the name in the address.
 * - `badPicture`: the detector works, but could not read this picture.
 * - `badResponse`: what answered is not a detector.
 * - `secretMissing`, `keyMissing`: the token has been deleted, or cannot be decrypted.
 */
export const DetectorProblem = z.enum([
  'unreachable',
  'timeout',
  'busy',
  'certificate',
  'unauthorized',
  'unknownHost',
  'redirected',
  'badPicture',
  'badResponse',
  'secretMissing',
  'keyMissing',
  'loopbackOnly',
]);
export type DetectorProblem = z.output<typeof DetectorProblem>;
