/**
 * What the app tells, kept in a few files of bounded size for whoever looks into a fault. Never a reason to fail, nor to
 * wait: what cannot be written is not, and a disk that hangs holds nobody but who calls `flush`.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { appendFile, mkdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { withoutSecrets } from './scrub.ts';

const NAME = 'printraft.log';
const FILE_BYTES = 1024 * 1024;
const FILES = 5;
/** Longer than any sentence of ours. */
const LINE = 2_000;
/** Lines that wait for the disk at most; the oldest give way. */
const MAX_WAITING = 1_000;
const FOLDER = { recursive: true, mode: 0o700 } as const;
const FILE = { mode: 0o600 } as const;

export type LogFile = Readonly<{
  /** Where its files are. */
  folder: string;
  /** One line, with the time; secrets are taken out. Never throws. */
  write: (sentence: string) => void;
  /** Resolves when no line waits any more. Never rejects. */
  written: () => Promise<void>;
  /** Writes what waits before it returns: the last line before an end is the one that is wanted. Never throws. */
  flush: () => void;
  /** The last lines, the oldest first. Never rejects. */
  tail: (lines: number) => Promise<readonly string[]>;
}>;

export type LogFileOptions = Readonly<{
  fileBytes?: number;
  /** That there are at most. */
  files?: number;
  now?: () => Date;
}>;

/** Nothing is made before the first line is written. */
export function createLogFile(folder: string, options: LogFileOptions = {}): LogFile {
  const { fileBytes = FILE_BYTES, files = FILES, now = () => new Date() } = options;
  const file = (age: number) => join(folder, age === 0 ? NAME : `${NAME}.${age}`);
  const waiting: string[] = [];
  let writing: Promise<void> | null = null;

  const makeRoom = async (bytes: number) => {
    await mkdir(folder, FOLDER);
    const size = (await stat(file(0)).catch(() => null))?.size ?? 0;
    if (size === 0 || size + bytes <= fileBytes) return;
    await rm(file(files - 1), { force: true });
    // There may be none of that age yet.
    for (let age = files - 2; age >= 0; age -= 1) await rename(file(age), file(age + 1)).catch(ignore);
  };
  const drain = async () => {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      // The disk may be full, or somebody else's. The line waits meanwhile, where `flush` finds it.
      await makeRoom(Buffer.byteLength(next)).catch(ignore);
      await appendFile(file(0), waiting.shift() ?? '', FILE).catch(ignore);
    }
    writing = null;
  };
  return {
    folder,
    write(sentence) {
      const told = withoutSecrets(sentence)
        .slice(0, LINE)
        .replaceAll(/\s*[\r\n]+\s*/g, ' · ');
      if (waiting.push(`${now().toISOString()} ${told}\n`) > MAX_WAITING) waiting.shift();
      writing ??= drain();
    },
    written: () => writing ?? Promise.resolve(),
    flush() {
      if (waiting.length === 0) return;
      try {
        mkdirSync(folder, FOLDER);
        appendFileSync(file(0), waiting.splice(0).join(''), FILE);
      } catch {
        // As any line that cannot be written.
      }
    },
    async tail(lines) {
      const kept = await Promise.all((files > 1 ? [1, 0] : [0]).map((age) => linesOf(file(age))));
      return [...kept.flat(), ...waiting.map((line) => line.trimEnd())].slice(-lines);
    },
  };
}

const ignore = () => undefined;

async function linesOf(file: string): Promise<readonly string[]> {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text.split('\n').filter((line) => line !== '');
}
