/** The farm's products, and the orders that are open today. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { numbered, partNamed, type Slice, WEB_SHOP } from './catalogue.ts';
import { PAST_ORDERS } from './history.ts';
import { PET_TAGS, petTagOrders } from './pet-tags.ts';

/** The number of jobs that `farmOrders` queues. */
export const ORDER_JOBS = 7 + PET_TAGS.length;

const orderId = (n: number) => numbered('O', PAST_ORDERS + n);
export const LATE_ORDER = orderId(4);

const line = (name: string, quantity: number) => ({
  part: partNamed(name).id,
  quantity,
  priceCents: partNamed(name).priceCents,
});

const CLIPS_IN_STOCK = { Charcoal: 24, 'Jade White': 21, 'Lipstick Red': 9 };

export function farmOrders(fileId: (slice: Slice) => string, now: number): SingleInput[] {
  const inDays = (days: number) => Math.ceil(now / HOUR_MS) * HOUR_MS + days * DAY_MS;
  const type = 'order.create';
  return [
    {
      type: 'product.create',
      sku: 'DIN-35',
      name: 'DIN rail clips, pack of 3',
      priceCents: 690,
      colours: Object.keys(CLIPS_IN_STOCK),
      parts: [{ part: partNamed('DIN rail clip').id, quantity: 3 }],
    },
    {
      type: 'product.create',
      sku: 'SENS-54',
      name: 'Sensor housing',
      priceCents: 1_250,
      parts: [{ part: partNamed('Sensor housing').id, quantity: 1 }],
    },
    {
      type: 'product.create',
      sku: 'KNOB',
      name: 'Control knobs',
      priceCents: 1_200,
      parts: [{ part: partNamed('Control knob').id, quantity: 1 }],
      options: [
        {
          name: 'Pack',
          kind: 'quantity',
          values: [4, 10].map((quantity) => ({ value: `Pack of ${quantity}`, quantity })),
        },
      ],
    },
    {
      type: 'product.create',
      sku: 'DESK',
      name: 'Desk set',
      priceCents: 1_890,
      parts: [
        { part: partNamed('Phone stand').id, quantity: 1 },
        ...[1, 2].map((quantity) => ({ part: partNamed('Gridfinity bin 2×2').id, quantity })),
      ],
      options: [
        {
          name: 'Size',
          kind: 'parts',
          values: [
            { value: 'Small', parts: [1] },
            { value: 'Large', parts: [2] },
          ],
        },
        {
          name: 'Stand colour',
          kind: 'colour',
          parts: [0],
          values: [{ value: 'Jade White' }, { value: 'Charcoal' }],
        },
        {
          name: 'Bin colour',
          kind: 'colour',
          parts: [1, 2],
          values: [{ value: 'Forest Green' }, { value: 'Yellow' }],
        },
      ],
    },
    ...Object.entries(CLIPS_IN_STOCK).map(([colour, stock]): SingleInput => ({
      type: 'part.count',
      id: partNamed('DIN rail clip').id,
      colour,
      stock,
    })),
    { type: 'part.count', id: partNamed('Sensor housing').id, stock: 3 },
    {
      type,
      customer: WEB_SHOP,
      externalId: 'shopify:#1042',
      dueAt: inDays(1),
      lines: [
        { sku: 'DIN-35', colour: 'Charcoal', quantity: 4 },
        { sku: 'DIN-35', colour: 'Jade White', quantity: 2 },
      ],
    },
    { type, customer: 'Weather & Sons', dueAt: inDays(3), lines: [{ sku: 'SENS-54', quantity: 11 }] },
    {
      type,
      customer: 'Lindner Cycles',
      dueAt: inDays(5),
      lines: [
        line('Lamp mount', 12),
        line('Phone stand', 12),
        { sku: 'KNOB', quantity: 4, values: [{ option: 'Pack', value: 'Pack of 10' }] },
      ],
    },
    {
      type,
      customer: 'Okafor Robotics',
      externalId: 'PO-7731',
      dueAt: inDays(9),
      lines: [line('Gridfinity bin 2×2', 6), line('Cable chain link', 90)],
    },
    // It will be late, because the part is sliced for only one printer.
    {
      type,
      id: LATE_ORDER,
      customer: 'Hofmann Switchgear',
      dueAt: inDays(4),
      priority: 1,
      lines: [line('Relay cover', 80)],
    },
    ...petTagOrders(fileId, (n) => orderId(5 + n), inDays(2)),
  ];
}
