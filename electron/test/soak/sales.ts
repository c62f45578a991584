/** Keeps every series supplied with orders, and hands over those that PrintRaft calls ready. */
import { distinct, sumBy } from '#shared/lib/arrays.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { cycle } from '../../cli/demo/farm/catalogue.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import { type Article, ARTICLES, CLIPS, type Design, largestPlateOf, SERIES } from './catalogue.ts';
import type { Client } from './client.ts';
import { type Farm, partsIn } from './farm.ts';

/** A series gets another order when fewer plates than this are left for each of its printers. */
const BACKLOG = 2;
/** What is ordered together, and about how many printers it keeps busy. */
const RANGES = [
  ...SERIES.map((series) => ({
    articles: ARTICLES.filter((article) => !CLIPS.includes(article) && article.designs[0]?.series === series),
    printers: series.count,
  })),
  { articles: CLIPS, printers: 6 },
];

export type Sale = Readonly<{
  id: string;
  lines: readonly Readonly<{ article: Article; quantity: number }>[];
}> & {
  isDelivered: boolean;
};

export const quantityOf = (sales: Iterable<Sale>, article: Article): number =>
  [...sales]
    .flatMap(({ lines }) => lines)
    .reduce((sum, line) => sum + (line.article === article ? line.quantity : 0), 0);

export class Sales {
  readonly all = new Map<string, Sale>();
  readonly #client: Client;
  readonly #farm: Farm;
  readonly #fileIds: ReadonlyMap<Design, string>;
  readonly #random: Random;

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
    return sumBy(ARTICLES, (article) => this.#platesOf(article, 0));
  }

  async topUp(): Promise<void> {
    const { runs } = this.#farm;
    for (const { articles, printers } of RANGES) {
      const left = sumBy(articles, (article) => this.#platesOf(article, partsIn(runs, article)));
      if (left < BACKLOG * printers) await this.#order(articles, printers);
    }
  }

  async deliver(id: string): Promise<void> {
    const sale = this.all.get(id);
    if (!sale || sale.isDelivered || !(await this.#client.execute({ type: 'order.deliver', id }))) return;
    sale.isDelivered = true;
    const delivered = [...this.all.values()].filter(({ isDelivered }) => isDelivered);
    for (const { article } of sale.lines)
      if (quantityOf(delivered, article) > partsIn(this.#farm.runs, article))
        this.#farm.accidents.push(`${id} was ready before its ${article.part} had been printed`);
  }

  #platesOf(article: Article, printedParts: number): number {
    const left = quantityOf(this.all.values(), article) - printedParts;
    return Math.max(0, Math.ceil(left / largestPlateOf(article)));
  }

  async #order(articles: readonly Article[], printers: number): Promise<void> {
    const random = this.#random;
    const lines = distinct([random.pick(articles), random.pick(articles)]).map((article) => ({
      article,
      quantity: random.between(1, (2 + printers) * largestPlateOf(article)),
    }));
    const id = `order-${this.all.size + 1}`;
    this.all.set(id, { id, lines, isDelivered: false });
    await this.#client.require('POST', 'commands', {
      type: 'order.create',
      id,
      customer: `Customer ${random.between(1, 30)}`,
      dueAt: random.chance(0.2) ? Date.now() + random.between(2, 9) * DAY_MS : null,
      lines: lines.map(({ article: { sku, colour, designs }, quantity }) => ({
        quantity,
        ...(sku ? { sku, colour } : { fileId: this.#fileIds.get(cycle(designs, 0)) }),
      })),
    });
  }
}
