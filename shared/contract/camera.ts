/** A camera's latest image. `ageMs` is the time since it arrived from the camera. */
export type CameraFrame = Readonly<{ id: string; ageMs: number; jpeg: Uint8Array }>;

/** A frame in the client protocol. `base64` is null if the client already has this frame. */
export type CameraReply = Readonly<{ id: string; ageMs: number; base64: string | null }>;

/** An older image is no longer shown as live. */
export const CAMERA_STALE_MS = 15_000;
