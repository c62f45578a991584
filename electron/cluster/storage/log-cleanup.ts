/** Cleans up an undamaged log after a crash. */
import { join } from 'node:path';
import {
  discardFile,
  fsyncDirectory,
  fsyncFile,
  listDirectory,
  removeFile,
  truncateFile,
} from '../../platform/files.ts';
import type { LogScan } from './log-scan.ts';

/** Durably truncates the torn tail, which was never acknowledged, and removes empty and temporary files. */
export async function cleanUpLog(directory: string, scan: LogScan): Promise<void> {
  if (scan.torn !== null) await truncateFile(scan.torn.file, scan.torn.offset);
  // A process killed between insert and fdatasync leaves a line that is readable but not yet durable.
  const newest = scan.segments.findLast(({ documents }) => documents > 0);
  if (newest !== undefined) await fsyncFile(newest.path);
  for (const { path, documents } of scan.segments) if (documents === 0) await removeFile(path);
  for (const name of await listDirectory(directory)) {
    // NeDB would restore a missing segment from its `~` file.
    if (name.endsWith('~')) await removeFile(join(directory, name));
    if (name.endsWith('.tmp')) await discardFile(join(directory, name));
  }
  await fsyncDirectory(directory);
}
