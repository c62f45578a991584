/** Reads recordings of real printers. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { externalFixture } from '../../../test/support/external-fixtures.ts';

export type RecordedLine = Readonly<{
  /** The file and line number, such as `02-idle:4`. */
  source: string;
  /** Milliseconds since the file began. A request was sent `ms` earlier. */
  t?: number;
  ms?: number;
  /** What was done to the printer. */
  note?: string;
  request?: Readonly<{
    method: string;
    path: string;
    headers?: Record<string, string>;
    json?: unknown;
    form?: Record<string, string | { filename: string; size: number }>;
  }>;
  status?: number;
  headers?: Record<string, string>;
  body?: unknown;
  error?: string;
  /** A WebSocket event, as the client saw it. */
  ws?: 'open' | 'sent' | 'received' | 'ping' | 'closed';
  mqtt?: 'sent' | 'received';
  topic?: string;
  ftp?: 'sent' | 'received';
  message?: unknown;
  /** The size of a picture or file that is left out. */
  omittedBytes?: number;
  /** "Record this printer" names the driver in the first line, and notes each connection and each reported state. */
  driver?: string;
  /** The placeholder for the printer's identity. */
  identity?: string | null;
  connection?: 'opening' | 'open' | 'closed';
  problem?: string | null;
  reported?: string;
}>;

/**
 * Finds `DRIVER` or `DRIVER/VERSION` in the driver's `recordings` folder, or else among other projects' captures, which
 * stay outside the repository.
 */
const locate = (folder: string) =>
  [
    join(import.meta.dirname, '..', folder.replace(/\/|$/, '/recordings/')),
    externalFixture('printers', folder),
  ].find((path) => existsSync(path));

/** Returns the lines of all files in `folder` whose names start with `prefix`, in order. Throws if there are none. */
export function readRecording(folder: string, prefix = ''): RecordedLine[] {
  const directory = locate(folder) ?? folder;
  const names = readdirSync(directory).filter((name) => name.startsWith(prefix) && name.endsWith('.jsonl'));
  if (names.length === 0) throw new Error(`There is no recording ${folder}/${prefix}.`);
  return names.sort().flatMap((name) =>
    readFileSync(join(directory, name), 'utf8')
      .trim()
      .split('\n')
      .map((line, index) => ({
        ...(JSON.parse(line) as object),
        source: `${name.replace('.jsonl', '')}:${index + 1}`,
      })),
  );
}
