/** What writing comes to while something goes wrong: how fast, what is refused or never answered, and what memory it leaves. */
import { setTimeout as pause } from 'node:timers/promises';
import { mayMount } from '../../../electron/testing/disks.ts';
import type { Clients } from '../client/clients.ts';
import { onLan } from '../lan/on-lan.ts';
import { type Loaded, loaded, sideOf } from '../loaded.ts';
import { type Metrics, metricsOf } from '../metrics-of.ts';
import type { Part, Result } from '../part.ts';
import { spread } from '../spread.ts';
import { warmUp } from '../warm-up.ts';
import { withClients } from '../with-clients.ts';
import { CLIENTS, type Stroke, STROKES, SYNC_MS } from './strokes.ts';

const SLOW_SYNC = new URL('../../../electron/testing/slow-sync.mjs', import.meta.url).href;
const LOST = 0.02;
const LOAD = { warmUpMs: 500, ms: 2_000, operation: 'write', clients: CLIENTS } as const;
/** Long enough for what had gathered to be worked off. */
const REST_MS = 2_000;

export const misfortune: Part = {
  name: 'misfortune',
  measure: async ({ rounds }) => {
    const results: Result[] = [];
    for (const stroke of STROKES) {
      const why = 'that takes Linux and root';
      if (stroke.mounts === true && !mayMount) results.push({ kind: 'left out', what: stroke.what, why });
      else results.push(...(await struck(stroke, rounds)));
    }
    return [...results, ...(await losing(rounds))];
  },
};

function struck({ what, must, strike }: Stroke, rounds: number): Promise<readonly Result[]> {
  const slow = new Set<number>();
  const env = (number: number): Readonly<Record<string, string>> =>
    slow.has(number) ? { NODE_OPTIONS: `--import ${SLOW_SYNC}`, PRINTRAFT_SYNC_MS: `${SYNC_MS}` } : {};
  return withClients({ env }, async (shop, clients) => {
    const leader = await shop.untilLed();
    await clients.order({ kind: 'lay', url: shop.url(leader) });
    await warmUp(clients, shop.url(leader));
    const followers = shop.numbers.filter((number) => number !== leader);
    const end = await strike(shop, followers, slow);
    // Who was started again for it has compiled nothing yet.
    if (slow.size > 0) await warmUp(clients, shop.url(await shop.untilLed()));
    const loads = await load(clients, shop.url(await shop.untilLed()), rounds);
    end();
    await pause(REST_MS);
    const alive = shop.numbers.filter((number) => shop.isRunning(number));
    return told(what, must, loads, await Promise.all(alive.map((number) => metricsOf(shop.url(number)))));
  });
}

/** On a LAN, where a write takes another way than over the loopback: without loss first. */
const losing = (rounds: number) =>
  onLan(`${LOST * 100} % of the packets are lost on every link`, 3, async (shop) => {
    const leader = await shop.untilLed();
    const clients = shop.clientsOn(leader);
    await clients.order({ kind: 'lay', url: shop.url });
    await warmUp(clients, shop.url);
    const metrics = () => Promise.all(shop.numbers.map((number) => shop.metrics(number)));
    const quiet = await load(clients, shop.url, rounds);
    const results = told('quiet, each on a computer of its own', undefined, quiet, await metrics());
    shop.lose(LOST);
    const lossy = await load(clients, shop.url, rounds, 'lossy');
    await pause(REST_MS);
    return [
      ...results,
      ...told(`… and ${LOST * 100} % of the packets are lost`, undefined, lossy, await metrics()),
    ];
  });

async function load(clients: Clients, url: string, rounds: number, name = 'm'): Promise<readonly Loaded[]> {
  const loads: Loaded[] = [];
  for (let round = 0; round < rounds; round++)
    loads.push(loaded(await clients.order({ kind: 'load', url, run: `${name}-${round}`, ...LOAD })));
  return loads;
}

function told(
  what: string,
  must: string | undefined,
  loads: readonly Loaded[],
  metrics: readonly Metrics[],
): readonly Result[] {
  const memory = spread(metrics.map(({ residentBytes }) => residentBytes / 2 ** 20));
  return [
    { kind: 'rates', what, ours: sideOf(loads), ...(must === undefined ? {} : { must }) },
    { kind: 'figure', what: `memory afterwards: ${what}`, unit: 'MB', times: metrics.length, ours: memory },
  ];
}
