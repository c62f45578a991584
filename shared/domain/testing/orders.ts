/** A shop with files and a printer, for tests of orders and stock. */
import type { CommandInput } from '../commands.ts';
import { summariseOrder } from '../costing/summary.ts';
import { countOf, stockKey } from '../parts/stock.ts';
import { RECENT_JOBS, RECENT_ORDERS } from '../state/archive-append.ts';
import { liveOrArchived } from '../state/archives.ts';
import type { JobView } from '../model.ts';
import { clearPlate } from './connected.ts';
import { file, fileId, plate } from './files.ts';
import { job, printer, ShopFixture, spool } from './shop-fixture.ts';

/** A plate has four lids, or one box. Each takes an hour and 100 g of black PLA. */
export const LID = fileId('lid');
export const BOX = fileId('box');

/** A plate of one part in PLA. Its first colour is that of the body, and the others are lettering. */
export function colouredFile(name: string, ...colours: readonly string[]) {
  const filaments = colours.map((colourHex, tool) => ({
    tool,
    material: 'PLA',
    colourHex,
    weightMg: tool === 0 ? 100_000 : 5_000,
    lengthMm: null,
  }));
  return file(name, { plates: [plate({ filaments })] });
}

type Lines = Extract<CommandInput, { type: 'order.create' }>['lines'];

export const order = (id: string, lines: Lines, overrides: object = {}): CommandInput => ({
  type: 'order.create',
  id,
  customer: 'Ada',
  lines,
  ...overrides,
});

/** One lid for 5.00, with the SKU `LID`. The lid is part `PT-0001`. */
export const product = (overrides: object = {}): CommandInput => ({
  type: 'product.create',
  id: 'PD',
  sku: 'LID',
  name: 'Lid',
  priceCents: 500,
  parts: [{ fileId: LID, quantity: 1 }],
  ...overrides,
});

export class OrderShop extends ShopFixture {
  /** @param spoolFields by default, filament costs 20.00 a kilogram */
  constructor(spoolFields: object = { priceCents: 20_000 }) {
    super();
    this.do(
      file('lid', { plates: [plate({ objectCount: 4 })] }),
      file('box'),
      printer('P1'),
      spool('S1', { totalMg: 10_000_000, remainingMg: 10_000_000, ...spoolFields }),
    );
  }

  order(id: string) {
    const found = liveOrArchived(this, 'orders', id);
    if (found === undefined) throw new Error(`no order ${id}`);
    return { ...found, ...summariseOrder(this, found) };
  }

  /** How many of a part are in stock, in all colours. */
  stock(part = 'PT-0001') {
    return countOf(this.parts.get(part)?.stock ?? []);
  }

  /** A part's stock, such as `{ 'PLA/pink': 4 }`. */
  stockByColour(part = 'PT-0001') {
    const stock = this.parts.get(part)?.stock ?? [];
    return Object.fromEntries(stock.map((entry) => [stockKey(entry), entry.quantity]));
  }

  openJobs(): JobView[] {
    return this.liveJobs().filter(({ completedAt }) => completedAt === null);
  }

  start(id: string, overrides: object = {}): this {
    if (this.printer('P1').state === 'plate') this.do({ type: 'printer.clear', id: 'P1' });
    return this.do({ type: 'job.start', id, printer: 'P1', spool: 'S1', anyway: true, ...overrides }).advance(
      3_600_000,
    );
  }

  /** Clears every plate that waits for it. */
  clear(): this {
    for (const { id, state } of [...this.printers.values()])
      if (state === 'plate') this.do(clearPlate(this, id));
    return this;
  }

  /** Finishes a job's running plate, and clears it. */
  finish(id: string, fields: object = {}): this {
    return this.do({ type: 'job.finish', id, ...fields }).clear();
  }

  /** Starts, finishes and clears plates of a job. */
  printPlates(id: string, plates = 1, overrides: object = {}): this {
    for (let count = 0; count < plates; count += 1) this.start(id, overrides).finish(id);
    return this;
  }

  /** Has every finished job archived. */
  archiveJobs(): this {
    const first = this.archive.jobs.length === 0 ? 0 : this.archive.activity.length;
    for (let n = first; n < first + RECENT_JOBS; n += 1)
      this.do(job(`x${n}`), { type: 'job.cancel', id: `x${n}` });
    if (this.archive.jobs.length === 0) throw new Error('no job was archived');
    return this;
  }

  /** Has every closed order archived. */
  archiveOrders(): this {
    for (let n = 0; n < RECENT_ORDERS; n += 1) {
      const id = `x${this.lastActivity()}`;
      this.do(order(id, [{ sku: 'NONE', quantity: 1 }], { customer: 'X' }), { type: 'order.cancel', id });
    }
    return this;
  }

  lastActivity(): string {
    return String(this.archive.activity.length);
  }

  /** Undoes an activity, by default the latest. */
  undo(id = this.lastActivity()): this {
    return this.do({ type: 'activity.undo', id });
  }
}
