/** `orders`. */
import type { Command } from 'commander';
import type { z } from 'zod';
import { OrderFigures } from '#shared/contract/orders.ts';
import { Order as StoredOrder } from '#shared/contract/v2.ts';
import { formatMissingPlates } from '#shared/dispatch/messages.ts';
import { colourText } from '#shared/domain/parts/schema.ts';
import { customerReferenceOf } from '#shared/domain/orders/number.ts';
import { goodPartsOf, hasUnknownSku, ORDER_STATES, shippedUnits } from '#shared/domain/orders/schema.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { type CliContext, keyOption } from '../context.ts';
import { actionsOn, addCommand, byId, type Values } from '../declare.ts';
import { escapeText, formatPrice, formatTable, NONE } from '../format.ts';
import { argument, choiceOption, dueOption, parseDue, priorityOption, textOption } from '../options.ts';
import { ITEM_HELP, parseItem, PART_PREFIX, resolvePart } from './order-items.ts';
import { addShippingCommands, formatHistory } from './order-shipping.ts';

const Order = StoredOrder.extend(OrderFigures.shape);
type Order = z.output<typeof Order>;

const ADD_PARAMS = {
  lines: argument('<lines...>', `a SKU, ${ITEM_HELP}; add @PRICE for one unit`),
  customer: ['--customer <name>', 'customer; a name or reference, not an address'],
  due: dueOption(),
  externalId: textOption('--external-id <id>', 'its ID elsewhere; the same one never makes a second order'),
  material: textOption('--material <name>', "material of the models, files and parts (default: the plate's)"),
  priority: priorityOption(),
  note: 'note',
} as const;

const FILE_NAME = /\.(?:b?gcode|3mf|ufp|stl|obj|ste?p)$/i;

const EXAMPLES = `
Examples:
  printraft orders add --customer "Zed Ltd" --due 2031-03-18 HOOK-S=20 lid.gcode=4@2.50
  printraft orders add --customer Ada box.gcode.3mf:2=10 "part:cable clip=50,Black"
  printraft orders add --customer Ada --material PETG bracket.stl=6`;

export function addOrderCommands(program: Command, context: CliContext): void {
  const orders = program.command('orders').description('List, add, ship, refund and cancel orders.');
  addCommand(orders, 'list', {
    description: 'List open and ready orders, oldest first.',
    params: {
      state: choiceOption('--state <state>', 'show orders in this state instead', [...ORDER_STATES, 'all']),
      customer: textOption('--customer <name>', "show only this customer's orders"),
    },
    run: ({ state, customer }) => listOrders(context, state, customer),
  });
  addCommand(orders, 'show', {
    description: 'Show an order with its lines, expected finish, cost and margin.',
    params: { id: argument('<id>') },
    run: ({ id }) => showOrder(context, id),
  });
  addCommand(orders, 'add', {
    sends: 'order.create',
    description: 'Add an order, take its parts from stock and queue the rest.',
    params: ADD_PARAMS,
    run: (values) => addOrder(context, values),
  }).addHelpText('after', EXAMPLES);

  const action = actionsOn(orders, context, byId(StoredOrder));
  action('order.accept', {
    description: 'Turn a quote into an order.',
    message: ({ id }) => `Quote ${id} is accepted.`,
  });
  addShippingCommands(orders, context);
  action('order.reject', {
    description: "Scrap an order's bad parts, and replace them.",
    params: {
      item: 'which of its items, counted from 0',
      parts: 'how many are bad',
      reason: 'what is wrong with them',
    },
    message: ({ id }) => `The parts of order ${id} will be replaced.`,
  });
  action('order.requeue', {
    description: "Queue an order's missing parts.",
    message: ({ id }) => `Order ${id} has no missing parts.`,
  });
  action('order.cancel', {
    description: 'Cancel an order and its waiting plates.',
    params: { key: keyOption(), stopPrints: 'also stop its running prints' },
    message: ({ id }) => `Order ${id} is cancelled.`,
  });
}

const formatDate = (at: number | null, timeZone: string) =>
  at === null ? NONE : formatZonedTime(at, timeZone, 'end');

const formatFinish = (at: number | null, timeZone: string) =>
  formatDate(at && Math.ceil(at / MINUTE_MS) * MINUTE_MS, timeZone);

function formatExpected({ state, expectedAt, late, obstacle }: Order, timeZone: string): string {
  if (state !== 'open') return NONE;
  return (obstacle?.message ?? formatFinish(expectedAt, timeZone)) + (late ? ' (late)' : '');
}

/** @param bound what an incomplete amount is, such as `at least` */
const formatAmount = ({ cents, complete }: Order['cost'], bound = 'at least') =>
  cents === null ? 'unknown' : `${complete ? '' : `${bound} `}${formatPrice(cents)}`;

async function listOrders({ reader, printList }: CliContext, state?: string, customer?: string) {
  const shop = reader();
  const rows: Order[] = [];
  for (const listedState of state === undefined ? ['ready', 'open'] : [state === 'all' ? undefined : state])
    rows.push(...(await shop.list('orders', Order, { state: listedState, customer })));
  rows.sort((a, b) => a.createdAt - b.createdAt);
  const timeZone = await shop.timeZone();
  printList('orders', rows, {
    ORDER: 'id',
    CUSTOMER: 'customer',
    STATE: 'state',
    PARTS: { right: ({ goodParts, wantedParts }) => `${goodParts}/${wantedParts}` },
    PRICE: { right: ({ price }) => formatAmount(price) },
    DUE: ({ dueAt }) => formatDate(dueAt, timeZone),
    EXPECTED: (order) => formatExpected(order, timeZone),
    REFERENCE: (order) => customerReferenceOf(order) ?? NONE,
  });
}

async function showOrder({ reader, print }: CliContext, id: string): Promise<void> {
  const shop = reader();
  const order = await shop.get('orders', Order, id);
  const { timeZone, currency } = await shop.settings();
  const missing = order.missingPlates;
  const facts = Object.entries({
    Order: order.id,
    Customer: order.customer,
    'External ID': order.externalId ?? NONE,
    State: order.state,
    Due: formatDate(order.dueAt, timeZone),
    Expected: formatExpected(order, timeZone),
    Advice: missing
      ? formatMissingPlates(ENGLISH, missing, formatFinish(missing.expectedAt, timeZone))
      : NONE,
    Currency: currency,
    Price: formatAmount(order.price),
    Cost: formatAmount(order.cost),
    'Expected cost': order.state === 'open' ? formatAmount(order.expectedCost) : NONE,
    Margin: formatAmount(order.margin, 'at most'),
    Note: order.note || NONE,
  }).filter(([, value]) => value !== NONE);
  const progressOf = (line: Order['lines'][number]) =>
    hasUnknownSku(line)
      ? 'waits for an answer'
      : order.items
          .filter((item) => item.line === line.id)
          .map((item) => `${goodPartsOf(item)}/${item.wanted}`)
          .join(' + ');
  const lines = formatTable(order.lines, {
    LINE: 'id',
    QUANTITY: 'quantity',
    SHIPPED: { right: (line) => String(shippedUnits(order, line)) },
    SKU: 'sku',
    VALUES: ({ values }) => values.map(({ value }) => JSON.stringify(value)).join(' ') || NONE,
    COLOUR: colourText,
    'UNIT PRICE': 'priceCents',
    'GOOD PARTS': progressOf,
    NAME: 'name',
  });
  print(
    order,
    `${facts.map(([name, value]) => `${name}: ${escapeText(value)}\n`).join('')}\n${lines}${formatHistory(order, timeZone)}`,
  );
}

async function addOrder(
  context: CliContext,
  values: Values<'order.create', typeof ADD_PARAMS>,
): Promise<void> {
  const { due, material, ...fields } = values;
  const { externalId } = fields;
  // Check as much as possible before a long upload.
  const items = values.lines.map(parseItem);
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
    const isPart = name.startsWith(PART_PREFIX) || FILE_NAME.test(name);
    lines.push({
      ...line,
      ...(isPart ? { ...(await resolvePart(context, name, plateIndex)), material } : { sku: name }),
    });
  }
  const { id, entity: order } = await shop.execute(
    { type: 'order.create', ...fields, dueAt, lines },
    StoredOrder,
  );
  for (const { sku } of order.lines.filter(hasUnknownSku))
    context.warn(
      `No product has the SKU ${sku}, or it needs an option's value. Nothing is printed for it until you answer on Today.`,
    );
  context.printSuccess(`Added order ${id} for ${order.customer}.`, { id, order });
}
