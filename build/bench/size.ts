/** What the number of workstations costs: at rest, and the leader for each change. */
import { setTimeout as pause } from 'node:timers/promises';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import type { Metrics } from './metrics-of.ts';
import type { Figure, Part, Result } from './part.ts';
import { spread } from './spread.ts';

const SIZES = [1, 3, 30] as const;
/** Long enough for questions to have become rare and for who votes to be settled. */
const SETTLE_MS = 60_000;
const REST_MS = 20_000;
/** So few that a computer of two cores has time for all thirty, and as many a second whatever the size. */
const LOAD = { warmUpMs: 0, operation: 'write', clients: 4, everyMs: 50 } as const;
/** Until V8 has compiled what a change takes. */
const COMPILING_MS = 30_000;
const MS = 3_000;
const TIMES = 5;

export const size: Part = {
  name: 'size',
  async measure() {
    const results: Result[] = [];
    for (const workstations of SIZES) {
      const called = `${workstations} workstations`;
      results.push(...(await onLan(`what ${called} cost`, workstations, (shop) => costs(shop, called))));
    }
    return results;
  },
};

type AtRest = Readonly<{ percent: readonly number[]; sent: readonly number[] }>;

async function costs(shop: LanShop, called: string): Promise<readonly Figure[]> {
  await pause(SETTLE_MS);
  const leader = await shop.untilLed();
  const [another] = shop.numbers.filter((number) => number !== leader);
  const [led, followed] = await Promise.all([resting(shop, leader), resting(shop, another ?? leader)]);
  const atRest = spread(led.percent).median / 100;

  const figure = (what: string, unit: Figure['unit'], sample: readonly number[], must?: string): Figure => ({
    ...{ kind: 'figure', what: `${called}: ${what}`, unit, times: sample.length, ours: spread(sample) },
    ...(must === undefined ? {} : { must }),
  });
  return [
    figure('the leader sends, at rest', 'kB/s', led.sent, '25 kB/s'),
    figure('the leader’s share of a core, at rest', '%', led.percent, '1 %'),
    ...(another === undefined
      ? []
      : [figure('another one’s share of a core, at rest', '%', followed.percent, '1 %')]),
    figure('processor time of the leader for a write', 'µs', await writing(shop, leader, atRest)),
  ];
}

/** Its share of a core and the kB/s that it sends, by stretches. */
async function resting(shop: LanShop, number: number): Promise<AtRest> {
  const stretches: Stretch[] = [];
  for (let n = 0; n < TIMES; n++) stretches.push(await during(shop, number, () => pause(REST_MS)));
  return {
    percent: stretches.map(({ processorSeconds, seconds }) => (100 * processorSeconds) / seconds),
    sent: stretches.map(({ sent, seconds }) => sent / 1_000 / seconds),
  };
}

/** @param atRest what of a core it takes all the time @returns µs a write, by stretches that it led */
async function writing(shop: LanShop, leader: number, atRest: number): Promise<readonly number[]> {
  const clients = shop.clientsOn(leader);
  await clients.order({ kind: 'lay', url: shop.url });
  const load = (run: string, ms: number) => clients.order({ kind: 'load', url: shop.url, run, ms, ...LOAD });
  await load('compiling', COMPILING_MS);
  const stretches: Stretch[] = [];
  for (let n = 0; n < TIMES; n++) stretches.push(await during(shop, leader, () => load(`size-${n}`, MS)));
  const led = stretches.filter(({ terms }) => terms === 0);
  if (led.length === 0) throw new Error('Nobody led for as long as a measurement takes.');
  return led.map(
    ({ seconds, processorSeconds, entries }) => ((processorSeconds - atRest * seconds) * 1e6) / entries,
  );
}

/** What came to pass on one workstation, and what it took. */
type Stretch = Readonly<{
  seconds: number;
  processorSeconds: number;
  /** Bytes. */
  sent: number;
  entries: number;
  terms: number;
}>;

async function during(shop: LanShop, number: number, work: () => Promise<unknown>): Promise<Stretch> {
  const look = async (): Promise<Metrics & { at: number; sent: number }> => ({
    ...(await shop.metrics(number)),
    ...{ at: performance.now(), sent: shop.sent(number) },
  });
  const before = await look();
  await work();
  const after = await look();
  return {
    seconds: (after.at - before.at) / 1_000,
    processorSeconds: after.processorSeconds - before.processorSeconds,
    sent: after.sent - before.sent,
    entries: after.appliedIndex - before.appliedIndex,
    terms: after.term - before.term,
  };
}
