import { join } from 'node:path';
import { z } from 'zod';
import type { Logger } from '../platform/logging/logger.ts';
import { readTextFile, writeAtomically } from '../platform/files.ts';
import { Journal, JournalEntry } from './journal.ts';

const JournalFile = z.object({ version: z.literal(1), endings: z.array(JournalEntry) });

/** Opens `print-endings.json`. Failures are only logged: at worst, a person is asked how a print ended. */
export async function openJournal(directory: string, log: Pick<Logger, 'warn'>): Promise<Journal> {
  const path = join(directory, 'print-endings.json');
  const stored = await readTextFile(path)
    .then((text) => (text === null ? [] : JournalFile.parse(JSON.parse(text)).endings))
    .catch((cause: unknown) => {
      log.warn({ err: cause }, `Could not read ${path}.`);
      return [];
    });
  const write = (endings: readonly JournalEntry[]) =>
    writeAtomically(path, JSON.stringify({ version: 1, endings })).catch((cause: unknown) =>
      log.warn({ err: cause }, `Could not save ${path}.`),
    );
  return new Journal(stored, write, Date.now);
}
