/**
 * The migration from the last released format to today's. Data folders and backups both go through it.
 *
 * Add a step for each change to the stored form, and test it in `migrate.test.ts`. A new table needs none, nor does a new
 * field whose default suits the existing records. A release freezes the steps with its reader: delete them then.
 */
import { migrateAccess } from './migrate-access.ts';
import { migrateBooks } from './migrate-books.ts';
import { migrateColours } from './migrate-colours.ts';
import { assumeClearedPlates } from './migrate-ejection.ts';
import { migrateJobs } from './migrate-jobs.ts';
import { migrateOwners } from './migrate-owners.ts';
import { markProjectsUnread } from './migrate-models.ts';
import { migrateOptions } from './migrate-options.ts';
import { migrateOrders } from './migrate-orders.ts';
import { migrateScales } from './migrate-scales.ts';
import { type Fields, OldShop } from './old-shop.ts';
import type { Records } from './types.ts';

/** In the order in which they run. */
const STEPS: readonly ((shop: OldShop) => void)[] = [
  dropRulesVersion,
  renameStoreFields,
  migrateBooks,
  migrateOwners,
  markProjectsUnread,
  assumeClearedPlates,
  migrateAccess,
  migrateOrders,
  migrateScales,
  migrateColours,
  migrateOptions,
];

function dropRulesVersion({ header }: OldShop): void {
  delete header['v'];
  if (header['bootstrap'] !== null) delete (header['bootstrap'] as Fields)['v'];
}

function renameStoreFields(shop: OldShop): void {
  shop.change('stores', ({ earlier, chosen, ...store }) => ({
    ...store,
    preexistingOrderRefs: earlier,
    orderRefsToImport: chosen,
  }));
  // `source` is derived, so the activity log does not have it.
  shop.change(
    'orders',
    (order) => {
      if (order['source'] === null) return order;
      const { told, ...source } = order['source'] as Fields;
      return { ...order, source: { ...source, readyWrittenBack: told } };
    },
    { containing: '"told":' },
  );
}

/**
 * Returns today's snapshot records for those of the last release, whose digest the caller has checked. The first record
 * holds the new digest, so it comes only after the last has been read.
 * @throws StateError if a migrated row does not match today's schema, or what `records` throws
 */
export async function* migrate(records: Records): AsyncIterable<string> {
  const shop = await OldShop.read(records);
  // The other steps read the fields that the last one drops.
  for (const step of [...STEPS, migrateJobs]) step(shop);
  yield* await shop.toRecords();
}
