/** From format 8 to 12. */
import previousDefaults from '../defaults/8.json' with { type: 'json' };
import type { Fields, OldShop } from '../old-shop.ts';
import type { Migration } from '../types.ts';
import { migrateParts } from './parts.ts';
import { dropOldBooks, hideCameraQueries, migrateEndings } from './printers.ts';

export const TO_FORMAT_12: Migration = {
  format: 12,
  previousDefaults,
  steps: [
    migrateParts,
    archiveOrders,
    dropOldBooks,
    hideCameraQueries,
    nameWaitingJobs,
    acceptModels,
    markActivity,
  ],
  files: migrateEndings,
};

/** How many closed orders stay in the live table. */
const RECENT_ORDERS = 100;

/** Format 8 archived no orders, and the rules would take thousands of commands to catch up. */
function archiveOrders(shop: OldShop): void {
  const closedAt = (order: Fields) =>
    Number(order[order['state'] === 'cancelled' ? 'cancelledAt' : 'deliveredAt']);
  const closed = shop
    .rows('orders')
    .filter(({ state }) => state === 'delivered' || state === 'cancelled')
    .sort((a, b) => closedAt(a) - closedAt(b) || (String(a['id']) < String(b['id']) ? -1 : 1));
  shop.archive('orders', closed.slice(0, -RECENT_ORDERS));
}

/** A notification that has yet to be sent named its job by the file. */
function nameWaitingJobs(shop: OldShop): void {
  for (const { event } of shop.rows('outbox')) {
    const { job } = (event as Readonly<{ data: Readonly<{ job?: Fields | null }> }>).data;
    if (job) job['name'] = job['file'];
  }
}

/** A model in a watched folder is no longer rejected. The watcher finds it again. */
function acceptModels(shop: OldShop): void {
  shop.change('watchedFolders', (folder) => ({
    ...folder,
    rejected: (folder['rejected'] as Fields[]).filter(({ reason }) => reason !== 'notSliced'),
  }));
}

/** The activity keeps the records of format 8, so it can be read but not undone. */
function markActivity(shop: OldShop): void {
  shop.change('activity', (activity) => ({ ...activity, converted: true }));
}
