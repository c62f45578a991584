/** The products sheet. It holds the products that are on sale, and finds them by SKU. Its printed parts must be in the library. */
import { fileMessage } from '../../contract/file-issues.ts';
import { isSameValue } from '../../domain/canonical.ts';
import type { LibraryFile, Part, Product, Shop, State } from '../../domain/model.ts';
import { defaultPlate, findPart, lookUpPart } from '../../domain/parts/plates.ts';
import { Draft } from '../../domain/state/draft.ts';
import { bySku } from '../../domain/state/keys.ts';
import type { Id } from '../../domain/text.ts';
import { getOrAdd } from '../../lib/maps.ts';
import { productFields } from '../../domain/catalogue/schema.ts';
import { ok } from './cell-format.ts';
import { amount, type Codec, joinParts, list, splitParts } from './codecs.ts';
import { NONE, readOptions, withAliases, writeOptions } from './product-options.ts';
import { type OptionInput, toOption } from '../../domain/catalogue/option-input.ts';
import { type VariantCell, variantsCodec } from './product-variants.ts';
import { alternativesOf } from '../../domain/catalogue/configure.ts';
import type { BoughtQuantity } from '../../domain/parts/bought-schema.ts';
import { planEdit } from './plan-edit.ts';
import { columnsFor, inIdOrder, type RowIssue, type RowPlan, type Sheet } from './sheet.ts';

/** `name` is the name or id of a part, or else of a library file. With a plate, it is always a file's. */
type PartCell = Omit<Product['parts'][number], 'part' | 'fileId'> &
  Readonly<{ name: string; isBought?: boolean }>;
type ProductRow = Partial<
  Omit<Product, 'parts' | 'options' | 'variants'> &
    Readonly<{
      parts: readonly PartCell[];
      options: readonly OptionInput[];
      variants: readonly VariantCell[];
    }>
>;

const whole = amount('whole');

const BOUGHT = 'bought';

/** `part | quantity | plate | colour | material`, or `part | quantity | bought`. Only the part is required. */
const partCodec: Codec<PartCell> = {
  write: ({ name, quantity, plateIndex, colour, material, isBought }) =>
    name === NONE
      ? NONE
      : joinParts([
          name,
          whole.write(quantity),
          isBought ? BOUGHT : plateIndex === null ? '' : whole.write(plateIndex),
          colour,
          material,
        ]),
  read(cell, format) {
    const [name = '', quantityText = '', plateText = '', colour = '', material = ''] = splitParts(cell);
    const quantity = whole.read(quantityText, format);
    if (!quantity.ok) return quantity;
    const isBought = plateText.toLowerCase() === BOUGHT;
    const plate = whole.read(isBought ? '' : plateText, format);
    if (!plate.ok) return plate;
    return ok({
      name,
      quantity: quantity.value ?? 1,
      plateIndex: plate.value ?? null,
      colour: colour || null,
      material: material || null,
      isBought,
    });
  },
};
const partsCodec = list(partCodec);

/** The parts or files that a cell may mean. */
function meaningsOf({ parts, files }: Shop, { name, plateIndex, isBought }: PartCell) {
  const isNamed = (record: Part | LibraryFile) => record.id === name || record.name === name;
  const named = [...parts.values()].filter(
    (part) =>
      plateIndex === null &&
      isNamed(part) &&
      part.personal === null &&
      (part.bought !== null || (!isBought && (part.plates.length > 0 || part.template !== null))),
  );
  return named.length > 0 || isBought
    ? named.map(({ id }) => ({ part: id, fileId: null }))
    : [...files.values()].filter(isNamed).map(({ id }) => ({ part: null, fileId: id }));
}

/** Whether a cell means only this entry of a product, with the plate that gives it its material and colour. */
function describes(shop: State, cell: PartCell, entry: Product['parts'][number]): boolean {
  const [meaning, other] = meaningsOf(shop, cell);
  const found = lookUpPart(new Draft(shop), { ...cell, ...meaning });
  if (other !== undefined || 'code' in found) return false;
  const given = { ...cell, ...found.entry, part: found.part.id };
  return (
    isSameValue(defaultPlate(shop, given), defaultPlate(shop, entry)) &&
    (['quantity', 'colour', 'material'] as const).every((field) => cell[field] === entry[field])
  );
}

/** Uses the part's name if that is enough, and otherwise the name or id of its file. */
function cellOf(shop: State, entry: Product['parts'][number]): PartCell {
  const byPart = { ...entry, name: findPart(shop, entry.part)?.name ?? entry.part, plateIndex: null };
  const { file, plateIndex = null } = defaultPlate(shop, entry) ?? {};
  const byFile = (file ? [file.name, file.id] : []).map((name) => ({ ...entry, name, plateIndex }));
  return [byPart, ...byFile].find((cell) => describes(shop, cell, entry)) ?? byPart;
}

const asBought = ({ name, quantity }: Pick<PartCell, 'name' | 'quantity'>): PartCell => ({
  name,
  quantity,
  plateIndex: null,
  colour: null,
  material: null,
  isBought: true,
});

/** The cell of a product that is made by hand. An empty cell may be an oversight, and so cannot say that. */
const NO_PARTS: PartCell = { name: NONE, quantity: 1, plateIndex: null, colour: null, material: null };

/** A bought part goes by its name, unless another has that too. */
function boughtCellOf(shop: State, { part, quantity }: BoughtQuantity): PartCell {
  const cell = asBought({ name: shop.parts.get(part)?.name ?? part, quantity });
  return meaningsOf(shop, cell).length === 1 ? cell : { ...cell, name: part };
}

/** Bought parts follow the printed ones. */
const cellsOf = (shop: State, { parts, boughtParts }: Product): PartCell[] => [
  ...parts.map((entry) => cellOf(shop, entry)),
  ...boughtParts.map((entry) => boughtCellOf(shop, entry)),
];

const variantCellsOf = (shop: State, { variants }: Product): VariantCell[] =>
  variants.map((variant) => ({
    ...variant,
    boughtParts: variant.boughtParts?.map((entry) => boughtCellOf(shop, entry)) ?? null,
  }));

/** No table lists bought parts, so one that the shop lacks is added. */
function resolveParts(
  shop: State,
  cells: readonly PartCell[],
  variantCells: readonly VariantCell[] | undefined,
) {
  const issues: RowIssue[] = [];
  const draft = new Draft(shop);
  const added = new Map<string, Id>();
  function resolve(field: string, cell: PartCell) {
    const { name, isBought, ...choice } = cell;
    const [meaning, other] = meaningsOf(shop, cell);
    if (meaning === undefined && isBought)
      return { ...choice, part: getOrAdd(added, name, () => draft.newId('parts')), fileId: null };
    if (meaning === undefined || other !== undefined)
      issues.push({ field, ...fileMessage(other ? 'ambiguousPart' : 'noSuchPart', { name }) });
    return { ...choice, ...meaning };
  }
  const parts = cells.map((cell) => resolve('parts', cell));
  const variants = variantCells?.map((variant) => ({
    ...variant,
    boughtParts: variant.boughtParts?.map((entry) => resolve('variants', asBought(entry))),
  }));
  const before = [...added].map(([name, id]) => ({ type: 'part.create', id, name, bought: {} }) as const);
  return { parts, variants, issues, before };
}

/** Whether the cells describe the parts that a product has, even if their files are not in the library. */
function hasParts(shop: State, product: Product, cells: readonly PartCell[]): boolean {
  const textOf = (cell: PartCell) => partCodec.write({ ...cell, isBought: false });
  const written = cellsOf(shop, product).map(textOf);
  return (
    cells.length === written.length &&
    cells.every((cell, n) => {
      const entry = product.parts[n];
      return textOf(cell) === written[n] || (entry !== undefined && describes(shop, cell, entry));
    })
  );
}

function plan(given: ProductRow, shop: State): RowPlan {
  const { parts: listed = [], options, variants: variantCells, ...fields } = given;
  const cells = listed.filter(({ name }) => name !== NONE);
  const product = shop.products.get(given.id);
  // A file without options knows only one size of the product, and must not remove the others.
  const isKept =
    product !== undefined &&
    (listed.length === 0 ||
      [product.parts, ...(options ? [] : alternativesOf(product))].some((parts) =>
        hasParts(shop, { ...product, parts }, cells),
      ));
  const hasVariants =
    variantCells === undefined ||
    variantsCodec.write(variantCells) === variantsCodec.write(product ? variantCellsOf(shop, product) : []);
  const { parts, variants, issues, before } = resolveParts(
    shop,
    isKept ? [] : cells,
    hasVariants ? undefined : variantCells,
  );
  const isByHand = options?.some(({ kind }) => kind === 'text');
  if (!isKept && listed.length === 0 && !isByHand) issues.push({ field: 'parts', ...fileMessage('missing') });
  if (product === undefined)
    return {
      issues,
      before,
      create: { ...fields, name: given.name ?? given.sku, parts, options, variants, type: 'product.create' },
      after: () => [],
    };
  const edit = planEdit('product.edit', fields, product);
  const hasOptions =
    options === undefined || writeOptions(options.map(toOption)) === writeOptions(product.options);
  // Positions in the cell of options refer to that of parts, so the two go together.
  const contents = {
    ...(!isKept && { parts }),
    ...(options && !(isKept && hasOptions) && { options: withAliases(options, product.options) }),
    ...(variants && { variants }),
  };
  return {
    issues: [...issues, ...edit.issues],
    create: null,
    after: (id) => [
      ...before,
      ...edit.commands,
      ...(isKept && hasOptions && hasVariants
        ? []
        : [{ type: 'product.edit', id, ...contents, ...(!isKept && { boughtParts: [] }) } as const]),
    ],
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
    {
      field: 'options',
      header: 'Options',
      aliases: [],
      computed: false,
      isLong: true,
      read: readOptions,
      write: ({ options = [] }: ProductRow) => writeOptions(options.map(toOption)),
    },
    {
      field: 'variants',
      header: 'Variants',
      aliases: [],
      computed: false,
      isLong: true,
      read: variantsCodec.read,
      write: ({ variants = [] }: ProductRow) => variantsCodec.write(variants),
    },
  ],
  requiredColumns: [
    ['sku', 'parts'],
    ['sku', 'priceCents'],
    ['sku', 'minimumStock'],
  ],
  records: ({ products }) => inIdOrder(products).filter(({ retired }) => !retired),
  rowOf(product, shop) {
    const cells = cellsOf(shop, product as Product);
    return {
      ...product,
      parts: cells.length > 0 ? cells : [NO_PARTS],
      variants: variantCellsOf(shop, product as Product),
    };
  },
  expander: (shop) => (given: ProductRow) => {
    const key = bySku(given.sku ?? '');
    const [id = ''] = shop.index.find('products', key);
    // A row with another product's alias is refused, and does not rename that product.
    const product = shop.products.get(id);
    return { records: [product && bySku(product.sku) === key ? { ...given, id } : given] };
  },
  plan,
};
