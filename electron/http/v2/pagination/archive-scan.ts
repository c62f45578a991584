/** Scans an archive, newest first. A record appended more than once is returned at its latest version's position. */
import { hash } from 'node:crypto';
import type { Archive } from '#shared/domain/model.ts';
import { exclusiveTurn } from '../../../api/clients/turn-queue.ts';
import type { ArchiveCursor, Page } from './page.ts';

/** Records examined per page and per event loop turn. Each may need decompressing and parsing. */
export const MAX_SCANNED = 2_000;
const SLICE_SIZE = 50;
/** How many already handled IDs a cursor remembers, and the hash length for each. */
const MAX_SETTLED = 256;
const ID_HASH_LENGTH = 8;

type Row = Readonly<{ id: string }>;

export const initialArchiveCursor = (length: number): ArchiveCursor => ({
  in: 'archive',
  below: length,
  length,
});

/** @returns the next cursor, or null at the end */
export async function scanArchive<E extends Row>(
  archive: Archive<E>,
  from: ArchiveCursor,
  matches: (record: E) => boolean,
  page: Page,
): Promise<ArchiveCursor | null> {
  const settled = readSettled(from.settled);
  let scanned = 0;
  for (let position = Math.min(from.below, archive.length) - 1; position >= 0; position -= 1) {
    if (page.remaining === 0 || scanned >= MAX_SCANNED) {
      const encoded = [...settled].slice(-MAX_SETTLED).join('');
      const { length } = from;
      return { in: 'archive', below: position + 1, length, ...(encoded === '' ? {} : { settled: encoded }) };
    }
    scanned += 1;
    if (scanned % SLICE_SIZE === 0) await exclusiveTurn();
    const record = archive.at(position);
    if (record === undefined) continue;
    const latest = archive.positionOf(record.id) ?? position;
    if (latest === position && matches(record)) page.add(record);
    // If the latest version was appended after the scan began, the scan will never reach it.
    if (latest === position || latest < from.length || settled.has(hashId(record.id))) continue;
    settled.add(hashId(record.id));
    const newest = archive.get(record.id);
    if (newest !== undefined && matches(newest)) page.add(newest);
  }
  return null;
}

const hashId = (id: string) => hash('sha256', id, 'base64url').slice(0, ID_HASH_LENGTH);

function readSettled(encoded = ''): Set<string> {
  return new Set(encoded.match(new RegExp(`.{${ID_HASH_LENGTH}}`, 'gs')) ?? []);
}
