/** Cursor pagination for `/api/v2` lists: first the table, then its archive. */
import { z } from 'zod';
import type { KindName } from '#shared/contract/v2.ts';
import type { Archive, State } from '#shared/domain/model.ts';
import { findByExternalId } from '#shared/domain/orders/lookup.ts';
import { byFile } from '#shared/domain/state/keys.ts';
import { Consistency } from '../../consistency.ts';
import { initialArchiveCursor, scanArchive } from './archive-scan.ts';
import { type Cursor, decodeCursor, Page } from './page.ts';
import { buildFilter, filterShape } from '../filters.ts';
import { present, type Records } from '../collections.ts';
import { STAGES } from './order.ts';
import { type TableScan, scanTable } from './table-scan.ts';

const MAX_PAGE_SIZE = 500;
export const DEFAULT_PAGE_SIZE = 100;
const Limit = z
  .string()
  .regex(/^\d{1,4}$/, 'must be a whole number')
  .transform(Number)
  .pipe(z.int().min(1, 'must be at least 1').max(MAX_PAGE_SIZE, `must be at most ${MAX_PAGE_SIZE}`))
  .meta({
    type: 'integer',
    minimum: 1,
    maximum: MAX_PAGE_SIZE,
    description: `Page size. Defaults to ${DEFAULT_PAGE_SIZE}.`,
  });

/** Query parameters shared by all lists. */
export const PAGING = {
  limit: Limit.optional(),
  cursor: z
    .string()
    .max(16_384, 'must be the `next` value from a page of this list')
    .optional()
    .meta({ description: 'The `next` value of the previous page.' }),
  consistency: Consistency,
} as const;

/** Rejects unknown parameters, because a misspelt filter would otherwise return everything. */
export function listQuery(kind: KindName) {
  return z.strictObject({ ...filterShape(kind), ...PAGING });
}
export type ListQuery = Readonly<{ limit?: number | undefined; cursor?: string | undefined }>;

/**
 * Returns one page as JSON. If nothing changes, each record appears once across all pages. A record that
 * changes between pages may appear twice, but one that exists throughout is never skipped.
 * @param index the applied index of `shop`
 * @throws HttpError 400 for an invalid cursor
 */
export async function readPage(
  shop: State,
  index: number,
  kind: KindName,
  query: ListQuery,
  toItem = (record: object) => present(shop, kind, record),
): Promise<string> {
  const page = new Page(query.limit ?? DEFAULT_PAGE_SIZE, toItem);
  const cursor = query.cursor === undefined ? null : decodeCursor(kind, query.cursor);
  const { stages, rows, archive, matches } = listSource(shop, kind, query);
  const top = initialArchiveCursor(archive?.length ?? 0);

  let next: Cursor | null = null;
  if (cursor?.in !== 'archive') next = await scanTable({ stages, rows, matches }, cursor, page);
  if (next === null && archive !== null) {
    const from = cursor?.in === 'archive' ? cursor : top;
    // An order that is live again has been listed from the table.
    const isListed = (record: Row) => (kind !== 'orders' || !shop.orders.has(record.id)) && matches(record);
    next = await scanArchive(archive, from, isListed, page);
  }
  return page.serialise(kind, next, index);
}

type Row = Records[KindName];
type Filters = Readonly<Record<string, string | undefined>>;
type ListSource = Readonly<{ archive: Archive<Row> | null }> & TableScan<Row>;

/**
 * Captures the table up front, so that a record archived while the page is built comes only from the table.
 */
function listSource(shop: State, kind: KindName, query: ListQuery): ListSource {
  const filters = query as Filters;
  const { externalId } = filters;
  const parts = {
    stages: STAGES[kind],
    rows: kind === 'activity' ? [] : Array.from<Row>(shop[kind].values()),
    archive: archiveFor(shop, kind, filters),
    matches: buildFilter(kind, filters, shop),
    ...(kind === 'orders' &&
      externalId !== undefined && { rows: [findByExternalId(shop, externalId) ?? []].flat() }),
    ...(kind === 'files' && { rows: [...shop.files.values()].filter(({ id }) => !isPersonalFile(shop, id)) }),
  };
  // All parts have the same record type, which the compiler cannot infer across the union.
  return parts as unknown as ListSource;
}

/** Whether only personalised parts have a file. It belongs to their order lines, and not to the library. */
function isPersonalFile({ index, parts }: State, id: string): boolean {
  const owners = [...index.find('parts', byFile(id))];
  return owners.length > 0 && owners.every((part) => parts.get(part)?.personal ?? parts.get(part)?.template);
}

/** Null for a scan that cannot find anything, or that an index replaces. That spares a client its empty pages. */
function archiveFor({ archive }: State, kind: KindName, { status, outcome, state, externalId }: Filters) {
  const allowsAny = (filter: string | undefined, ...ended: string[]) =>
    filter === undefined || ended.includes(filter);
  switch (kind) {
    case 'jobs':
      return allowsAny(status, 'Done', 'Cancelled') ? archive.jobs : null;
    case 'prints':
      return outcome === 'running' ? null : archive.prints;
    case 'orders':
      return externalId === undefined && allowsAny(state, 'delivered', 'cancelled') ? archive.orders : null;
    case 'activity':
      return archive.activity;
    default:
      return null;
  }
}
