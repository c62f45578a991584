/** Records the file operations under one directory and lets tests inject failures. Fed by `fs-hooks.ts`. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import type { FileId, Files, Op } from './disk.ts';

/** The kinds of operation that can be made to fail. */
export type Attempt = Exclude<Op['kind'], 'syncFailed'>;

let current: Recording | null = null;

export class Recording {
  readonly ops: Op[] = [];
  readonly base: Files;
  /**
   * Called before each operation; return an error to fail it. With `half`, the first half of a write
   * succeeds.
   */
  fails: (attempt: Attempt, path: string) => Readonly<{ error: Error; half?: boolean }> | null = () => null;
  readonly #root: string;
  readonly #ids: Map<string, FileId>;
  readonly #sizes: Map<FileId, number>;
  #next: FileId;

  private constructor(root: string) {
    this.#root = resolve(root);
    this.base = readFiles(this.#root);
    const files = [...this.base.files.entries()];
    this.#ids = new Map(files.map(([path], id) => [path, id]));
    this.#sizes = new Map(files.map(([, data], id) => [id, data.length]));
    this.#next = files.length;
  }

  /** Records operations under `root` while `work` runs. Recordings cannot overlap. */
  static async of<T>(root: string, work: (recording: Recording) => Promise<T>): Promise<T> {
    if (current !== null) throw new Error('a recording is already active');
    const recording = new Recording(root);
    current = recording;
    try {
      return await work(recording);
    } finally {
      current = null;
    }
  }

  /** The path relative to the root, or null if it is outside. */
  relativePath(path: unknown): string | null {
    if (typeof path !== 'string') return null;
    const full = resolve(path);
    if (full !== this.#root && !full.startsWith(this.#root + sep)) return null;
    return relative(this.#root, full) || '.';
  }

  /**
   * Throws the injected error, if any. For a partial write, returns it for the caller to throw after writing
   * half.
   */
  attempt(attempt: Attempt, path: string): Error | null {
    const failure = this.fails(attempt, path);
    if (failure === null) return null;
    if (attempt === 'write' && failure.half === true) return failure.error;
    throw failure.error;
  }

  /** Records that a file was opened for writing, which may create or truncate it. */
  opened(path: string, truncated: boolean): FileId {
    const known = this.#ids.get(path);
    if (known !== undefined) {
      if (truncated && this.#sizes.get(known) !== 0) this.resized(known, 0);
      return known;
    }
    const file = this.#next++;
    this.#ids.set(path, file);
    this.#sizes.set(file, 0);
    this.ops.push({ kind: 'create', path, file });
    return file;
  }

  written(file: FileId, offset: number | null, data: Uint8Array): void {
    const size = this.#sizes.get(file) ?? 0;
    const at = offset ?? size;
    this.ops.push({ kind: 'write', file, offset: at, data: Buffer.from(data) });
    this.#sizes.set(file, Math.max(size, at + data.length));
  }

  resized(file: FileId, size: number): void {
    this.ops.push({ kind: 'truncate', file, size });
    this.#sizes.set(file, size);
  }

  renamed(from: string, to: string): void {
    const file = this.#ids.get(from);
    this.#ids.delete(from);
    if (file !== undefined) this.#ids.set(to, file);
    this.ops.push({ kind: 'rename', from, to });
  }

  removed(path: string): void {
    for (const name of [...this.#ids.keys()])
      if (name === path || name.startsWith(`${path}/`)) this.#ids.delete(name);
    this.ops.push({ kind: 'remove', path });
  }
}

/** Reads a directory tree. */
export function readFiles(root: string): Files {
  const directories = new Set<string>();
  const files = new Map<string, Buffer>();
  const items = readdirSync(root, { recursive: true, withFileTypes: true });
  for (const item of items) {
    const path = join(item.parentPath, item.name);
    if (item.isDirectory()) directories.add(relative(root, path));
    else files.set(relative(root, path), readFileSync(path));
  }
  return { directories, files };
}

/** Writes a directory tree into an empty directory. */
export function writeFiles(root: string, { directories, files }: Files): void {
  for (const path of [...directories].sort()) mkdirSync(join(root, path), { recursive: true });
  for (const [path, data] of files) writeFileSync(join(root, path), data);
}

/** The active recording that covers this path, or null. */
export function recordedAt(path: unknown): Readonly<{ recording: Recording; path: string }> | null {
  const at = current?.relativePath(path) ?? null;
  return current === null || at === null ? null : { recording: current, path: at };
}
