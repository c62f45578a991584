/** Reads a Shopify store's products, which needs the scope `read_products`. Listing variants saves paging within each product. */
import { z } from 'zod';
import { MAX_ROWS } from '#shared/contract/import-limits.ts';
import type { Listing } from '#shared/contract/listings.ts';
import { shopifyListing } from '#shared/transfer/listings/from-stores.ts';
import { DeliveryError } from '../notifications/sender.ts';
import { Cents } from './connector.ts';

const PAGE_SIZE = 200;

/** A variant costs 3 of a query's 1,000 points. */
export const VARIANTS_QUERY = `query ($after: String) {
  result: productVariants(first: ${PAGE_SIZE}, after: $after) {
    pageInfo { hasNextPage endCursor }
    nodes { sku price selectedOptions { name value } product { handle title status isGiftCard } }
  }
}`;

export const VariantPage = z.object({
  pageInfo: z.object({ hasNextPage: z.boolean(), endCursor: z.string().nullable() }),
  nodes: z.array(
    z.object({
      sku: z.string().nullable(),
      price: Cents,
      selectedOptions: z.array(z.object({ name: z.string(), value: z.string() })),
      product: z.object({
        handle: z.string(),
        title: z.string(),
        status: z.string(),
        isGiftCard: z.boolean(),
      }),
    }),
  ),
});
type VariantPage = z.output<typeof VariantPage>;

export async function readProducts(read: (after: string | null) => Promise<VariantPage>): Promise<Listing[]> {
  let page = await read(null);
  const nodes = [...page.nodes];
  while (page.pageInfo.hasNextPage) {
    if (nodes.length >= MAX_ROWS || page.nodes.length === 0) throw new DeliveryError('badResponse');
    page = await read(page.pageInfo.endCursor);
    nodes.push(...page.nodes);
  }
  return [...Map.groupBy(nodes, ({ product }) => product.handle).values()].flatMap((own) => {
    if (own[0] === undefined) return [];
    const { isGiftCard, ...product } = own[0].product;
    const variants = own.map(({ selectedOptions, sku, price }) => ({
      values: selectedOptions.map(({ name, value }) => ({ option: name, value })),
      sku,
      priceCents: price ?? null,
    }));
    return shopifyListing({ ...product, isPhysical: !isGiftCard, variants });
  });
}
