/** The thread that turns keyframes into JPEG images, and tells whether an image is dark. Each message gets one reply. */
import { parentPort } from 'node:worker_threads';
import type { Picture } from '#shared/contract/print-files.ts';
import { isDark } from './darkness.ts';
import { H264Error } from './h264/bit-reader.ts';
import { decodeKeyframe, type Keyframe } from './h264/keyframe.ts';
import { toJpeg } from './h264/to-jpeg.ts';

export type DecodeRequest = Readonly<{ keyframe: Keyframe; maxPixels: number }>;
/** The reply is whether the image is dark. */
export type LightRequest = Readonly<{ picture: Picture }>;
/** Without an image, the keyframe is damaged, or else `unsupported` names what it needs. */
export type DecodeReply = Readonly<{ jpeg: Uint8Array; ms: number } | { unsupported: string | null }>;

function decode({ keyframe, maxPixels }: DecodeRequest): DecodeReply {
  const startedAt = performance.now();
  try {
    return { jpeg: toJpeg(decodeKeyframe(keyframe), maxPixels), ms: performance.now() - startedAt };
  } catch (error) {
    if (error instanceof H264Error) return { unsupported: error.unsupported };
    throw error;
  }
}

parentPort?.on('message', (request: DecodeRequest | LightRequest) =>
  parentPort?.postMessage('picture' in request ? isDark(request.picture) : decode(request)),
);
