/** Reads archive pages in slices, so that decompression does not block the event loop. */
import type { Workstation } from '../workstation-interface.ts';
import type { Page, ValidParams } from '#shared/contract/protocol.ts';
import type { Archive, Archived, ArchiveName } from '#shared/domain/model.ts';
import { exclusiveTurn } from './turn-queue.ts';

/** Records read per event loop turn. */
const SLICE = 40;
/** A page ends once it reaches this many characters. One activity can list 500 spools. */
const PAGE_LENGTH = 256 * 1024;

type PageParams = ValidParams<'page'>;

/**
 * Returns the records before position `before`, newest first. Returns fewer than `limit` if they are large.
 */
export async function readPage(workstation: Pick<Workstation, 'shop'>, params: PageParams): Promise<Page> {
  const { length } = workstation.shop.archive[params.archive];
  const end = Math.min(params.before ?? length, length);
  const start = Math.max(0, end - params.limit);
  const records: Archived[ArchiveName][] = [];
  let position = end;
  for (let characters = 0; position > start && characters < PAGE_LENGTH;) {
    position -= 1;
    if ((end - position) % SLICE === 0) await exclusiveTurn();
    // Look it up each time, because a snapshot may have replaced the state.
    const archive: Archive<Archived[ArchiveName]> = workstation.shop.archive[params.archive];
    const record = archive.at(position);
    if (record === undefined) continue;
    records.push(record);
    characters += JSON.stringify(record).length;
  }
  return { records, next: position > 0 ? position : null, length };
}
