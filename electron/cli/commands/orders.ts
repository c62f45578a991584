/** `orders`. */
import { type Command, Option } from 'commander';
import type { z } from 'zod';
import { OrderFigures } from '#shared/contract/orders.ts';
import { Order as StoredOrder } from '#shared/contract/v2.ts';
import { goodPartsOf, hasUnknownSku, ORDER_STATES } from '#shared/domain/orders/schema.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { type CliContext, keyOption } from '../context.ts';
import { escapeText, formatList, formatPrice, formatTable, NONE } from '../format.ts';
import { dueOption, parseDue, PRIORITIES, priorityOption } from '../options.ts';
import { ITEM_HELP, parseItem, resolveFile } from './order-items.ts';

const Order = StoredOrder.extend(OrderFigures.shape);
type Order = z.output<typeof Order>;

type AddOptions = Readonly<{
  customer: string;
  due?: string;
  externalId?: string;
  note?: string;
  priority?: keyof typeof PRIORITIES;
}>;

const SLICED_FILE = /\.(?:b?gcode|3mf|ufp)$/i;

const EXAMPLES = `
Examples:
  printraft orders add --customer "Zed Ltd" --due 2031-03-18 HOOK-S=20 lid.gcode=4@2.50
  printraft orders add --customer Ada box.gcode.3mf:2=10`;

export function addOrderCommands(program: Command, context: CliContext): void {
  const orders = program.command('orders').description('List, add, deliver and cancel orders.');
  orders
    .command('list')
    .description('List open and ready orders, oldest first.')
    .addOption(
      new Option('--state <state>', 'show orders in this state instead').choices([...ORDER_STATES, 'all']),
    )
    .option('--customer <name>', "show only this customer's orders")
    .action((options: { state?: string; customer?: string }) => listOrders(context, options));
  orders
    .command('show <id>')
    .description('Show an order with its lines, expected finish, cost and margin.')
    .action((id: string) => showOrder(context, id));
  orders
    .command('add')
    .description('Add an order, take its parts from stock and queue the rest.')
    .argument('<lines...>', `a SKU, or ${ITEM_HELP}; add @PRICE for one unit`)
    .requiredOption('--customer <name>', 'customer; a name or reference, not an address')
    .addOption(dueOption())
    .option('--external-id <id>', 'its ID elsewhere; the same one never makes a second order')
    .addOption(priorityOption())
    .option('--note <text>', 'note')
    .addOption(keyOption())
    .addHelpText('after', EXAMPLES)
    .action((lines: string[], options: AddOptions) => addOrder(context, lines, options));
  addOrderActions(orders, context);
}

function addOrderActions(orders: Command, { writer, printSuccess }: CliContext): void {
  const action = (name: string, description: string) =>
    orders.command(`${name} <id>`).description(description).addOption(keyOption());
  action('deliver', 'Mark a ready order as delivered.').action(async (id: string) => {
    await writer().execute({ type: 'order.deliver', id }, StoredOrder);
    printSuccess(`Order ${id} is delivered.`, { id });
  });
  action('requeue', "Queue an order's missing parts.").action(async (id: string) => {
    await writer().execute({ type: 'order.requeue', id }, StoredOrder);
    printSuccess(`Order ${id} has no missing parts.`, { id });
  });
  action('cancel', 'Cancel an order and its waiting plates.')
    .option('--stop-prints', 'also stop its running prints')
    .action(async (id: string, { stopPrints }: { stopPrints?: true }) => {
      await writer().execute({ type: 'order.cancel', id, stopPrints }, StoredOrder);
      printSuccess(`Order ${id} is cancelled.`, { id });
    });
}

const formatDate = (at: number | null, timeZone: string) =>
  at === null ? NONE : formatZonedTime(at, timeZone, 'end');

function formatExpected({ state, expectedAt, late, obstacle }: Order, timeZone: string): string {
  if (state !== 'open') return NONE;
  const toMinute = expectedAt === null ? null : Math.ceil(expectedAt / MINUTE_MS) * MINUTE_MS;
  return (obstacle?.message ?? formatDate(toMinute, timeZone)) + (late ? ' (late)' : '');
}

/** @param bound what an incomplete amount is, such as `at least` */
const formatAmount = ({ cents, complete }: Order['cost'], bound = 'at least') =>
  cents === null ? 'unknown' : `${complete ? '' : `${bound} `}${formatPrice(cents)}`;

async function listOrders({ reader, print }: CliContext, options: { state?: string; customer?: string }) {
  const shop = reader();
  const { state, customer } = options;
  const rows: Order[] = [];
  for (const one of state === undefined ? ['ready', 'open'] : [state === 'all' ? undefined : state])
    rows.push(...(await shop.list('orders', Order, { state: one, customer })));
  rows.sort((a, b) => a.createdAt - b.createdAt);
  const timeZone = await shop.timeZone();
  print(
    rows,
    formatList('orders', rows, [
      { title: 'ORDER', cell: ({ id }) => id },
      { title: 'CUSTOMER', cell: (order) => order.customer },
      { title: 'STATE', cell: (order) => order.state },
      { title: 'PARTS', cell: ({ goodParts, wantedParts }) => `${goodParts}/${wantedParts}`, right: true },
      { title: 'PRICE', cell: ({ price }) => formatAmount(price), right: true },
      { title: 'DUE', cell: ({ dueAt }) => formatDate(dueAt, timeZone) },
      { title: 'EXPECTED', cell: (order) => formatExpected(order, timeZone) },
    ]),
  );
}

async function showOrder({ reader, print }: CliContext, id: string): Promise<void> {
  const shop = reader();
  const order = await shop.get('orders', Order, id);
  const { timeZone, currency } = await shop.settings();
  const facts = Object.entries({
    Order: order.id,
    Customer: order.customer,
    'External ID': order.externalId ?? NONE,
    State: order.state,
    Due: formatDate(order.dueAt, timeZone),
    Expected: formatExpected(order, timeZone),
    Currency: currency,
    Price: formatAmount(order.price),
    'Cost so far': formatAmount(order.cost),
    'Expected cost': formatAmount(order.expectedCost),
    Margin: formatAmount(order.margin, 'at most'),
    Note: order.note || NONE,
  }).filter(([, value]) => value !== NONE);
  const progressOf = (line: Order['lines'][number]) =>
    hasUnknownSku(line)
      ? 'unknown SKU'
      : order.items
          .filter((item) => item.line === line.id)
          .map((item) => `${goodPartsOf(item)}/${item.wanted}`)
          .join(' + ');
  const lines = formatTable(
    [
      { title: 'QUANTITY', cell: ({ quantity }) => String(quantity), right: true },
      { title: 'SKU', cell: ({ sku }) => sku ?? NONE },
      { title: 'UNIT PRICE', cell: ({ priceCents }) => formatPrice(priceCents), right: true },
      { title: 'GOOD PARTS', cell: progressOf },
      { title: 'NAME', cell: ({ name }) => name },
    ],
    order.lines,
  );
  print(order, `${facts.map(([name, value]) => `${name}: ${escapeText(value)}\n`).join('')}\n${lines}`);
}

async function addOrder(context: CliContext, texts: readonly string[], options: AddOptions): Promise<void> {
  const { customer, externalId, note, due, priority } = options;
  // Check as much as possible before a long upload.
  const items = texts.map(parseItem);
  const shop = context.writer();
  const dueAt = due === undefined ? undefined : parseDue(due, await shop.timeZone());
  const [existing] = externalId === undefined ? [] : await shop.list('orders', StoredOrder, { externalId });
  if (existing !== undefined) {
    context.printSuccess(`Order ${existing.id} has this external ID already.`, {
      id: existing.id,
      order: existing,
    });
    return;
  }
  const lines = [];
  for (const { name, plateIndex, ...line } of items) {
    const isFile = SLICED_FILE.test(name);
    lines.push({
      ...line,
      ...(isFile ? { fileId: await resolveFile(context, name), plateIndex } : { sku: name }),
    });
  }
  const fields = { customer, externalId, note, dueAt, priority: priority && PRIORITIES[priority] };
  const { id, entity: order } = await shop.execute({ type: 'order.create', ...fields, lines }, StoredOrder);
  for (const { sku } of order.lines.filter(hasUnknownSku))
    context.warn(`No product has the SKU ${sku}. Nothing is printed for it until one does.`);
  context.printSuccess(`Added order ${id} for ${order.customer}.`, { id, order });
}
