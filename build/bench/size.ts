/** What the number of workstations costs: at rest, and the leader for each change. */
import { setTimeout as pause } from 'node:timers/promises';
import { atRest } from './lan/at-rest.ts';
import type { LanShop } from './lan/lan-shop.ts';
import { onLan } from './lan/on-lan.ts';
import { during } from './lan/stretch.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Part, Result } from './part.ts';
import { figureOf } from './spread.ts';

/** Long enough for questions to have become rare and for who votes to be settled. */
const SETTLE_MS = 60_000;
/** So few that a computer of two cores has time for all thirty, and as many a second whatever the size. */
const LOAD = { warmUpMs: 0, operation: 'write', clients: 4, everyMs: 50 } as const;
/** Until V8 has compiled what a change takes. */
const COMPILING_MS = 30_000;
const MS = 3_000;
const TIMES = 10;

/** A shop that has been watched at rest. `share`: what its leader takes of a core all the time, from 0 to 1. */
type Rested = Readonly<{ shop: LanShop; called: string; leader: number; share: number }>;

export const size: Part = {
  name: 'size',
  minutes: 12,
  onlyByName: true,
  measure: async () => [
    ...(await rested(1, (one) => writing([one]).then((costs) => [costFigure(one, costs, 0)]))),
    ...(await rested(3, (few) => rested(30, (many) => sideBySide(few, many)))),
  ],
};

/** Starts a shop and watches it at rest; it runs until `then` is done. Gives the figures of both. */
function rested(
  workstations: number,
  then: (shop: Rested) => Promise<readonly Result[]>,
): Promise<readonly Result[]> {
  const called = workstations === 1 ? '1 workstation' : `${workstations} workstations`;
  return onLan(`the cost of ${called}`, workstations, async (shop) => {
    await pause(SETTLE_MS);
    const { leader, share, figures } = await atRest(shop, called);
    return [...figures, ...(await then({ shop, called, leader, share }))];
  });
}

/** They work at the same time: a shared machine's speed changes within seconds, and would be taken for a difference between them. */
async function sideBySide(few: Rested, many: Rested): Promise<readonly Figure[]> {
  const costs = await writing([few, many]);
  const ratios = costs.map(([ofFew = NaN, ofMany = NaN]) => ofMany / ofFew);
  return [
    costFigure(few, costs, 0),
    costFigure(many, costs, 1),
    figureOf(
      `the leader’s time for a write, ${many.called} ÷ ${few.called}`,
      '×',
      ratios,
      MUSTS.leaderOfThirty,
    ),
  ];
}

/** The leaders' processor time in µs a write: a row for each time, a column for each shop. */
type Costs = readonly (readonly number[])[];

const costFigure = ({ called }: Rested, costs: Costs, column: number): Figure =>
  figureOf(
    `${called}: processor time of the leader for a write`,
    'µs',
    costs.map((row) => row[column] ?? NaN),
  );

/** Has all of them written to at once. Times in which one had an election are left out. */
async function writing(shops: readonly Rested[]): Promise<Costs> {
  await Promise.all(shops.map(warmUp));
  const rows: (number | null)[][] = [];
  for (let n = 0; n < TIMES; n++) rows.push(await Promise.all(shops.map((one) => costOf(one, `size-${n}`))));
  const led = rows.filter((row) => row.every((cost) => cost !== null));
  if (led.length === 0) throw new Error('Nobody led for as long as a measurement takes.');
  return led;
}

async function warmUp(one: Rested): Promise<void> {
  await one.shop.clientsOn(one.leader).order({ kind: 'lay', url: one.shop.url });
  await load(one, 'compiling', COMPILING_MS);
}

/** µs a write; null where there was an election. */
async function costOf(one: Rested, run: string): Promise<number | null> {
  const stretch = await during(one.shop, one.leader, () => load(one, run, MS));
  const { terms, seconds, processorSeconds, entries } = stretch;
  return terms === 0 ? ((processorSeconds - one.share * seconds) * 1e6) / entries : null;
}

const load = ({ shop, leader }: Rested, run: string, ms: number) =>
  shop.clientsOn(leader).order({ kind: 'load', url: shop.url, run, ms, ...LOAD });
