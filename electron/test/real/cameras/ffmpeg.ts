/** Debian's ffmpeg, which `.ci/run --all` installs. */
import { execFileSync } from 'node:child_process';

/** Returns what it writes to stdout. `args` are separated by spaces. */
export const ffmpeg = (args: string, input?: Uint8Array): Buffer =>
  execFileSync('ffmpeg', ['-v', 'error', ...args.split(' ').filter(Boolean)], { input, maxBuffer: 2 ** 28 });
