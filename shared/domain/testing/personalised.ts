/** Name tags, which are personalised by hand. */
import type { CommandInput, InternalCommand } from '../commands.ts';
import { fileId } from './files.ts';
import { order, OrderShop, product } from './orders.ts';
import { plateFile } from './parts.ts';

export const tagOrder = (id: string, name: string, quantity = 1): CommandInput =>
  order(id, [
    { sku: 'LID', quantity, priceCents: 900, values: [{ option: 'Personalization', value: name }] },
  ]);

/** Uploads a plate with one tag for 2.00, and gives it to the order's line. */
export const fillWith = (id: string, name: string): (CommandInput | InternalCommand)[] => [
  plateFile(name),
  { type: 'order.fill', id, line: 1, fileId: fileId(name) },
];

export class TagShop extends OrderShop {
  constructor() {
    super();
    this.do(product());
  }

  /** The personalised part of an order. */
  partOf(id: string): string {
    return this.order(id).items.at(-1)?.part ?? '';
  }

  /** Prints the plate of an order's tag, and delivers the order. */
  deliver(id: string): this {
    return this.printPlates(this.order(id).items.at(-1)?.jobs.at(-1) ?? '').do({ type: 'order.deliver', id });
  }

  sell(id: string, name: string): this {
    return this.do(tagOrder(id, name), ...fillWith(id, name)).deliver(id);
  }

  archiveAll(): this {
    return this.archiveOrders().archiveJobs();
  }
}
