/** This workstation's photos of prints, in one folder. They are not in the log or in backups. */
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { sum } from '#shared/lib/arrays.ts';
import {
  discardFile,
  fileSize,
  listDirectory,
  makeDirectory,
  writeAtomically,
} from '../../platform/files.ts';

/** `at` is the print's `photoAt`. It also tells apart prints that have the same id, as after a restore. */
export type PhotoKey = Readonly<{ print: string; at: number }>;

/** The free space that photos must leave for the shop's records. */
const MIN_FREE_BYTES = 512 * 1024 * 1024;

/** A photo's file name, which sorts by age. It ends in `.jpg` whatever the format, because the key has to find it. */
const nameOf = ({ print, at }: PhotoKey) =>
  `${String(at).padStart(14, '0')}-${encodeURIComponent(print)}.jpg`;

export class PhotoStore {
  readonly #directory: string;
  readonly #quotaBytes: number;
  readonly #freeBytes: (directory: string) => Promise<number>;
  /** The size of each photo, by file name. Undefined until the first write lists the folder. */
  #sizes: Map<string, number> | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(directory: string, quotaBytes: number, freeBytes: (directory: string) => Promise<number>) {
    this.#directory = directory;
    this.#quotaBytes = quotaBytes;
    this.#freeBytes = freeBytes;
  }

  /** Null if the photo is missing or cannot be read. */
  read(key: PhotoKey): Promise<Buffer | null> {
    return readFile(join(this.#directory, nameOf(key))).catch(() => null);
  }

  /** Stores a photo and deletes the oldest beyond the quota. Returns whether it was kept. Rejects with the system error. */
  write(key: PhotoKey, photo: Uint8Array): Promise<boolean> {
    const writing = this.#queue.then(() => this.#write(nameOf(key), photo));
    this.#queue = writing.catch(() => undefined);
    return writing;
  }

  async #write(name: string, photo: Uint8Array): Promise<boolean> {
    if (photo.length > this.#quotaBytes) return false;
    if ((await this.#freeBytes(dirname(this.#directory))) < MIN_FREE_BYTES) return false;
    const sizes = (this.#sizes ??= await this.#list());
    await makeDirectory(this.#directory);
    await writeAtomically(join(this.#directory, name), photo);
    sizes.set(name, photo.length);
    let total = sum(sizes.values());
    for (const oldest of [...sizes.keys()].sort()) {
      if (total <= this.#quotaBytes) break;
      total -= sizes.get(oldest) ?? 0;
      // A locked photo stays listed, so that the next write deletes it.
      if (await discardFile(join(this.#directory, oldest))) sizes.delete(oldest);
    }
    return sizes.has(name);
  }

  async #list(): Promise<Map<string, number>> {
    const sizes = new Map<string, number>();
    for (const name of await listDirectory(this.#directory))
      sizes.set(name, (await fileSize(join(this.#directory, name))) ?? 0);
    return sizes;
  }
}
