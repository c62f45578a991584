/** Keeps every series supplied with orders, and hands over those that PrintRaft calls ready. */
import { DAY_MS } from '#shared/lib/time.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import { type Design, DESIGNS, type Series, SERIES } from './catalogue.ts';
import type { Client } from './client.ts';
import type { Farm } from './farm.ts';

/** A series gets another order when fewer plates than this are left for each of its printers. */
const BACKLOG = 2;

export type Sale = Readonly<{
  id: string;
  lines: readonly Readonly<{ design: Design; quantity: number }>[];
}> & {
  isDelivered: boolean;
};

export const quantityOf = (sales: Iterable<Sale>, design: Design): number =>
  [...sales]
    .flatMap(({ lines }) => lines)
    .reduce((sum, line) => sum + (line.design === design ? line.quantity : 0), 0);

export class Sales {
  readonly all = new Map<string, Sale>();
  readonly #client: Client;
  readonly #farm: Farm;
  readonly #fileIds: ReadonlyMap<Design, string>;
  readonly #random: Random;
  /** The parts that have to be printed. For a customer's own file, that includes the spares. */
  readonly #needed = new Map<Design, number>();

  constructor(client: Client, farm: Farm, fileIds: ReadonlyMap<Design, string>, random: Random) {
    this.#client = client;
    this.#farm = farm;
    this.#fileIds = fileIds;
    this.#random = random;
  }

  get isAllDelivered(): boolean {
    return [...this.all.values()].every(({ isDelivered }) => isDelivered);
  }

  /** The fewest plates that fill all orders so far. */
  get orderedPlates(): number {
    return DESIGNS.reduce((sum, design) => sum + this.#platesOf(design, 0), 0);
  }

  async topUp(): Promise<void> {
    for (const series of SERIES) {
      const designs = DESIGNS.filter((design) => design.series === series);
      const left = designs.reduce((sum, one) => sum + this.#platesOf(one, this.#farm.partsOf(one)), 0);
      if (left < BACKLOG * series.count) await this.#order(series, designs);
    }
  }

  async deliver(id: string): Promise<void> {
    const sale = this.all.get(id);
    if (!sale || sale.isDelivered || !(await this.#client.execute({ type: 'order.deliver', id }))) return;
    sale.isDelivered = true;
    const delivered = [...this.all.values()].filter(({ isDelivered }) => isDelivered);
    for (const { design } of sale.lines)
      if (quantityOf(delivered, design) > this.#farm.partsOf(design))
        this.#farm.accidents.push(`${id} was ready before its ${design.name} had been printed`);
  }

  #platesOf(design: Design, printedParts: number): number {
    return Math.max(0, Math.ceil(((this.#needed.get(design) ?? 0) - printedParts) / design.partsPerPlate));
  }

  async #order(series: Series, designs: readonly Design[]): Promise<void> {
    const random = this.#random;
    const lines = [...new Set([random.pick(designs), random.pick(designs)])].map((design) => ({
      design,
      quantity: random.between(1, (2 + series.count) * design.partsPerPlate),
    }));
    for (const { design, quantity } of lines) {
      const spares = design.sku ? 0 : design.partsPerPlate - 1 - ((quantity - 1) % design.partsPerPlate);
      this.#needed.set(design, (this.#needed.get(design) ?? 0) + quantity + spares);
    }
    const id = `order-${this.all.size + 1}`;
    this.all.set(id, { id, lines, isDelivered: false });
    await this.#client.require('POST', 'commands', {
      type: 'order.create',
      id,
      customer: `Customer ${random.between(1, 30)}`,
      dueAt: random.chance(0.2) ? Date.now() + random.between(2, 9) * DAY_MS : null,
      lines: lines.map(({ design, quantity }) => ({
        quantity,
        ...(design.sku ? { sku: design.sku } : { fileId: this.#fileIds.get(design) }),
      })),
    });
  }
}
