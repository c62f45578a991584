/** Reads pages from the workstation's archives. */
import { createContext, useContext } from 'react';
import { type Page, type Params, MAX_PAGE } from '../../shared/contract/protocol.ts';
import type { ArchiveName } from '../../shared/domain/model.ts';
import type { Transport } from '../net/transport.ts';

export type Reader = Readonly<{
  /**
   * Returns `limit` records, or all that remain. Rejects with `RequestFailure`.
   * @param before the previous page's cursor; null for the newest
   */
  page: <A extends ArchiveName>(archive: A, before: number | null, limit?: number) => Promise<Page<A>>;
}>;

/** Search criteria for archived jobs. */
export type HistoryQuery = Omit<Params<'search'>, 'before' | 'limit'>;

export type Searcher = Readonly<{
  /**
   * Rejects with `RequestFailure`.
   * @param before the previous page's cursor; null for the newest
   */
  search: (query: HistoryQuery, before: number | null, limit: number) => Promise<Page<'jobs'>>;
}>;

const USUAL = 100;

export function createReader(transport: Pick<Transport, 'request'>): Reader & Searcher {
  const page = async (archive: ArchiveName, before: number | null, limit = USUAL): Promise<Page> => {
    const first = await transport.request('page', { archive, before, limit });
    const lacking = limit - first.records.length;
    // A page of large records takes several responses.
    if (lacking <= 0 || first.next === null || first.records.length === 0) return first;
    const { records, next } = await page(archive, first.next, lacking);
    return { records: [...first.records, ...records], next, length: first.length };
  };
  return {
    // Safe cast: the records come from the requested archive.
    page: page as Reader['page'],
    search: (query, before, limit) => transport.request('search', { ...query, before, limit }),
  };
}

/** Reads a whole archive, newest first. Checks `shouldContinue` after each page. */
export async function readAll<A extends ArchiveName>(
  reader: Reader,
  archive: A,
  keepOn: () => boolean = () => true,
): Promise<Page<A>['records']> {
  const pages: Page<A>['records'][] = [];
  let before: number | null = null;
  do {
    const page: Page<A> = await reader.page(archive, before, MAX_PAGE);
    pages.push(page.records);
    before = page.next;
  } while (before !== null && keepOn());
  return pages.flat();
}

export const ReaderContext = createContext<(Reader & Searcher) | null>(null);

export function useReader(): Reader & Searcher {
  const reader = useContext(ReaderContext);
  if (!reader) throw new Error('Missing ArchiveReaderContext provider.');
  return reader;
}
