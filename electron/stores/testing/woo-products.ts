/** The stand-in's products, in the form that WooCommerce's REST reference gives. */
type Variation = Readonly<{ attributes: Record<string, string>; sku?: string; price?: number }>;

export type WooProduct = Readonly<{
  name: string;
  sku?: string;
  price?: number;
  status?: string;
  /** Such as `{ Colour: ['Red', 'Blue'] }`. Without variations, they only describe the product. */
  attributes?: Record<string, string[]>;
  variations?: readonly Variation[];
}>;

const productJson = (
  { name, sku = '', price, status = 'publish', attributes = {}, variations }: WooProduct,
  position: number,
) => ({
  id: position + 1,
  name: name.replaceAll('&', '&amp;'),
  type: variations ? 'variable' : 'simple',
  status,
  sku,
  regular_price: String(price ?? ''),
  virtual: false,
  attributes: Object.entries(attributes).map(([label, options]) => ({
    name: label,
    options,
    variation: Boolean(variations),
  })),
});

/** A variation without a SKU has its parent's. */
const variationsJson = ({ sku: parent = '', variations = [] }: WooProduct) =>
  variations.map(({ attributes, sku = parent, price }) => ({
    sku,
    regular_price: String(price ?? ''),
    attributes: Object.entries(attributes).map(([name, option]) => ({ name, option })),
  }));

/** A page of the products, or of the variations of the one with this id. */
export function productPage(
  products: readonly WooProduct[],
  id: string | undefined,
  query: URLSearchParams,
): object[] {
  const size = Number(query.get('per_page') ?? 10);
  const start = size * (Number(query.get('page') ?? 1) - 1);
  const parent = products[Number(id) - 1];
  return (parent ? variationsJson(parent) : products.map(productJson)).slice(start, start + size);
}
