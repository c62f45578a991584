/** `products`. */
import type { Command } from 'commander';
import type { z } from 'zod';
import { RECORDS } from '#shared/contract/v2.ts';
import { UsageError } from '../../platform/flags.ts';
import { type CliContext, keyOption } from '../context.ts';
import { escapeText, formatList, formatPrice, formatTable, NONE } from '../format.ts';
import { countOption, priceOption } from '../options.ts';
import { onlyMatch, type RecordsApi } from '../records-api.ts';
import { ITEM_HELP, parseItem, resolveFile } from './order-items.ts';

const { products: Product, parts: Part } = RECORDS;

type AddOptions = Readonly<{ name?: string; price?: number; minimumStock?: number; colour?: string }>;

const findProduct = async (shop: RecordsApi, sku: string) =>
  onlyMatch('product', sku, await shop.list('products', Product, { sku, retired: false }));

export function addProductCommands(program: Command, context: CliContext): void {
  const { writer, printSuccess } = context;
  const products = program.command('products').description('List and add the products that orders ask for.');
  products
    .command('list')
    .description('List products with their stock.')
    .action(() => listProducts(context));
  products
    .command('show <sku>')
    .description('Show the parts of a product.')
    .action((sku: string) => showProduct(context, sku));
  products
    .command('add')
    .description('Add a product. Orders that wait for its SKU are queued.')
    .argument('<sku>', 'the SKU that orders use')
    .argument('<parts...>', ITEM_HELP)
    .option('--name <name>', 'name (default: the SKU)')
    .addOption(priceOption('--price <amount>', 'price of one'))
    .addOption(countOption('--minimum-stock <count>', 'keep parts for this many in stock', 0))
    .option('--colour <name>', "colour of every part (default: the file's)")
    .addOption(keyOption())
    .action((sku: string, parts: string[], options: AddOptions) => addProduct(context, sku, parts, options));
  products
    .command('alias <sku> <other>')
    .description('Give a product another SKU. Orders that wait for it are queued.')
    .addOption(keyOption())
    .action(async (sku: string, other: string) => {
      const shop = writer();
      const { id, name, aliases } = await findProduct(shop, sku);
      if (!aliases.includes(other))
        await shop.execute({ type: 'product.edit', id, aliases: [...aliases, other] }, Product);
      printSuccess(`${other} now means ${name}.`, { id });
    });
}

async function listProducts({ reader, print }: CliContext): Promise<void> {
  const shop = reader();
  const parts = await shop.table('parts', Part);
  const rows = await shop.list('products', Product, { retired: false });
  const stockOf = (product: z.output<typeof Product>) =>
    product.parts.map(({ part }) => parts.get(part)?.stock ?? NONE).join(' + ');
  print(
    rows,
    formatList('products', rows, [
      { title: 'SKU', cell: ({ sku }) => sku },
      { title: 'PRICE', cell: ({ priceCents }) => formatPrice(priceCents), right: true },
      { title: 'PARTS IN STOCK', cell: stockOf, right: true },
      { title: 'MINIMUM', cell: ({ minimumStock }) => String(minimumStock), right: true },
      { title: 'NAME', cell: ({ name }) => name },
    ]),
  );
}

async function showProduct({ reader, print }: CliContext, sku: string): Promise<void> {
  const shop = reader();
  const product = await findProduct(shop, sku);
  const parts: (z.output<typeof Part> & { quantity: number })[] = [];
  for (const { part, quantity } of product.parts)
    parts.push({ ...(await shop.get('parts', Part, part)), quantity });
  const table = formatTable(
    [
      { title: 'PART', cell: ({ id }) => id },
      { title: 'QUANTITY', cell: ({ quantity }) => String(quantity), right: true },
      { title: 'STOCK', cell: ({ stock }) => String(stock), right: true },
      { title: 'COLOUR', cell: ({ colour }) => colour ?? NONE },
      { title: 'NAME', cell: ({ name }) => name },
    ],
    parts,
  );
  const title = `${product.name} (${[product.sku, ...product.aliases].join(', ')})`;
  print({ ...product, parts }, `${escapeText(title)}\n\n${table}`);
}

async function addProduct(context: CliContext, sku: string, texts: readonly string[], options: AddOptions) {
  const { name = sku, price: priceCents, minimumStock, colour } = options;
  const items = texts.map(parseItem);
  if (items.some((item) => item.priceCents !== undefined))
    throw new UsageError('A part has no price of its own. Use --price.');
  const parts = [];
  for (const { name: file, plateIndex, quantity } of items)
    parts.push({ fileId: await resolveFile(context, file), plateIndex, quantity, colour });
  const fields = { sku, name, priceCents, minimumStock, parts };
  const { id, entity: product } = await context
    .writer()
    .execute({ type: 'product.create', ...fields }, Product);
  context.printSuccess(`Added product ${product.sku}.`, { id, product });
}
