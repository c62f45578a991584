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
    next = await scanArchive(archive, from, { matches: isListed, repeats: kind !== 'activity' }, page);
  }
  return page.serialise(kind, next, index);
}

type Row = Records[KindName];
type ListSource = Readonly<{ archive: Archive<Row> | null }> & TableScan<Row>;

/**
 * Captures the table up front, so that a record archived while the page is built comes only from the table.
 */
function listSource(shop: State, kind: KindName, query: ListQuery): ListSource {
  const filters = query as Readonly<Record<string, string | undefined>>;
  const parts = {
    stages: STAGES[kind],
    rows: kind === 'activity' ? [] : Array.from<Row>(shop[kind].values()),
    archive: kind === 'jobs' || kind === 'prints' || kind === 'activity' ? shop.archive[kind] : null,
    matches: buildFilter(kind, filters, shop),
    ...(kind === 'orders' && orderSource(shop, filters)),
    ...(kind === 'files' && { rows: [...shop.files.values()].filter(({ id }) => !isPersonalFile(shop, id)) }),
  };
  // All parts have the same record type, which the compiler cannot infer across the union.
  return parts as unknown as ListSource;
}

/** Whether only personalised parts have a file. It belongs to their order lines, and not to the library. */
function isPersonalFile({ index, parts }: State, id: string): boolean {
  const owners = [...index.find('parts', byFile(id))];
  return owners.length > 0 && owners.every((part) => parts.get(part)?.personal);
}

/** Spares a client the empty pages of a scan that cannot find anything, or that the index can replace. */
function orderSource(shop: State, { externalId, state }: Readonly<Record<string, string | undefined>>) {
  if (externalId !== undefined) return { rows: [findByExternalId(shop, externalId) ?? []].flat() };
  return state === 'quote' || state === 'open' || state === 'ready' ? {} : { archive: shop.archive.orders };
}
