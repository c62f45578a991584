/** Puts a former member's records aside, so that this computer can join anew, as another workstation. */
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCode } from './storage/errors.ts';
import { listDirectory } from './storage/files.ts';

/** What makes a directory a member; who it belongs to goes last. */
const PARTS = ['records', 'identity', 'shop.json'] as const;
/** Where it is gathered: while this is there, a move is not finished. */
const UNFINISHED = 'former.tmp';

/**
 * Moves it into a folder of its own beside what else is there; nothing is deleted. Rejects with the system's error,
 * and may be asked again.
 * @returns that folder
 */
export async function putAside(directory: string, now: Date = new Date()): Promise<string> {
  const gathered = join(directory, UNFINISHED);
  await mkdir(gathered, { mode: 0o700, recursive: true });
  for (const part of PARTS) {
    await rename(join(directory, part), join(gathered, part)).catch((cause: unknown) => {
      if (errorCode(cause) !== 'ENOENT') throw cause;
    });
  }
  const aside = join(directory, `former-${now.toISOString().replace(/[:.]/g, '-')}`);
  await rename(gathered, aside);
  return aside;
}

/** Ends a move that a crash has cut off: half a member does not start. As `putAside`; null where there is none. */
export async function finishPuttingAside(directory: string): Promise<string | null> {
  return (await listDirectory(directory)).includes(UNFINISHED) ? putAside(directory) : null;
}
