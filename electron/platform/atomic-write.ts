/**
 * Writes user files atomically through a temporary file and a rename. PrintRaft's own data must also survive
 * power loss and uses files.ts instead.
 */
import { randomBytes } from 'node:crypto';
import { open, rename, rm, stat } from 'node:fs/promises';
import { retryWhileLocked } from './retry-locked-file.ts';
import { isLocked } from './fs-errors.ts';
import { assertCreatable } from './paths.ts';

/** A file being written. Finish it with `commit` or `discard`. */
export type AtomicFile = Readonly<{
  write: (chunk: string | Uint8Array) => Promise<void>;
  /** Renames the file into place, unless `verify` rejects for the temporary file. */
  commit: (verify?: (path: string) => Promise<void>) => Promise<void>;
  /** Deletes the temporary file. Never rejects; does nothing after `commit`. */
  discard: () => Promise<void>;
}>;

/** The target exists and is not a regular file. */
class NotAFileError extends Error {
  override readonly name = 'NotAFileError';
  readonly code: string;

  constructor(path: string, isFolder: boolean) {
    super(`${path} is not a regular file`);
    this.code = isFolder ? 'EISDIR' : NO_FILE;
  }
}

/** A custom code, because rename would silently replace a device node. */
const NO_FILE = 'NOFILE';

/** This function, `write` and `commit` reject with the system error. */
export async function openAtomicFile(path: string, mode?: number): Promise<AtomicFile> {
  assertCreatable(path);
  const existing = await stat(path).catch(() => null);
  if (existing !== null && !existing.isFile()) throw new NotAFileError(path, existing.isDirectory());
  // A random suffix avoids user files and concurrent writers.
  const temp = `${path}.${randomBytes(4).toString('hex')}.part`;
  const handle = await open(temp, 'wx', mode);
  return {
    write: (chunk) => handle.writeFile(chunk),
    async commit(verify) {
      await handle.sync();
      await handle.close();
      // A virus scanner lets go of the new file by itself, but a person may have the old one open.
      const limitMs = existing === null ? 60_000 : 5_000;
      await retryWhileLocked(
        async () => {
          await verify?.(temp);
          await rename(temp, path);
        },
        { limitMs },
      ).catch((cause: unknown) => {
        // Windows' own code would blame permissions.
        throw isLocked(cause)
          ? Object.assign(new Error(`${path} is in use`, { cause }), { code: 'EBUSY' })
          : cause;
      });
    },
    async discard() {
      await handle.close().catch(() => undefined);
      await rm(temp, { force: true }).catch(() => undefined);
    },
  };
}

/** Writes a small file atomically. Rejects with the system error. */
export async function writeFileAtomic(path: string, text: string): Promise<void> {
  const temp = await openAtomicFile(path);
  try {
    await temp.write(text);
    await temp.commit();
  } finally {
    await temp.discard();
  }
}
