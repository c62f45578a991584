/** After a product is saved, matches the order lines that wait for its SKUs, and queues its minimum stock. */
import type { Meta } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import { bySku } from '../state/keys.ts';
import { updateOtherColours } from '../inventory/add-job.ts';
import { resolveSkusOf } from './handlers.ts';
import { skusOf } from '../catalogue/schema.ts';
import { restock } from '../inventory/stock.ts';

export function followProducts(draft: Draft, meta: Meta): void {
  for (const { table, id, before } of [...draft.touched()]) {
    const product = table === 'products' ? draft.get(table, id) : undefined;
    if (table !== 'products' || product === undefined) continue;
    for (const { part } of [...(before?.parts ?? []), ...product.parts]) updateOtherColours(draft, part);
    if (product.retired) continue;
    for (const sku of skusOf(product))
      for (const order of draft.find('orders', bySku(sku))) resolveSkusOf(draft, order, meta);
    for (const { part } of product.parts) restock(draft, part, meta);
  }
}
