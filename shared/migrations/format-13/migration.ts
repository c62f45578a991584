/** From format 12 to 13. */
import previousDefaults from '../defaults/12.json' with { type: 'json' };
import type { Fields, OldShop } from '../old-shop.ts';
import type { Migration } from '../types.ts';
import { migrateAccess } from './access.ts';
import { migrateBooks } from './books.ts';
import { migrateColours } from './colours.ts';
import { assumeClearedPlates } from './ejection.ts';
import { migrateJobs } from './jobs.ts';
import { markProjectsUnread } from './models.ts';
import { migrateOptions } from './options.ts';
import { migrateOrders } from './orders.ts';
import { migrateOwners } from './owners.ts';
import { migrateScales } from './scales.ts';

export const TO_FORMAT_13: Migration = {
  format: 13,
  previousDefaults,
  steps: [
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
    // The other steps read the fields that this one drops.
    migrateJobs,
  ],
};

function dropRulesVersion({ header }: OldShop): void {
  delete header['v'];
  if (header['bootstrap']) delete (header['bootstrap'] as Fields)['v'];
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
