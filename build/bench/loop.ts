/** Whether a workstation keeps its event loop free while it has a lot to do: what is due late, everybody waits for. */
import { until } from '../../electron/testing/until.ts';
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { STRETCH, write } from './cost.ts';
import { type LoopDelay, loopDelayOf } from './metrics-of.ts';
import type { Figure, Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf, spread } from './spread.ts';
import { withClients } from './with-clients.ts';

/** Long enough for several snapshots. */
const LOAD_MS = 10_000;
/** As many rows as a file may have, and such files for 100,000 rows. */
const [ROWS, FILES] = [1_000, 100] as const;

export const loop: Part = {
  name: 'loop',
  async measure({ rounds }) {
    const alone: (readonly Figure[])[] = [];
    // The clients take one of two cores: nobody else keeps it from what is due.
    for (let round = 0; round < rounds; round++)
      alone.push(
        await withClients({ workstations: 1 }, (shop, clients) =>
          busy(shop, clients, 'alone on a quiet machine, '),
        ),
      );
    return [
      ...overRounds(alone),
      ...(await withClients({}, (shop, clients) => ofThree(shop, clients, rounds))),
    ];
  },
};

/** @param rounds each with the same figures */
function overRounds(rounds: readonly (readonly Figure[])[]): readonly Figure[] {
  return (rounds[0] ?? []).map((figure, n) => {
    const sample = rounds.flatMap((round) => round[n]?.ours.median ?? []);
    return { ...figure, times: sample.length, ours: spread(sample) };
  });
}

/** Much is written, and imported. @param where put before what is measured */
async function busy(shop: ShopProcesses, clients: Clients, where = ''): Promise<readonly Figure[]> {
  await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
  const written = await during(shop, `${where}while 64 clients write`, () => load(shop, clients));
  const imported = await during(shop, `${where}while ${ROWS * FILES} rows are imported`, async () => {
    for (let file = 0; file < FILES; file++) await importRows(shop.url(await shop.untilLed()), file);
  });
  return [...written, ...imported];
}

const load = async (shop: ShopProcesses, clients: Clients) =>
  clients.order({
    ...{ kind: 'load', url: shop.url(await shop.untilLed()), run: 'loop', warmUpMs: 0, ms: LOAD_MS },
    ...{ operation: 'write', clients: 64 },
  });

async function ofThree(shop: ShopProcesses, clients: Clients, rounds: number): Promise<readonly Figure[]> {
  const whileBusy = await busy(shop, clients);
  const caughtUp: (readonly Figure[])[] = [];
  for (let round = 0; round < rounds; round++) caughtUp.push(await catchUp(shop, clients));
  return [...whileBusy, ...overRounds(caughtUp)];
}

/** A follower has missed so much that it needs a snapshot. @param tries it may have caught up before it can be watched */
async function catchUp(shop: ShopProcesses, clients: Clients, tries = 4): Promise<readonly Figure[]> {
  const leader = await shop.untilLed();
  const follower = shop.numbers.find((number) => number !== leader) ?? 1;
  const left = await loopDelayOf(shop.url(leader));
  await shop.kill(follower);
  await write(shop, clients, 2 * STRETCH);
  await untilQuiet();
  await loopDelayOf(shop.url(leader));
  await shop.start(follower);
  // It keeps count from the first look on.
  const first = await loopDelayOf(shop.url(follower));
  if (first.appliedIndex > left.appliedIndex) {
    if (tries === 1) throw new Error('The follower had its snapshot each time before it could be watched.');
    return catchUp(shop, clients, tries - 1);
  }
  await until('a linearizable read', async () => (await fetch(`${shop.url(follower)}/api/v1/printers`)).ok);
  const [own, leaders] = await Promise.all([loopDelayOf(shop.url(follower)), loopDelayOf(shop.url(leader))]);
  return [...told('of one that catches up', [own]), ...told('of its leader meanwhile', [leaders])];
}

/** Each look at the delay begins it anew, so nobody else may ask for metrics meanwhile. */
async function during(
  shop: ShopProcesses,
  when: string,
  work: () => Promise<unknown>,
): Promise<readonly Figure[]> {
  const look = () => Promise.all(shop.numbers.map((number) => loopDelayOf(shop.url(number))));
  await look();
  await work();
  return told(when, await look());
}

function told(when: string, delays: readonly LoopDelay[]): readonly Figure[] {
  const p99 = delays.map(({ p99Ms }) => p99Ms);
  const longest = delays.map(({ longestMs }) => longestMs);
  return [
    figureOf(`delay of the event loop ${when}: p99`, 'ms', p99, '10 ms'),
    figureOf(`delay of the event loop ${when}: longest`, 'ms', longest),
  ];
}

async function importRows(url: string, file: number): Promise<void> {
  const rows = Array.from({ length: ROWS }, (_, n) => `L${file}-${n},PLA,Colour ${file}-${n},Shelf ${file}`);
  const response = await fetch(`${url}/api/v2/import/filament`, {
    method: 'POST',
    headers: { 'content-type': 'text/csv', 'idempotency-key': `bench-loop-${file}` },
    body: ['ID,Material,Colour,Note', ...rows].join('\n'),
  });
  if (!response.ok) throw new Error(`File ${file} was refused: ${await response.text()}`);
}
