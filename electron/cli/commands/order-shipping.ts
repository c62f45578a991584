/** The subcommands of `orders` that ship, take back and refund. */
import type { Command } from 'commander';
import { Order as StoredOrder } from '#shared/contract/v2.ts';
import { parcelOf } from '#shared/domain/orders/parcel.ts';
import type { Order } from '#shared/domain/orders/schema.ts';
import { countOf } from '#shared/domain/parts/stock.ts';
import { formatZonedTime } from '#shared/i18n/zoned-time.ts';
import { integerParser } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { actionsOn, byId } from '../declare.ts';
import { formatPrice, formatTable } from '../format.ts';
import { argument, countOption, priceOption } from '../options.ts';

const POSTAGE = { postageCents: 'what it cost to send', trackingNumber: "the carrier's number" } as const;
const SENDING = { ...POSTAGE, handedOver: 'the customer takes it in person' } as const;

/** Parses `LINE=UNITS`. Throws UsageError for anything else. */
function parseLine(text: string) {
  const [line = '', ...units] = text.split('=');
  return {
    line: integerParser(`The line in ${text}`, 1, 1_000_000)(line),
    units: integerParser(`The units in ${text}`, 1, 1_000_000)(units.join('=')),
  };
}

export function addShippingCommands(orders: Command, context: CliContext): void {
  const action = actionsOn(orders, context, byId(StoredOrder));
  action('order.ship', {
    params: {
      lines: argument(
        '[lines...]',
        'LINE=UNITS, with the line as `orders show` numbers it (default: all that is ready)',
      ),
      ...SENDING,
    },
    input: ({ lines, ...sending }) => ({
      ...sending,
      ...(lines.length > 0 && { lines: lines.map(parseLine) }),
    }),
    message: ({ id }, { state }) =>
      state === 'delivered' ? `Order ${id} is delivered.` : `Order ${id} is shipped in part.`,
  });
  action('order.deliver', { params: SENDING, message: ({ id }) => `Order ${id} is delivered.` });
  action('order.setPostage', {
    name: 'postage',
    params: { ...POSTAGE, shipment: ['--shipment <number>', 'which shipment (default: the latest)'] },
    message: ({ id }) => `The shipment of order ${id} is updated.`,
  });
  action('order.return', {
    params: {
      item: countOption('--item <count>', 'which of its items, counted from 0 (default: 0)', 0),
      parts: countOption('--parts <count>', 'how many came back (default: 1)'),
      replace: 'send as many again',
      refundCents: 'what is paid back, without tax',
      restock: 'put them back in stock instead of scrapping them',
      reason: 'why they came back',
    },
    input: ({ item = 0, parts = 1, ...choices }) => ({ items: [{ item, parts }], ...choices }),
    message: ({ id }) => `The return is recorded on order ${id}.`,
  });
  action('order.refund', {
    params: {
      cents: priceOption('--amount <amount>', 'what is paid back, without tax'),
      line: ['--line <number>', 'the line that it is for (default: the whole order)'],
      units: "cancel this many of the line's unshipped units, at their price",
    },
    message: ({ id }) => `The refund is recorded on order ${id}.`,
  });
}

/** A table of the order's shipments, returns and refunds, after a blank line. Empty if it has none. */
export function formatHistory(order: Order, timeZone: string): string {
  const ofLine = (id: number | null, units: number) =>
    `${units} × ${order.lines.find((line) => line.id === id)?.name}`;
  const ofItem = (item: number, parts: number) => `${parts} × ${order.items[item]?.name}`;
  const events = [
    ...order.shipments.map((shipment) => {
      const { at, number, handedOver, postageCents, trackingNumber } = shipment;
      const { lines, replacements } = parcelOf(order, shipment);
      const details = [
        ...lines.map(({ line, units }) => ofLine(line, units)),
        ...replacements.map(({ item, parts }) => `${ofItem(item, parts)} as a replacement`),
        postageCents && `postage ${formatPrice(postageCents)}`,
        trackingNumber,
      ];
      return { at, event: `${handedOver ? 'Handed over' : 'Shipped'} (${number})`, details };
    }),
    ...order.returns.map(({ at, items, restock, replace, reason }) => {
      const returned = items.map(({ item, parts }) => ofItem(item, countOf(parts)));
      const details = [
        ...returned,
        restock ? 'restocked' : 'scrapped',
        replace && 'with a replacement',
        reason,
      ];
      return { at, event: 'Returned', details };
    }),
    ...order.refunds.map(({ at, line, units, cents }) => ({
      at,
      event: 'Refunded',
      details: [units > 0 && ofLine(line, units), cents !== 0 && formatPrice(cents)],
    })),
  ].sort((a, b) => a.at - b.at);
  if (events.length === 0) return '';
  return `\n${formatTable(events, {
    DATE: ({ at }) => formatZonedTime(at, timeZone),
    EVENT: 'event',
    DETAILS: ({ details }) => details.filter(Boolean).join(', '),
  })}`;
}
