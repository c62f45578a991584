/** Reads pages from the workstation's archives. */
import { type Page, type Params, MAX_PAGE } from '#shared/contract/protocol.ts';
import type { PublicTable } from '#shared/domain/entities.ts';
import type { Activity, ArchiveName, Entities } from '#shared/domain/model.ts';
import type { Transport } from '../../net/transport.ts';
import type { ProfitQuery, ProfitReport } from '#shared/contract/profit.ts';
import type { Report, ReportQuery } from '#shared/contract/reports.ts';

export type ArchiveReader = Readonly<{
  /**
   * Returns `limit` records, or all that remain. Rejects with `RequestFailure`.
   * @param before the previous page's cursor; null for the newest
   */
  page: <A extends ArchiveName>(archive: A, before: number | null, limit?: number) => Promise<Page<A>>;
}>;

/** Search criteria for archived jobs. */
export type HistoryQuery = Omit<Params<'search'>, 'before' | 'limit'>;
type OrderQuery = Omit<Params<'searchOrders'>, 'before' | 'limit'>;

export type ArchiveSearcher = Readonly<{
  /**
   * Rejects with `RequestFailure`.
   * @param before the previous page's cursor; null for the newest
   */
  search: (query: HistoryQuery, before: number | null, limit: number) => Promise<Page<'jobs'>>;
  searchOrders: (query: OrderQuery, before: number | null, limit: number) => Promise<Page<'orders'>>;
  /** Reads a live or archived record. Rejects with `RequestFailure`. */
  record: <T extends PublicTable>(table: T, id: string) => Promise<Entities[T] | null>;
  /** Aggregates live and archived prints. Rejects with `RequestFailure`. */
  report: (query: ReportQuery) => Promise<Report>;
  /** Aggregates delivered orders. Rejects with `RequestFailure`. */
  profit: (query: ProfitQuery) => Promise<ProfitReport>;
}>;

const DEFAULT_PAGE_SIZE = 100;

export function createArchiveReader(transport: Pick<Transport, 'request'>): ArchiveReader & ArchiveSearcher {
  const page = async (
    archive: ArchiveName,
    before: number | null,
    limit = DEFAULT_PAGE_SIZE,
  ): Promise<Page> => {
    const first = await transport.request('page', { archive, before, limit });
    const remaining = limit - first.records.length;
    // A page of large records takes several responses.
    if (remaining <= 0 || first.next === null || first.records.length === 0) return first;
    const { records, next } = await page(archive, first.next, remaining);
    return { records: [...first.records, ...records], next, length: first.length };
  };
  return {
    // Safe cast: the records come from the requested archive.
    page: page as ArchiveReader['page'],
    search: (query, before, limit) => transport.request('search', { ...query, before, limit }),
    searchOrders: (query, before, limit) => transport.request('searchOrders', { ...query, before, limit }),
    record: async <T extends PublicTable>(table: T, id: string) =>
      (await transport.request('read', { table, id, consistency: 'local' })).record as Entities[T] | null,
    profit: (query) => transport.request('profit', query),
    report: (query) => transport.request('report', query),
  };
}

/** Reads one activity. Resolves with null if it cannot be read. */
export function readActivity(reader: ArchiveReader, id: number): Promise<Activity | null> {
  // Activities are numbered from 1 in archive order.
  return reader.page('activity', id, 1).then(
    ({ records }) => records[0] ?? null,
    () => null,
  );
}

/** Reads a whole archive, newest first. Checks `shouldContinue` after each page. */
export async function readAll<A extends ArchiveName>(
  reader: ArchiveReader,
  archive: A,
  shouldContinue: () => boolean = () => true,
): Promise<Page<A>['records']> {
  const pages: Page<A>['records'][] = [];
  let before: number | null = null;
  do {
    const page: Page<A> = await reader.page(archive, before, MAX_PAGE);
    pages.push(page.records);
    before = page.next;
  } while (before !== null && shouldContinue());
  return pages.flat();
}
