/**
 * Scans an archive, newest first. A record appended more than once is returned at its latest version's
 * position. The archive provides that version but not its position, so older versions are recognised by
 * differing from it; two identical versions always have a different one between them.
 */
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

/**
 * @param repeats whether a record can be appended more than once
 * @returns the next cursor, or null at the end
 */
export async function scanArchive<E extends Row>(
  archive: Archive<E>,
  from: ArchiveCursor,
  { matches, repeats }: Readonly<{ matches: (record: E) => boolean; repeats: boolean }>,
  page: Page,
): Promise<ArchiveCursor | null> {
  const settled = readSettled(from.settled);
  let appended: ReadonlySet<string> | null = null;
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
    const newest = repeats ? (archive.get(record.id) ?? record) : record;
    if (newest === record || JSON.stringify(newest) === JSON.stringify(record)) {
      const isDone = repeats && settled.size > 0 && settled.has(hashId(record.id));
      if (!isDone && matches(record)) page.add(record);
      continue;
    }
    const encoded = hashId(record.id);
    if (settled.has(encoded)) continue;
    settled.add(encoded);
    // If the latest version was appended after the scan began, the scan will never reach it.
    appended ??= await idsAppendedSince(archive, from.length);
    if (appended.has(record.id) && matches(newest)) page.add(newest);
  }
  return null;
}

/** Returns the IDs appended at or after position `first`. */
async function idsAppendedSince(archive: Archive<Row>, first: number): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (let position = first; position < archive.length; position += 1) {
    if (position % SLICE_SIZE === 0) await exclusiveTurn();
    const record = archive.at(position);
    if (record !== undefined) ids.add(record.id);
  }
  return ids;
}

const hashId = (id: string) => hash('sha256', id, 'base64url').slice(0, ID_HASH_LENGTH);

function readSettled(encoded = ''): Set<string> {
  return new Set(encoded.match(new RegExp(`.{${ID_HASH_LENGTH}}`, 'gs')) ?? []);
}
