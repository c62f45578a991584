/** The products sheet. It holds the products that are on sale, and finds them by SKU. Files are named, never uploaded. */
import { fileMessage } from '../../contract/file-issues.ts';
import type { Product, Shop, State } from '../../domain/model.ts';
import { bySku } from '../../domain/state/keys.ts';
import { productFields } from '../../domain/orders/schema.ts';
import { ok } from './cell-format.ts';
import { amount, type Codec, joinParts, list, splitParts } from './codecs.ts';
import { planEdit } from './plan-edit.ts';
import { columnsFor, inIdOrder, type RowIssue, type RowPlan, type Sheet } from './sheet.ts';

/** `file` is a library file's name or id. */
type PartCell = Readonly<{
  file: string;
  quantity: number;
  plateIndex: number | null;
  colour: string | null;
  material: string | null;
  weightMg: number | null;
}>;
type ProductRow = Partial<Omit<Product, 'parts'> & Readonly<{ parts: readonly PartCell[] }>>;

const whole = amount('whole');
const grams = amount('mg');

/** `file | quantity | plate | colour | material | grams`. Only the file is required. */
const partCodec: Codec<PartCell> = {
  write: ({ file, quantity, plateIndex, colour, material, weightMg }) =>
    joinParts([
      file,
      whole.write(quantity),
      plateIndex === null ? '' : whole.write(plateIndex),
      colour,
      material,
      weightMg === null ? '' : grams.write(weightMg),
    ]),
  read(cell, format) {
    const [file = '', quantityText = '', plateText = '', colour = '', material = '', gramsText = ''] =
      splitParts(cell);
    const quantity = whole.read(quantityText, format);
    if (!quantity.ok) return quantity;
    const plate = whole.read(plateText, format);
    if (!plate.ok) return plate;
    const weight = grams.read(gramsText, format);
    if (!weight.ok) return weight;
    return ok({
      file,
      quantity: quantity.value ?? 1,
      plateIndex: plate.value ?? null,
      colour: colour || null,
      material: material || null,
      weightMg: weight.value ?? null,
    });
  },
};
const partsCodec = list(partCodec);

/** The ids of the files that a cell may mean. */
const filesNamed = ({ files }: Shop, text: string) =>
  files.has(text) ? [text] : [...files.values()].filter(({ name }) => name === text).map(({ id }) => id);

/** Names a file by its id only if its name is ambiguous. */
const cellsOf = (shop: Shop, product: Product): PartCell[] =>
  product.parts.flatMap(({ part: id, quantity }) => {
    const part = shop.parts.get(id);
    if (part === undefined) return [];
    const name = shop.files.get(part.fileId)?.name ?? '';
    return [{ ...part, quantity, file: filesNamed(shop, name).length === 1 ? name : part.fileId }];
  });

function resolveParts(shop: Shop, cells: readonly PartCell[]) {
  const issues: RowIssue[] = [];
  const parts = cells.map(({ file, ...part }) => {
    const [fileId, other] = filesNamed(shop, file);
    if (fileId === undefined || other !== undefined)
      issues.push({ field: 'parts', ...fileMessage(other ? 'ambiguousFile' : 'noSuchFile', { name: file }) });
    return { ...part, fileId };
  });
  return { parts, issues };
}

/** Whether the cells describe the parts that a product has. An omitted plate means the file's first. */
function hasParts(shop: Shop, product: Product, cells: readonly PartCell[]): boolean {
  const own = cellsOf(shop, product);
  const filled = cells.map((cell, n) => ({
    ...cell,
    plateIndex: cell.plateIndex ?? firstPlate(shop, own[n]),
  }));
  return partsCodec.write(filled) === partsCodec.write(own);
}

function firstPlate(shop: Shop, cell: PartCell | undefined): number | null {
  const [id = ''] = filesNamed(shop, cell?.file ?? '');
  return shop.files.get(id)?.plates[0]?.index ?? null;
}

function plan(given: ProductRow, shop: State): RowPlan {
  const { parts: cells = [], ...fields } = given;
  const product = shop.products.get(given.id ?? '');
  const isKept = product !== undefined && (cells.length === 0 || hasParts(shop, product, cells));
  const { parts, issues } = resolveParts(shop, isKept ? [] : cells);
  if (!isKept && parts.length === 0) issues.push({ field: 'parts', ...fileMessage('missing') });
  if (product === undefined)
    return {
      issues,
      create: { ...fields, name: given.name ?? given.sku, parts, type: 'product.create' },
      after: () => [],
    };
  const edit = planEdit('product.edit', fields, product);
  return {
    issues: [...issues, ...edit.issues],
    create: null,
    after: (id) => [...edit.commands, ...(isKept ? [] : [{ type: 'product.edit', id, parts } as const])],
  };
}

export const productSheet: Sheet = {
  table: 'products',
  columns: [
    ...columnsFor(productFields),
    {
      field: 'parts',
      header: 'Parts',
      aliases: ['files'],
      computed: false,
      read: partsCodec.read,
      write: ({ parts = [] }: ProductRow) => partsCodec.write(parts),
    },
  ],
  requiredColumns: [
    ['sku', 'parts'],
    ['sku', 'priceCents'],
    ['sku', 'minimumStock'],
  ],
  rows: (shop) =>
    inIdOrder(shop.products)
      .filter(({ retired }) => !retired)
      .map((product) => ({ ...product, parts: cellsOf(shop, product) })),
  expander: (shop) => (given: ProductRow) => {
    const key = bySku(given.sku ?? '');
    const [id = ''] = shop.index.find('products', key);
    // A row with another product's alias is refused, and does not rename that product.
    const product = shop.products.get(id);
    return { records: [product && bySku(product.sku) === key ? { ...given, id } : given] };
  },
  plan,
};
