/** Whether a workstation keeps its event loop free while it has a lot to do: what is due late, everybody waits for. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../electron/testing/until.ts';
import type { ShopProcesses } from '../../electron/testing/shop-processes.ts';
import type { Clients } from './client/clients.ts';
import { REST_MS, STRETCH, write } from './cost.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf, spread } from './spread.ts';
import { type Lap, lap, TIMED } from './stopwatch.ts';
import { followerOf, withClients } from './with-clients.ts';

/** Long enough for several snapshots. */
const LOAD_MS = 10_000;
/** As many rows as a file may have, and such files for 100,000 rows. */
const [ROWS, FILES] = [1_000, 100] as const;

const env = () => TIMED;

export const loop: Part = {
  name: 'loop',
  minutes: 4,
  async measure({ rounds }) {
    const alone: (readonly Figure[])[] = [];
    // The clients take one of two cores: nobody else keeps it from what is due.
    for (let round = 0; round < rounds; round++)
      alone.push(
        await withClients({ workstations: 1, env }, (shop, clients) =>
          busy(shop, clients, 'alone on a quiet machine, '),
        ),
      );
    return [
      ...overRounds(alone),
      ...(await withClients({ env }, (shop, clients) => ofThree(shop, clients, rounds))),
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
async function busy(shop: ShopProcesses, clients: Clients, where: string): Promise<readonly Figure[]> {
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
  const whileBusy = await busy(shop, clients, 'in three that share the machine, ');
  const caughtUp: (readonly Figure[])[] = [];
  for (let round = 0; round < rounds; round++) caughtUp.push(await catchUp(shop, clients));
  return [...whileBusy, ...overRounds(caughtUp)];
}

/**
 * A follower has missed so much that it needs a snapshot. It was started anew and has come to rest, so that V8 has compiled little; and
 * it is frozen while it misses that, since one that is started afterwards may have its snapshot before it can be watched. It wakes as
 * after a sleep: to changes that wait in its sockets, and to links that the others have given up.
 */
async function catchUp(shop: ShopProcesses, clients: Clients): Promise<readonly Figure[]> {
  const leader = await shop.untilLed();
  const follower = followerOf(shop, leader);
  await shop.restart(follower);
  await pause(REST_MS);
  await lap(shop.process(follower));
  shop.signal(follower, 'SIGSTOP');
  await write(shop, clients, 2 * STRETCH);
  await untilQuiet();
  await lap(shop.process(leader));
  // Answered once it goes on. Of that lap only processor time counts: its delay is the time that it was frozen.
  const waking = lap(shop.process(follower));
  shop.signal(follower, 'SIGCONT');
  const first = await waking;
  await until('a linearizable read', async () => (await fetch(`${shop.url(follower)}/api/v1/printers`)).ok);
  const [own, leaders] = await Promise.all([lap(shop.process(follower)), lap(shop.process(leader))]);
  const sliceMs = Math.max(first.sliceMs, own.sliceMs);
  return [
    ...told('in one that catches up', [{ ...own, sliceMs }]),
    ...told('in its leader meanwhile', [leaders]),
  ];
}

async function during(
  shop: ShopProcesses,
  when: string,
  work: () => Promise<unknown>,
): Promise<readonly Figure[]> {
  const look = () => Promise.all(shop.numbers.map((number) => lap(shop.process(number))));
  await look();
  await work();
  return told(when, await look());
}

function told(when: string, laps: readonly Lap[]): readonly Figure[] {
  const each = (what: keyof Lap) => laps.map((one) => one[what]);
  // Two that follow are not to hide one that leads.
  const worstP99 = Math.max(...each('p99Ms'));
  return [
    figureOf(`delay of the event loop ${when}: p99`, 'ms', [worstP99], MUSTS.delay),
    figureOf(`delay of the event loop ${when}: longest`, 'ms', each('longestMs')),
    figureOf(`longest slice ${when}: processor time`, 'ms', each('sliceMs'), MUSTS.slice),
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
