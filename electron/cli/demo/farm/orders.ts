/** The farm's two products, and an order in each state that the list usually shows. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { cycle, type Slice, SLICES } from './catalogue.ts';

/** The number of jobs that `farmOrders` queues. */
export const ORDER_JOBS = 6;

export function farmOrders(fileId: (slice: Slice) => string, now: number): SingleInput[] {
  const file = (n: number) => ({ fileId: fileId(cycle(SLICES, n)) });
  const inDays = (days: number) => Math.ceil(now / HOUR_MS) * HOUR_MS + days * DAY_MS;
  const type = 'order.create';
  return [
    {
      type: 'product.create',
      sku: 'DIN-35',
      name: 'DIN rail clips, pack of 3',
      priceCents: 690,
      parts: [{ ...file(0), quantity: 3 }],
    },
    {
      type: 'product.create',
      sku: 'SENS-54',
      name: 'Sensor housing',
      priceCents: 1_250,
      parts: [{ ...file(1), quantity: 1 }],
    },
    { type: 'part.count', id: 'PT-0001', stock: 30 },
    { type: 'part.count', id: 'PT-0002', stock: 3 },
    {
      type,
      id: 'O-0001',
      customer: 'Web shop',
      externalId: '#1041',
      lines: [{ sku: 'DIN-35', quantity: 2 }],
    },
    { type: 'order.deliver', id: 'O-0001' },
    {
      type,
      customer: 'Web shop',
      externalId: '#1042',
      dueAt: inDays(1),
      lines: [{ sku: 'DIN-35', quantity: 4 }],
    },
    { type, customer: 'Weather & Sons', dueAt: inDays(3), lines: [{ sku: 'SENS-54', quantity: 11 }] },
    {
      type,
      customer: 'Lindner Cycles',
      dueAt: inDays(5),
      lines: [2, 4, 5].map((n) => ({ ...file(n), quantity: 12, priceCents: 280 + n * 40 })),
    },
    {
      type,
      customer: 'Okafor Robotics',
      externalId: 'PO-7731',
      dueAt: inDays(9),
      lines: [3, 6].map((n) => ({ ...file(n), quantity: 6, priceCents: 590 })),
    },
  ];
}
