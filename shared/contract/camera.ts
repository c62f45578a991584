import { z } from 'zod';
import type { Translator } from '../i18n/translator.ts';
import type { Picture } from './print-files.ts';

/** A video's pictures are made in the size that someone wants. A camera's own images are passed on as they are. */
export const CameraSize = z.enum(['small', 'large']);
export type CameraSize = z.output<typeof CameraSize>;

/** Why a camera sends no pictures. With the code `codec`, `detail` names the one that it uses. */
export const CameraProblem = z.object({
  code: z.enum([
    'unreachable',
    'login',
    'secretMissing',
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
type CameraFrame = Picture & Readonly<{ id: string; ageMs: number }>;

/** The last image stays while there is a problem. The next image ends the problem. */
export type CameraView<Frame = CameraFrame> = Readonly<{
  frame: Frame | null;
  problem: CameraProblem | null;
}>;

/** A view in the client protocol. `base64` is null if the client already has this frame. */
export type CameraReply = CameraView<Omit<CameraFrame, 'bytes'> & Readonly<{ base64: string | null }>>;

/** An image older than this is no longer shown as live. */
export const CAMERA_STALE_MS = 15_000;
