/** `products`. */
import type { Command } from 'commander';
import type { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { colourText } from '#shared/domain/parts/schema.ts';
import { UsageError } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../declare.ts';
import { escapeText, formatTable } from '../format.ts';
import { argument, parsedOption, splitList, textOption } from '../options.ts';
import { onlyMatch, type RecordsApi } from '../records-api.ts';
import { ITEM_HELP, parseItem, resolvePart } from './order-items.ts';
import { formatStock } from './parts.ts';

const { products: Product, parts: Part } = RECORDS;

const findProduct = async (shop: RecordsApi, sku: string) =>
  onlyMatch('product', sku, await shop.list('products', Product, { sku, retired: false }));

export function addProductCommands(program: Command, context: CliContext): void {
  const { reader, writer, printList, printSuccess } = context;
  const products = program.command('products').description('List and add the products that orders ask for.');
  addCommand(products, 'list', {
    description: 'List products with their stock.',
    run: async () => {
      const shop = reader();
      const parts = await shop.table('parts', Part);
      const rows = await shop.list('products', Product, { retired: false });
      const stockOf = (product: z.output<typeof Product>) =>
        product.parts.map(({ part }) => formatStock(parts.get(part)?.stock ?? [])).join(' + ');
      printList('products', rows, {
        SKU: 'sku',
        PRICE: 'priceCents',
        'FREE PARTS': { right: stockOf },
        MINIMUM: 'minimumStock',
        NAME: 'name',
      });
    },
  });
  addCommand(products, 'show', {
    description: 'Show the parts of a product.',
    params: { sku: argument('<sku>') },
    run: ({ sku }) => showProduct(context, sku),
  });
  addCommand(products, 'add', {
    sends: 'product.create',
    description: 'Add a product. Orders that wait for its SKU are queued.',
    params: {
      sku: argument('<sku>', 'the SKU that orders use'),
      items: argument('<parts...>', ITEM_HELP),
      name: textOption('--name <name>', 'name (default: the SKU)'),
      priceCents: 'price of one',
      minimumStock: 'keep parts for this many in stock',
      colour: textOption('--colour <name>', "colour of every part (default: the file's)"),
      colours: parsedOption(
        '--colours <names>',
        'colours in which it is sold, separated by commas',
        splitList,
      ),
    },
    run: async ({ sku, items, name = sku, colour, ...fields }) => {
      const parts = await resolveParts(context, items, colour);
      const { id, entity: product } = await writer().execute(
        { type: 'product.create', sku, name, parts, ...fields },
        Product,
      );
      printSuccess(`Added product ${product.sku}.`, { id, product });
    },
  });
  addCommand(products, 'alias', {
    sends: 'product.edit',
    description: 'Give a product another SKU. Orders that wait for it are queued.',
    params: { sku: argument('<sku>'), other: argument('<other>') },
    run: async ({ sku, other }) => {
      const { id, name, aliases } = await findProduct(writer(), sku);
      if (!aliases.includes(other))
        await writer().execute({ type: 'product.edit', id, aliases: [...aliases, other] }, Product);
      printSuccess(`${other} now means ${name}.`, { id });
    },
  });
}

async function showProduct({ reader, print }: CliContext, sku: string): Promise<void> {
  const shop = reader();
  const product = await findProduct(shop, sku);
  const parts: (z.output<typeof Part> &
    Pick<(typeof product.parts)[number], 'quantity' | 'colour' | 'colours'>)[] = [];
  for (const { part, quantity, colour, colours } of product.parts)
    parts.push({ ...(await shop.get('parts', Part, part)), quantity, colour, colours });
  const table = formatTable(parts, {
    PART: 'id',
    QUANTITY: 'quantity',
    COLOUR: (part) => colourText(part) || product.colours,
    'FREE STOCK': ({ stock }) => formatStock(stock),
    NAME: 'name',
  });
  const title = `${product.name} (${[product.sku, ...product.aliases].join(', ')})`;
  print({ ...product, parts }, `${escapeText(title)}\n\n${table}`);
}

async function resolveParts(context: CliContext, texts: readonly string[], colour: string | undefined) {
  const items = texts.map(parseItem);
  if (items.some((item) => item.priceCents !== undefined))
    throw new UsageError('A part has no price of its own. Use --price.');
  const parts = [];
  for (const { name, plateIndex, quantity, ...item } of items)
    parts.push({
      ...(await resolvePart(context, name, plateIndex)),
      quantity,
      colour: item.colour ?? colour,
    });
  return parts;
}
