/** The farm's last month: orders that were printed and shipped. One full plate a day for each printer keeps loading quick. */
import type { SingleInput } from '#shared/domain/commands.ts';
import { DAY_MS, HOUR_MS } from '#shared/lib/time.ts';
import { CUSTOMERS, cycle, numbered, PRINTERS, WEB_SHOP } from './catalogue.ts';

type Machine = (typeof PRINTERS)[number];

const DAYS = 30;
/** An order keeps two printers busy for this many days. */
const ORDER_DAYS = 4;
/** The prints of a day end in waves, this many hours after they began. */
const WAVES = [10, 14, 18, 23];
const BULK_SPOOL_GRAMS = 5_000;
const REASONS = ['Came off the plate', 'Warped', 'Layer day', 'Came off the plate', 'Clogged nozzle'];

/** The last order is shipped this long before the farm opens. */
export const HISTORY_ENDS_AGO = 13 * HOUR_MS;
export const HISTORY_BEGINS_AGO = HISTORY_ENDS_AGO + DAYS * DAY_MS;

/** From `first`, each of its printers has `days` for its line. Each line gets the next job id. */
const ORDERS = Array.from({ length: DAYS }, (_, first) =>
  Array.from({ length: PRINTERS.length / 2 }, (_, pair) => {
    const sinceLast = (first + pair) % ORDER_DAYS;
    const days = Math.min(ORDER_DAYS - sinceLast, DAYS - first);
    const machines = [pair, pair + PRINTERS.length / 2].map((n) => cycle(PRINTERS, n));
    return first === 0 || sinceLast === 0 ? [{ first, days, machines }] : [];
  }).flat(),
)
  .flat()
  .map(({ first, days, machines }, n) => ({
    n,
    first,
    days,
    lines: machines.map((machine, line) => {
      const job = 2 * n + line;
      return { machine, job, failsFirst: days > 1 && job % 7 === 0 };
    }),
  }));

export const PAST_ORDERS = ORDERS.length;
export const PAST_JOBS = 2 * PAST_ORDERS;

function placeOrder({ n, days, lines }: (typeof ORDERS)[number], at: number): SingleInput {
  const customer = cycle(CUSTOMERS, n * 3);
  return {
    type: 'order.create',
    id: numbered('O', n),
    customer,
    dueAt: at + days * DAY_MS + DAY_MS,
    shippingCents: 690,
    ...(customer === WEB_SHOP && { externalId: `shopify:#${801 + n}` }),
    lines: lines.map(({ machine: { slice, filament }, failsFirst }) => ({
      part: slice.partId,
      colour: filament.colour,
      quantity: (days - Number(failsFirst)) * slice.part.count,
      priceCents: slice.priceCents,
    })),
  };
}

/** Keeps a bulk spool with enough filament in each printer's first slot. */
class BulkSpools {
  readonly #loaded = new Map<string, { id: string; grams: number }>();
  #count = 0;

  /** The commands that a printer needs before it uses this many grams. */
  take({ id: printer, filament, slice }: Machine, grams: number): SingleInput[] {
    const old = this.#loaded.get(printer);
    if (old && old.grams >= slice.part.grams) {
      old.grams -= grams;
      return [];
    }
    const id = numbered('B', this.#count++);
    const totalMg = BULK_SPOOL_GRAMS * 1000;
    this.#loaded.set(printer, { id, grams: BULK_SPOOL_GRAMS - grams });
    return [
      ...(old ? [{ type: 'spool.retire', id: old.id } as const] : []),
      { type: 'spool.create', id, filament: { id: filament.id }, totalMg, remainingMg: totalMg },
      { type: 'spool.move', id, printer, slot: 1 },
    ];
  }

  retireAll(): SingleInput[] {
    return Array.from(this.#loaded.values(), ({ id }) => ({ type: 'spool.retire', id }));
  }
}

/** Shipping needs the last plates off the printers. */
const shipOrdersBefore = (day: number): SingleInput[] =>
  ORDERS.filter(({ first, days }) => first + days === day).flatMap(({ n, lines }): SingleInput[] => [
    ...lines.map(({ machine: { id } }) => ({ type: 'printer.clear', id }) as const),
    { type: 'order.deliver', id: numbered('O', n) },
  ]);

/** Returns the batches in order. They need the printers, filaments and parts, and leave the printers empty. */
export function pastMonth(now: number): readonly Readonly<{ ago: number; commands: SingleInput[] }>[] {
  const spools = new BulkSpools();
  const days = Array.from({ length: DAYS }, (_, day) => {
    const ago = HISTORY_BEGINS_AGO - day * DAY_MS;
    const starts = shipOrdersBefore(day);
    const waves = WAVES.map((hours) => ({ ago: ago - hours * HOUR_MS, commands: [] as SingleInput[] }));
    for (const order of ORDERS.filter(({ first, days }) => first <= day && day < first + days)) {
      if (order.first === day) starts.push(placeOrder(order, now - ago));
      for (const { machine, job, failsFirst } of order.lines) {
        const id = numbered('J', job);
        const { grams, minutes } = machine.slice.part;
        const fails = failsFirst && order.first === day;
        const usedGrams = fails ? Math.round(grams * 0.3) : grams;
        starts.push(...spools.take(machine, usedGrams), {
          type: 'job.start',
          id,
          printer: machine.id,
          cleared: true,
          anyway: true,
        });
        cycle(waves, fails ? 0 : WAVES.findIndex((hours) => hours * 60 >= minutes)).commands.push(
          fails
            ? { type: 'job.fail', id, usedMg: usedGrams * 1000, reason: cycle(REASONS, job) }
            : { type: 'job.finish', id },
        );
      }
    }
    return [{ ago, commands: starts }, ...waves];
  });
  const last = { ago: HISTORY_ENDS_AGO, commands: [...shipOrdersBefore(DAYS), ...spools.retireAll()] };
  return [...days.flat(), last].filter(({ commands }) => commands.length > 0);
}
