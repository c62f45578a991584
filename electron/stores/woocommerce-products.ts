/** Reads a WooCommerce store's products. Each variable product's variations take a request of their own. */
import { z } from 'zod';
import { MAX_ROWS } from '#shared/contract/import-limits.ts';
import type { Listing } from '#shared/contract/listings.ts';
import { wooListing } from '#shared/transfer/listings/from-stores.ts';
import { DeliveryError } from '../notifications/sender.ts';
import { Cents } from './connector.ts';

const PAGE_SIZE = 100;

const Priced = z.object({ sku: z.string().catch(''), regular_price: Cents });

const Product = Priced.extend({
  id: z.int(),
  name: z.string(),
  type: z.string(),
  status: z.string(),
  virtual: z.boolean().catch(false),
  /** One that is not for `variation` only describes the product. */
  attributes: z.array(z.object({ name: z.string(), options: z.array(z.string()), variation: z.boolean() })),
});

/** It leaves out the attributes for which it takes any value. */
const Variation = Priced.extend({ attributes: z.array(z.object({ name: z.string(), option: z.string() })) });

type Read = <T>(path: string, query: Record<string, string>, schema: z.ZodType<T>) => Promise<T>;

/** @param read gets a path below `/products` */
export async function readProducts(read: Read): Promise<Listing[]> {
  let count = 0;
  async function all<S extends z.ZodObject>(path: string, schema: S) {
    const entries: z.output<S>[] = [];
    const query = { per_page: String(PAGE_SIZE), orderby: 'id', order: 'asc' };
    const _fields = Object.keys(schema.shape).join();
    for (let page = 1; ; page += 1) {
      const found = await read(path, { ...query, _fields, page: String(page) }, z.array(schema));
      entries.push(...found);
      count += found.length;
      if (count > MAX_ROWS) throw new DeliveryError('badResponse');
      if (found.length < PAGE_SIZE) return entries;
    }
  }
  const listings: Listing[] = [];
  for (const product of await all('', Product)) {
    const { id, name, type, sku, attributes } = product;
    const isVariable = type === 'variable';
    const variations = isVariable ? await all(`/${id}/variations`, Variation) : [];
    listings.push(
      wooListing({
        id: String(id),
        title: name,
        sku,
        types: product.virtual ? [type, 'virtual'] : [type],
        isPublished: product.status === 'publish',
        priceCents: product.regular_price ?? null,
        options: attributes.flatMap((own) =>
          isVariable && own.variation ? { name: own.name, values: own.options } : [],
        ),
        variants: variations.map((variation) => ({
          values: variation.attributes.map((own) => ({ option: own.name, value: own.option })),
          sku: variation.sku,
          priceCents: variation.regular_price ?? null,
        })),
      }),
    );
  }
  return listings;
}
