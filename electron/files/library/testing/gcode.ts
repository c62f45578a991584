import { createHash } from 'node:crypto';

const MOVE = 'G1 X110.25 Y95.125 E0.0312\n';

/** G-code from an unknown slicer, of at least `bytes` bytes. Each `label` gives different contents. */
export function gcode(label: string, bytes = 1_000): Buffer<ArrayBuffer> {
  const moves = Buffer.alloc(Math.ceil(bytes / MOVE.length) * MOVE.length, MOVE);
  return Buffer.concat([Buffer.from(`; ${label}\nG28\n`), moves, Buffer.from('M84\n')]);
}

export const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
