import type { Keyframe } from '../h264/keyframe.ts';
import { KeyframeCollector } from '../rtp.ts';

/** The keyframes in a raw H.264 stream. */
export function splitPictures(stream: Buffer): Keyframe[] {
  const collector = new KeyframeCollector([]);
  const units = stream
    .toString('latin1')
    .split(/\0{2,}\x01/)
    .slice(1);
  // The delimiter at the end completes the last picture.
  return [...units, '\x09'].flatMap((unit) => {
    const keyframe = collector.addUnit(Buffer.from(unit, 'latin1'));
    return keyframe === null ? [] : [keyframe];
  });
}
