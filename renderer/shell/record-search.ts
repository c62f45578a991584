/** Searches records by id, name or note. The command palette runs this on every keystroke. */
import type { Filament, Job, Printer, Shop, Spool } from '#shared/domain/model.ts';
import { orderNumberOf } from '#shared/domain/orders/number.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { productName } from '#shared/contract/refusal-messages.ts';
import { isListed } from '#shared/domain/parts/schema.ts';
import { keywordsOf } from '#shared/domain/orders/search.ts';
import { jobView } from '../store/replica/names.ts';
import { sortedOrders } from '../features/orders/selectors.ts';
import { byName, weakMemo } from '../lib/collections.ts';
import { rowOf } from '../features/files/selectors.ts';

export type RecordKind = 'printer' | 'order' | 'job' | 'spool' | 'filament' | 'part';
export type RecordMatch = Readonly<{
  kind: RecordKind;
  id: string;
  /** A printer's name, or any other record's id. */
  name: string;
  /** The description shown next to the name. */
  description: string;
}>;

type SearchEntry = RecordMatch & Readonly<{ lowerName: string; text: string }>;

/** Best first: exact name, name prefix, name substring, any other field. */
const RANKS = 4;
const MAX_ENDED_JOBS = 3;
/** Matches of this rank or worse are often accidental. */
export const WEAK_MATCH_RANK = 2;

const toSearchEntry = (
  kind: RecordKind,
  id: string,
  description: string,
  keywords: readonly string[],
  name = id,
): SearchEntry => ({
  kind,
  id,
  description,
  name,
  lowerName: name.toLowerCase(),
  text: [id, name, description, ...keywords].join('\n').toLowerCase(),
});

const printerModel = (printer: Printer) => `${printer.maker} ${printer.model}`.trim();

const printers = weakMemo((table: Shop['printers']) =>
  activeRecords(table).map((record) =>
    toSearchEntry('printer', record.id, printerModel(record), [record.note, record.group], record.name),
  ),
);
const filaments = weakMemo((table: Shop['filaments']) =>
  activeRecords(table).map((record) =>
    toSearchEntry('filament', record.id, productName(record), [record.note, record.article]),
  ),
);
function jobEntry(job: Job) {
  const { id, name, file, note, customer } = jobView(job);
  return toSearchEntry('job', id, name, [file, note, customer]);
}
const jobs = weakMemo((table: Shop['jobs']) =>
  [...table.values()].filter(({ completedAt }) => completedAt === null).map(jobEntry),
);
/** The latest to end comes first. */
const endedJobs = weakMemo((table: Shop['jobs']) =>
  [...table.values()]
    .filter(({ completedAt }) => completedAt !== null)
    .sort((a, b) => (b.completedAt ?? 0) - (a.completedAt ?? 0))
    .map(jobEntry),
);
const orderEntry = weakMemo((order: Order) =>
  toSearchEntry('order', order.id, order.customer, keywordsOf(order), orderNumberOf(order)),
);
const orders = weakMemo((table: Shop['orders']) => sortedOrders(table).map(orderEntry));
/** A part is also found by its files. Its id is neither searched nor shown. */
const partsOf = weakMemo((files: Shop['files']) =>
  weakMemo((parts: Shop['parts']) =>
    [...parts.values()].filter(isListed).map((part) => {
      const keywords = rowOf({ files, parts }, part).files.flatMap(({ name, tags }) => [name, ...tags]);
      return { ...toSearchEntry('part', '', part.name, keywords), id: part.id };
    }),
  ),
);
const spoolsOf = weakMemo((products: Shop['filaments']) =>
  weakMemo((table: Shop['spools']) =>
    activeRecords(table).map((spool: Spool) => {
      const product: Filament | undefined = products.get(spool.filament);
      const description = product === undefined ? spool.filament : productName(product);
      return toSearchEntry('spool', spool.id, description, [spool.note, spool.location, spool.lot]);
    }),
  ),
);

type Retirable = Readonly<{ id: string; retired: boolean }>;

function activeRecords<E extends Retirable>(table: ReadonlyMap<string, E>): readonly E[] {
  return [...table.values()].filter(({ retired }) => !retired);
}

type Tables = Pick<Shop, 'printers' | 'filaments' | 'spools' | 'jobs' | 'orders' | 'files' | 'parts'>;

function entriesOf(tables: Tables, kind: RecordKind): readonly SearchEntry[] {
  switch (kind) {
    case 'printer':
      return printers(tables.printers);
    case 'order':
      return orders(tables.orders);
    case 'job':
      return jobs(tables.jobs);
    case 'part':
      return partsOf(tables.files)(tables.parts);
    case 'spool':
      return spoolsOf(tables.filaments)(tables.spools);
    case 'filament':
      return filaments(tables.filaments);
  }
}

/**
 * Returns up to `limit` records of one kind that contain every term, best first, or the oldest for an empty
 * query. `rank` is that of the best match, or `RANKS` if there is none. A few jobs that have ended follow.
 */
export function findRecords(
  tables: Tables,
  kind: RecordKind,
  text: string,
  limit: number,
): Readonly<{ found: readonly RecordMatch[]; rank: number }> {
  const all = entriesOf(tables, kind);
  const query = text.trim().toLowerCase();
  if (query === '') return { found: sortByName(all.slice(0, limit)), rank: RANKS };
  const terms = query.split(/\s+/);
  const ranks: RecordMatch[][] = Array.from({ length: RANKS }, () => []);
  for (const record of all) {
    const rank = rankOf(record, query, terms);
    const bucket = rank === null ? undefined : ranks[rank];
    // Keep no more per rank than can be shown.
    if (bucket !== undefined && bucket.length < limit) bucket.push(record);
  }
  // Open jobs must not crowd out those that have ended.
  const ended = (kind === 'job' ? endedJobs(tables.jobs) : [])
    .filter((record) => rankOf(record, query, terms) !== null)
    .slice(0, MAX_ENDED_JOBS);
  const best = ranks.findIndex((matches) => matches.length > 0);
  return {
    found: [...ranks.flatMap(sortByName).slice(0, limit), ...ended],
    rank: best === -1 ? RANKS : best,
  };
}

/** Sorts only the results: re-sorting a large table after every change would take more than a frame. */
const sortByName = (matches: readonly RecordMatch[]) => [...matches].sort(byName);

function rankOf({ lowerName, text }: SearchEntry, query: string, terms: readonly string[]): number | null {
  if (lowerName === query) return 0;
  if (lowerName.startsWith(query)) return 1;
  if (!terms.every((word) => text.includes(word))) return null;
  return lowerName.includes(query) ? 2 : 3;
}
