/**
 * Scans an archive, newest first. A record appended more than once is returned at its latest version's
 * position. The archive provides that version but not its position, so older versions are recognised by
 * differing from it; two identical versions always have a different one between them.
 */
import { hash } from 'node:crypto';
import type { Archive } from '../../../../shared/domain/model.ts';
import { ownTurn } from '../../../viewer/turns.ts';
import type { InArchive, Page } from './page.ts';

/** Records examined per page and per event loop turn. Each may need decompressing and parsing. */
export const MAX_LOOKED = 2_000;
const SLICE = 50;
/** How many already handled IDs a cursor remembers, and the hash length for each. */
const MAX_SETTLED = 256;
const WORD = 8;

type Row = Readonly<{ id: string }>;

export const fromTop = (length: number): InArchive => ({ in: 'archive', below: length, length });

/**
 * @param repeats whether a record can be appended more than once
 * @returns the next cursor, or null at the end
 */
export async function walkArchive<E extends Row>(
  archive: Archive<E>,
  from: InArchive,
  { matches, repeats }: Readonly<{ matches: (record: E) => boolean; repeats: boolean }>,
  page: Page,
): Promise<InArchive | null> {
  const settled = readSettled(from.settled);
  let since: ReadonlySet<string> | null = null;
  let looked = 0;
  for (let position = Math.min(from.below, archive.length) - 1; position >= 0; position -= 1) {
    if (page.room === 0 || looked >= MAX_LOOKED) {
      const word = [...settled].slice(-MAX_SETTLED).join('');
      const { length } = from;
      return { in: 'archive', below: position + 1, length, ...(word === '' ? {} : { settled: word }) };
    }
    looked += 1;
    if (looked % SLICE === 0) await ownTurn();
    const record = archive.at(position);
    if (record === undefined) continue;
    const newest = repeats ? (archive.get(record.id) ?? record) : record;
    if (newest === record || JSON.stringify(newest) === JSON.stringify(record)) {
      const isDone = repeats && settled.size > 0 && settled.has(wordOf(record.id));
      if (!isDone && matches(record)) page.add(record);
      continue;
    }
    const word = wordOf(record.id);
    if (settled.has(word)) continue;
    settled.add(word);
    // If the latest version was appended after the scan began, the scan will never reach it.
    since ??= await cameInSince(archive, from.length);
    if (since.has(record.id) && matches(newest)) page.add(newest);
  }
  return null;
}

/** Returns the IDs appended at or after position `first`. */
async function cameInSince(archive: Archive<Row>, first: number): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (let position = first; position < archive.length; position += 1) {
    if (position % SLICE === 0) await ownTurn();
    const record = archive.at(position);
    if (record !== undefined) ids.add(record.id);
  }
  return ids;
}

const wordOf = (id: string) => hash('sha256', id, 'base64url').slice(0, WORD);

function readSettled(word = ''): Set<string> {
  return new Set(word.match(new RegExp(`.{${WORD}}`, 'gs')) ?? []);
}
