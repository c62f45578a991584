/** Collects what the answers change in the orders themselves, so that each order gets one command. */
import type { SingleInput } from '#shared/domain/commands.ts';
import type { Order, Shop } from '#shared/domain/model.ts';
import type { TextShare } from '#shared/domain/catalogue/listed-texts.ts';
import { type OrderedValue, withAddedValues } from '#shared/domain/catalogue/option-schema.ts';
import type { Question } from '#shared/domain/orders/questions.ts';
import type { OrderLine } from '#shared/domain/orders/schema.ts';
import { getOrAdd } from '#shared/lib/maps.ts';

type Lines = Question['lines'];

export class LineEdits {
  readonly #orders: Shop['orders'];
  readonly #touched = new Set<Order>();
  readonly #removed = new Set<OrderLine>();
  readonly #added = new Map<OrderLine, OrderedValue[]>();
  readonly #texts = new Map<OrderLine, TextShare>();

  constructor(orders: Shop['orders']) {
    this.#orders = orders;
  }

  line(at: Lines[number] | undefined): OrderLine | undefined {
    return at && this.#orders.get(at.order)?.lines.find(({ id }) => id === at.line);
  }

  #touch(lines: Lines): OrderLine[] {
    for (const order of lines.flatMap((at) => this.#orders.get(at.order) ?? [])) this.#touched.add(order);
    return lines.flatMap((at) => this.line(at) ?? []);
  }

  remove(lines: Lines): void {
    for (const line of this.#touch(lines)) this.#removed.add(line);
  }

  addValue(lines: Lines, value: OrderedValue): void {
    for (const line of this.#touch(lines)) getOrAdd(this.#added, line, () => []).push(value);
  }

  shareTexts(lines: Lines, share: TextShare): void {
    for (const line of this.#touch(lines)) this.#texts.set(line, share);
  }

  /** An order cannot be empty, so these are cancelled. */
  emptied(): Order[] {
    return [...this.#touched].filter(({ lines }) => lines.every((line) => this.#removed.has(line)));
  }

  commands(): SingleInput[] {
    return [...this.#touched].map(({ id, lines: all }) => {
      const lines = all
        .filter((line) => !this.#removed.has(line))
        .map((line) => {
          const added = this.#added.get(line);
          const texts = this.#texts.get(line);
          return {
            id: line.id,
            quantity: line.quantity,
            ...(added && { values: withAddedValues(line.values, added) }),
            ...(texts && { texts }),
          };
        });
      return lines.length === 0 ? { type: 'order.cancel', id } : { type: 'order.edit', id, lines };
    });
  }
}
