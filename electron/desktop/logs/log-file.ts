/**
 * The desktop app's rotating log file. Logging never fails or blocks: lines that cannot be written are dropped, and
 * only `flush` waits for the disk.
 */
import { once } from 'node:events';
import { appendFileSync, mkdirSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { createStream } from 'rotating-file-stream';
import { formatRecord, type LogRecord } from '../../platform/logging/logger.ts';
import { redactSecrets } from '../../platform/logging/scrub.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { isLocked } from '../../platform/fs-errors.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

const NAME = 'printraft.log';
const MAX_MESSAGE_LENGTH = 2_000;
/** Bounds memory while the disk hangs; the oldest lines are dropped. */
const MAX_QUEUED_LINES = 1_000;
const FOLDER = { recursive: true, mode: 0o700 } as const;
const FILE = { mode: 0o600 } as const;

/** None of these functions throws or rejects. */
export type LogFile = Readonly<{
  folder: string;
  /** Queues the record as one line, with secrets removed. */
  write: (record: LogRecord) => void;
  /** Resolves when the queue has been written. */
  written: () => Promise<void>;
  /** Writes the queue synchronously, for use just before the process exits. */
  flush: () => void;
  /** Returns the last lines, oldest first. */
  tail: (lines: number) => Promise<readonly string[]>;
}>;

/**
 * Creates nothing on disk until the first line. A file is rotated once it reaches `fileBytes`; `files` (at least 2)
 * includes the current one.
 */
export function createLogFile(folder: string, { fileBytes = 1024 * 1024, files = 5 } = {}): LogFile {
  // Lines wait here, not in the stream's buffer, where `flush` could not reach them.
  const queue: string[] = [];
  let writing: Promise<void> | null = null;
  let rotatesFrom = 0;

  // A stream is unusable after an error such as a full disk, so each burst of lines gets a new one.
  const writeBurst = async () => {
    await mkdir(folder, FOLDER);
    const rotation = performance.now() >= rotatesFrom && { size: `${fileBytes}B` as const };
    const stream = createStream(NAME, { path: folder, rotate: files - 1, ...rotation, ...FILE });
    const feed = async () => {
      await once(stream, 'open');
      while (queue.length > 0 && stream.writable)
        await new Promise((resolve) => stream.write(queue.shift(), resolve));
      stream.end();
    };
    await Promise.all([finished(stream), feed()]).catch((error: unknown) => {
      // Each rotation that fails halfway pushes out an old file, so the current one grows for a while instead.
      if (isLocked(error)) rotatesFrom = performance.now() + HOUR_MS;
      throw error;
    });
  };
  const drain = async () => {
    while (queue.length > 0) await retryWhileLocked(writeBurst).catch(() => queue.splice(0));
    writing = null;
  };
  return {
    folder,
    write(record) {
      const message = redactSecrets(record.message)
        .slice(0, MAX_MESSAGE_LENGTH)
        .replaceAll(/\s*[\r\n]+\s*/g, ' · ');
      if (queue.push(`${formatRecord({ ...record, message })}\n`) > MAX_QUEUED_LINES) queue.shift();
      writing ??= drain();
    },
    written: () => writing ?? Promise.resolve(),
    flush() {
      if (queue.length === 0) return;
      try {
        mkdirSync(folder, FOLDER);
        appendFileSync(join(folder, NAME), queue.splice(0).join(''), FILE);
      } catch {
        // There is nowhere left to report this.
      }
    },
    async tail(lines) {
      const stored = await Promise.all([`${NAME}.1`, NAME].map((name) => readLines(join(folder, name))));
      return [...stored.flat(), ...queue.map((line) => line.trimEnd())].slice(-lines);
    },
  };
}

async function readLines(file: string): Promise<readonly string[]> {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text.split('\n').filter((line) => line !== '');
}
