/** Converts the parts, products and orders of a full export to commands. */
import { MAX_CLOSED_ORDERS } from '../contract/full-export.ts';
import type { Job, Order, Part, Product, State } from '../domain/model.ts';
import { isActive } from '../domain/orders/schema.ts';
import type { UnvalidatedCommand } from './sheets/sheet.ts';

export type OrderRecord = Readonly<{
  table: 'parts' | 'products' | 'orders';
  record: Part | Product | Order;
  /** @param shop with the earlier records restored */
  command: (shop: State) => UnvalidatedCommand;
}>;

/** A product queues its minimum stock again when it is restored. */
export const isStockJob = ({ order, part }: Job) => part !== null && order === null;

/** `withoutHistory` drops them before the upload, so the only sign is a count that is exactly at its limit. */
export const mayLackOldOrders = (file: State) =>
  [...file.orders.values()].filter((order) => !isActive(order)).length === MAX_CLOSED_ORDERS;

/** Each record comes after those that it refers to. Restore the jobs first, so that their orders find them. */
export function* orderRecords(file: State): Generator<OrderRecord> {
  for (const record of file.parts.values())
    yield { table: 'parts', record, command: () => ({ ...record, type: 'part.import' }) };
  for (const record of file.products.values())
    yield { table: 'products', record, command: () => ({ ...record, type: 'product.import' }) };
  for (const record of file.orders.values())
    yield { table: 'orders', record, command: (shop) => orderCommand(record, file, shop) };
}

function orderCommand(order: Order, file: State, shop: State): UnvalidatedCommand {
  // A job that was skipped may have left its id to another.
  const isRestored = (id: string) => {
    const exported = file.jobs.get(id);
    const restored = shop.jobs.get(id);
    return (
      exported !== undefined && restored?.file === exported.file && restored.customer === exported.customer
    );
  };
  const items = order.items.map((item) => ({ ...item, jobs: item.jobs.filter(isRestored) }));
  return { ...order, items, type: 'order.import' };
}
