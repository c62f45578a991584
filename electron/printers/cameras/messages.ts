/** Camera messages between workstations. A lost one is made up for by the viewer's next request. */
import { z } from 'zod';
import { CameraProblem, CameraSize } from '#shared/contract/camera.ts';
import { MAX_FRAME_BYTES } from './frames.ts';

/** Small, so that Raft messages never wait behind a whole image. */
export const CHUNK_BYTES = 64 * 1024;
export const Chunk = z.custom<Uint8Array>(
  (bytes) => bytes instanceof Uint8Array && bytes.length <= CHUNK_BYTES,
);
const MAX_CHUNKS = MAX_FRAME_BYTES / CHUNK_BYTES;
const Id = z.string().max(200);

export const CameraMessage = z.discriminatedUnion('type', [
  /** Asks for the latest image, unless it is `known`. */
  z.object({ type: z.literal('cameraRequest'), printer: Id, known: Id.nullable(), size: CameraSize }),
  z.object({ type: z.literal('cameraProblem'), printer: Id, problem: CameraProblem }),
  z.object({
    type: z.literal('cameraChunk'),
    printer: Id,
    frame: Id,
    ageMs: z.number().nonnegative(),
    index: z
      .int()
      .min(0)
      .max(MAX_CHUNKS - 1),
    count: z.int().min(1).max(MAX_CHUNKS),
    bytes: Chunk,
  }),
]);
export type CameraMessage = z.output<typeof CameraMessage>;
