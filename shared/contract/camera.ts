import { z } from 'zod';
import type { Translator } from '../i18n/translator.ts';

/** A video's pictures are made in the size that someone wants. A camera's own JPEG images are passed on as they are. */
export const CameraSize = z.enum(['small', 'large']);
export type CameraSize = z.output<typeof CameraSize>;

/** Why a camera sends no pictures. With the code `codec`, `detail` names the one that it uses. */
export const CameraProblem = z.object({
  code: z.enum([
    'unreachable',
    'login',
    'notFound',
    'address',
    'certificate',
    'codec',
    'unreadable',
    'silent',
  ]),
  detail: z.string().max(40),
});
export type CameraProblem = Readonly<z.output<typeof CameraProblem>>;

export const formatCameraProblem = ({ t }: Translator, problem: CameraProblem | null): string =>
  t(`cameras.problems.${problem?.code ?? 'silent'}`, { codec: problem?.detail ?? '' });

/** A camera's latest image. `ageMs` is the time since it arrived from the camera. */
type CameraFrame = Readonly<{ id: string; ageMs: number; jpeg: Uint8Array }>;

/** The last image stays while there is a problem. The next image ends the problem. */
export type CameraView<Frame = CameraFrame> = Readonly<{
  frame: Frame | null;
  problem: CameraProblem | null;
}>;

/** A view in the client protocol. `base64` is null if the client already has this frame. */
export type CameraReply = CameraView<Readonly<{ id: string; ageMs: number; base64: string | null }>>;

/** An image older than this is no longer shown as live. */
export const CAMERA_STALE_MS = 15_000;
