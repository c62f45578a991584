/**
 * Writes user files atomically through a temporary file and a rename. PrintRaft's own data must also survive
 * power loss and uses the storage module instead.
 */
import { randomBytes } from 'node:crypto';
import { open, rename, rm, stat } from 'node:fs/promises';

/** A file being written. Finish it with `commit` or `discard`. */
export type Beside = Readonly<{
  write: (piece: string | Uint8Array) => Promise<void>;
  /** Renames the file into place. */
  keep: () => Promise<void>;
  /** Deletes the temporary file. Never rejects; does nothing after `commit`. */
  drop: () => Promise<void>;
}>;

/** The target exists and is not a regular file. */
class NoFile extends Error {
  override readonly name = 'NotAFileError';
  readonly code: string;

  constructor(place: string, isFolder: boolean) {
    super(`${place} is not a regular file`);
    this.code = isFolder ? 'EISDIR' : NO_FILE;
  }
}

/** A custom code, because rename would silently replace a device node. */
const NO_FILE = 'NOFILE';

/** This function, `write` and `commit` reject with the system error. */
export async function openBeside(place: string): Promise<Beside> {
  const there = await stat(place).catch(() => null);
  if (there !== null && !there.isFile()) throw new NoFile(place, there.isDirectory());
  // A random suffix avoids user files and concurrent writers.
  const beside = `${place}.${randomBytes(4).toString('hex')}.part`;
  const handle = await open(beside, 'wx');
  return {
    write: (piece) => handle.writeFile(piece),
    async keep() {
      await handle.sync();
      await handle.close();
      await rename(beside, place);
    },
    async drop() {
      await handle.close().catch(() => undefined);
      await rm(beside, { force: true }).catch(() => undefined);
    },
  };
}

/** Writes a small file atomically. Rejects with the system error. */
export async function writeBeside(place: string, text: string): Promise<void> {
  const beside = await openBeside(place);
  try {
    await beside.write(text);
    await beside.keep();
  } finally {
    await beside.drop();
  }
}
