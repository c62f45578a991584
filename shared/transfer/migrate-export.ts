/** Takes the records of a full export through the migrations that follow its format. */
import { migrate, migrationsAfter } from '../migrations/migrations.ts';
import { type Fields, OldShop } from '../migrations/old-shop.ts';

/** An export's records by table. Nothing is known of them yet. */
type Lists = Readonly<Record<string, readonly object[]>>;

/** An import leaves out what ties a record to a printer or a store. */
const UNTIED: Readonly<Record<string, Fields>> = { printers: { connection: null }, orders: { source: null } };

/** The exports of formats 8, 12 and 13 all say version 1. For each table, this is a field that the format added. */
const ADDED_FIELDS = new Map<number, Readonly<Record<string, string>>>([
  [
    13,
    {
      settings: 'leadDays',
      filaments: 'ordered',
      spools: 'weightDoubts',
      printers: 'usageFrom',
      parts: 'supersededBy',
      products: 'options',
      orders: 'rejects',
      jobs: 'coveredBy',
    },
  ],
  [
    12,
    {
      settings: 'markupPercent',
      spools: 'loadedAt',
      printers: 'stated',
      parts: 'plates',
      products: 'colours',
      orders: 'source',
      jobs: 'namedPlate',
    },
  ],
]);

function formatOf(lists: Lists, version: number): number {
  if (version > 1) return version;
  const has = ([table, field]: [string, string]) => lists[table]?.some((record) => field in record);
  return ADDED_FIELDS.entries().find(([, fields]) => Object.entries(fields).some(has))?.[0] ?? 8;
}

/** Returns the records in today's form, or null if they are too damaged for the steps. Yields after each step. */
export function* migrateExport(lists: Lists, version: number): Generator<undefined, Lists | null> {
  const shop = new OldShop();
  let at = 0;
  for (const [table, records] of Object.entries(lists))
    for (const record of records as readonly Fields[]) {
      shop.rows(table).push({ ...record, ...UNTIED[table] });
      at = Math.max(at, Number(record['createdAt']) || 0);
    }
  try {
    yield* migrate(shop, migrationsAfter(formatOf(lists, version)), { at, isExport: true, seal: null });
  } catch {
    // The steps trust a release's form, and only their result is validated.
    return null;
  }
  return Object.fromEntries(shop.tables);
}
