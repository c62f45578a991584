/** Command handlers for products and their parts. */
import { z } from 'zod';
import { addTo } from '../../lib/maps.ts';
import { createSchema, editSchema, newRecord, omitUndefined } from '../fields.ts';
import {
  accept,
  ById,
  command,
  duplicateId,
  edit,
  notFound,
  notRetired,
  refuse,
  retired,
} from '../handler.ts';
import type { CommandResult, Meta, Refusal } from '../results.ts';
import type { Draft } from '../state/draft.ts';
import type { Id } from '../text.ts';
import { DesignInput, findPart, isSameDesign, resolveDesign } from './designs.ts';
import { resolveSkus } from './handlers.ts';
import { shrinkJobs } from './jobs.ts';
import { bySku } from '../state/keys.ts';
import {
  designOf,
  MAX_PRODUCT_PARTS,
  Name,
  partFields,
  PartsPerProduct,
  type Product,
  productFields,
  Stock,
} from './schema.ts';
import { restock, stockJobsOf } from './stock.ts';

const ProductParts = z
  .array(
    DesignInput.extend({
      quantity: PartsPerProduct.meta({ description: 'For one product.' }),
      name: Name.optional().meta({ description: "For a part that is new. By default, the file's." }),
    }),
  )
  .min(1, 'must not be empty')
  .max(MAX_PRODUCT_PARTS, `must be at most ${MAX_PRODUCT_PARTS} parts`);

/** Finds or adds the record of each part. A part that is listed twice gets the sum of its quantities. */
function resolveParts(draft: Draft, given: z.output<typeof ProductParts>): Pick<Product, 'parts'> | Refusal {
  const quantities = new Map<Id, number>();
  for (const entry of given) {
    const design = resolveDesign(draft, entry);
    if ('code' in design) return design;
    const id = findPart(draft, design)?.id ?? draft.newId('parts');
    const name = entry.name ?? design.name;
    if (!draft.isTaken('parts', id))
      draft.put('parts', newRecord(partFields, { ...design, id, name, createdAt: draft.at }));
    else if (design.weightMg !== null) edit(draft, 'parts', id, { weightMg: design.weightMg });
    addTo(quantities, id, entry.quantity);
  }
  return { parts: [...quantities].map(([part, quantity]) => ({ part, quantity })) };
}

/** Returns a refusal if another live product has one of its SKUs, otherwise null. */
function checkSkus(draft: Draft, { id, sku: own, aliases }: Product): CommandResult | null {
  for (const sku of [own, ...aliases]) {
    const other = draft.find('products', bySku(sku)).find((product) => product.id !== id);
    if (other !== undefined) return refuse({ code: 'duplicateSku', params: { sku, name: other.name } });
  }
  return null;
}

/** Returns a refusal if a part that the product takes back into use has lost its file, otherwise null. */
function checkFiles(draft: Draft, product: Product): CommandResult | null {
  const old = draft.get('products', product.id);
  // An imported product may come before its files.
  if (old === undefined) return null;
  const deleted = product.parts
    .filter(({ part }) => old.retired || !old.parts.some((entry) => entry.part === part))
    .flatMap(({ part }) => draft.get('parts', part) ?? [])
    .find(({ fileId }) => draft.get('files', fileId) === undefined);
  return deleted ? refuse({ code: 'partFileDeleted', params: { name: deleted.name } }) : null;
}

/** Stores a product, gives it the order lines that wait for its SKUs, and queues its minimum stock. */
export function saveProduct(draft: Draft, product: Product, meta: Meta): CommandResult {
  const refusal = product.retired ? null : (checkSkus(draft, product) ?? checkFiles(draft, product));
  if (refusal !== null) return refusal;
  draft.put('products', product);
  if (product.retired) return accept(product.id);
  resolveSkus(draft, [product.sku, ...product.aliases], meta);
  for (const { part } of product.parts) restock(draft, part, meta);
  return accept(product.id);
}

export const createProduct = command(
  { permission: 'jobs.manage', summary: 'Add a product. Order lines that wait for its SKU are queued.' },
  createSchema(productFields).extend({ parts: ProductParts }),
  (draft, { id: requestedId, parts, ...fields }, meta) => {
    if (requestedId !== undefined && draft.isTaken('products', requestedId))
      return duplicateId('products', requestedId);
    const resolved = resolveParts(draft, parts);
    if ('code' in resolved) return refuse(resolved);
    const id = requestedId ?? draft.newId('products');
    return saveProduct(
      draft,
      newRecord(productFields, { ...fields, ...resolved, id, createdAt: meta.at }),
      meta,
    );
  },
);

export const editProduct = command(
  { permission: 'jobs.manage', summary: 'Update a product. Existing orders keep it as it was sold.' },
  editSchema(productFields).extend({ parts: ProductParts.optional() }),
  (draft, { id, parts, ...fields }, meta) => {
    const product = draft.get('products', id);
    if (product === undefined) return notFound('products', id);
    const resolved = parts === undefined ? { parts: product.parts } : resolveParts(draft, parts);
    if ('code' in resolved) return refuse(resolved);
    return saveProduct(draft, { ...product, ...omitUndefined(fields), ...resolved }, meta);
  },
);

function setRetired(draft: Draft, id: Id, isRetired: boolean, meta: Meta): CommandResult {
  const product = draft.get('products', id);
  if (product === undefined) return notFound('products', id);
  if (product.retired === isRetired) return (isRetired ? retired : notRetired)('products', id);
  return saveProduct(draft, { ...product, retired: isRetired }, meta);
}

export const retireProduct = command(
  {
    permission: 'jobs.manage',
    summary: 'Retire a product, which frees its SKUs and ends its minimum stock. Its orders go on.',
    sets: ['products.retired'],
  },
  ById,
  (draft, { id }, meta) => setRetired(draft, id, true, meta),
);

export const restoreProduct = command(
  { permission: 'jobs.manage', summary: 'Restore a retired product.', sets: ['products.retired'] },
  ById,
  (draft, { id }, meta) => setRetired(draft, id, false, meta),
);

export const editPart = command(
  {
    permission: 'jobs.manage',
    summary: 'Rename a part, or give it a file that was sliced again. It keeps its stock.',
  },
  editSchema(partFields).extend(DesignInput.partial().shape),
  (draft, { id, name, ...given }, meta) => {
    const part = draft.get('parts', id);
    if (part === undefined) return notFound('parts', id);
    const changes = omitUndefined(given);
    if (Object.keys(changes).length === 0) return edit(draft, 'parts', id, { name });
    const isNewFile = (given.fileId ?? part.fileId) !== part.fileId;
    const ofFile = isNewFile ? { plateIndex: null, weightMg: null } : {};
    const design = resolveDesign(draft, { ...designOf(part), ...ofFile, ...changes });
    if ('code' in design) return refuse(design);
    const other = findPart(draft, design);
    if (other !== undefined && other.id !== id)
      return refuse({ code: 'duplicatePart', params: { name: other.name } });
    edit(draft, 'parts', id, { ...designOf(design), name });
    if (isSameDesign(part, design)) return accept(id);
    shrinkJobs(draft, stockJobsOf(draft, id), 0);
    restock(draft, id, meta);
    return accept(id);
  },
);

export const countPart = command(
  {
    permission: 'jobs.manage',
    summary: 'Set how many of a part are in stock, not counting those that orders have taken.',
    sets: ['parts.stock'],
  },
  ById.extend({ stock: Stock }),
  (draft, { id, stock }, meta) => {
    const part = draft.get('parts', id);
    if (part === undefined) return notFound('parts', id);
    edit(draft, 'parts', id, { stock, counted: part.counted + stock - part.stock });
    restock(draft, id, meta);
    return accept(id);
  },
);
