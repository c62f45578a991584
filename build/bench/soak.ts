/** An hour of a shop at work: whether memory, open files and handles stay as they are. */
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { type Metrics, metricsOf } from './metrics-of.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Part } from './part.ts';
import { figureOf, spread } from './spread.ts';
import { withClients } from './with-clients.ts';

const MINUTES = 60;
/** What is compared: so many at the end, and as many after the first ones, in which V8 compiles and the heap finds its size. */
const COMPARED = 10;
const [EARLY, LATE] = [COMPARED, MINUTES - COMPARED];
/** 160 a second, one in ten a change: an hour has as many changes as a busy shop has in months. */
const LOAD = { operation: 'mixed', clients: 16, everyMs: 100, warmUpMs: 0, ms: 60_000 } as const;

const LOOKED_AT = [
  {
    what: 'memory',
    unit: 'MB',
    of: ({ residentBytes }: Metrics) => residentBytes / 2 ** 20,
    must: MUSTS.memoryGrowth,
  },
  {
    what: 'open files and sockets',
    unit: '',
    of: ({ openFiles }: Metrics) => openFiles,
    must: MUSTS.countGrowth,
  },
  {
    what: 'active handles',
    unit: '',
    of: ({ activeResources }: Metrics) => activeResources,
    must: MUSTS.countGrowth,
  },
] as const;

export const soak: Part = {
  name: 'soak',
  minutes: 60,
  onlyByName: true,
  measure: () => withClients({}, hour),
};

/** Every minute its consoles connect anew. */
async function hour(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
  const minutes: (readonly Metrics[])[] = [];
  for (let minute = 0; minute < MINUTES; minute++) {
    const url = shop.url(await shop.untilLed());
    await clients.order({ kind: 'load', url, run: `soak-${minute}`, ...LOAD });
    minutes.push(await Promise.all(shop.numbers.map((number) => metricsOf(shop.url(number)))));
  }
  return LOOKED_AT.flatMap(({ what, unit, of, must }) => {
    const from = (minute: number) => minutes.slice(minute, minute + COMPARED).map((all) => all.map(of));
    const [early, late] = [from(EARLY), from(LATE)];
    const growth = shop.numbers.map((_, n) => medianOf(late, n) - medianOf(early, n));
    return [
      figureOf(`${what}, ${called(EARLY)}`, unit, early.flat()),
      figureOf(`${what}, ${called(LATE)}`, unit, late.flat()),
      figureOf(`${what}: what each workstation gained in between`, unit, growth, must),
    ];
  });
}

/** @param minutes a row for each, with a column for each workstation */
const medianOf = (minutes: readonly (readonly number[])[], column: number) =>
  spread(minutes.map((row) => row[column] ?? Number.NaN)).median;

const called = (from: number) => `minutes ${from + 1} to ${from + COMPARED}`;
