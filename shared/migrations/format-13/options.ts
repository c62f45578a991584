/** Turns format 12's answers about SKUs into options, and gives the shop the items that its stores left out. */
import defaults from '../defaults/12.json' with { type: 'json' };
import type { Fields, OldShop } from '../old-shop.ts';
import {
  bySku,
  ignoredItems,
  type OldLine,
  type OldProduct,
  skusOf,
  withOptions,
  withValues,
} from './answers.ts';

export function migrateOptions(shop: OldShop): void {
  const products = withOptions(shop.rows('products') as OldProduct[]);
  shop.tables.set('products', products);
  shop.changeLogged('products', ({ aliasColours: _, ...fields }) => fields, { containing: '"aliasColours"' });

  const skus = new Set(products.flatMap((product) => (product.retired ? [] : skusOf(product).map(bySku))));
  const isKnown = (sku: string) => skus.has(bySku(sku));
  const withLineValues = (order: Fields) =>
    Array.isArray(order['lines'])
      ? { ...order, lines: (order['lines'] as OldLine[]).map((line) => withValues(line, isKnown)) }
      : order;
  shop.change('orders', (order) => withoutFingerprints(withLineValues(order)));
  shop.changeLogged('orders', withLineValues);

  const ignored: string[] = [];
  shop.change('stores', (store) => {
    const { ignoredSkus = [], ...settings } = store['settings'] as Fields;
    ignored.push(...(ignoredSkus as string[]));
    return { ...store, settings };
  });
  if (ignored.length === 0) return;
  const [settings = { ...defaults.stored.settings, id: 'shop' }] = shop.rows('settings');
  shop.tables.set('settings', [{ ...settings, ignoredSkus: ignoredItems(ignored, isKnown) }]);
}

/** They were made without the buyer's text, so every line would seem to have changed in its store. */
function withoutFingerprints(order: Fields): Fields {
  const source = order['source'] as Fields | null | undefined;
  if (!source) return order;
  return {
    ...order,
    source: { ...source, lines: (source['lines'] as Fields[]).map((line) => ({ ...line, item: null })) },
  };
}
