/**
 * What writing comes to while something goes wrong, in turns with a shop where nothing does: how fast, what is refused or never
 * answered, and what memory it leaves.
 */
import { mayMount } from '../../../electron/testing/disks.ts';
import type { ShopProcesses } from '../../../electron/testing/shop-processes.ts';
import type { Clients } from '../client/clients.ts';
import { inTurns, type Turns } from '../in-turns.ts';
import { onLan } from '../lan/on-lan.ts';
import { compared, type Loaded, loaded } from '../loaded.ts';
import { type Metrics, metricsOf } from '../metrics-of.ts';
import { MUSTS } from '../musts.ts';
import type { Part, Result } from '../part.ts';
import { untilQuiet } from '../quiet.ts';
import { figureOf } from '../spread.ts';
import { warmUp } from '../warm-up.ts';
import { withClients } from '../with-clients.ts';
import { CLIENTS, type Stroke, STROKES, SYNC_MS } from './strokes.ts';

const SLOW_SYNC = new URL('../../../electron/testing/slow-sync.mjs', import.meta.url).href;
const LOST = 0.02;
const LOAD = { warmUpMs: 500, ms: 2_000, operation: 'write', clients: CLIENTS } as const;

export const misfortune: Part = {
  name: 'misfortune',
  minutes: 13,
  onlyByName: true,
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

function struck(stroke: Stroke, rounds: number): Promise<readonly Result[]> {
  const { what, ms, strike } = stroke;
  const slow = new Set<number>();
  const env = (number: number): Readonly<Record<string, string>> =>
    slow.has(number) ? { NODE_OPTIONS: `--import ${SLOW_SYNC}`, PRINTRAFT_SYNC_MS: `${SYNC_MS}` } : {};
  return withClients({}, (quiet, itsClients) =>
    withClients({ env }, async (shop, clients) => {
      await itsClients.order({ kind: 'lay', url: await atLeader(quiet) });
      await warmUp(itsClients, await atLeader(quiet));
      const leader = await shop.untilLed();
      await clients.order({ kind: 'lay', url: shop.url(leader) });
      const end = await strike(
        shop,
        shop.numbers.filter((number) => number !== leader),
        slow,
      );
      const measure = async () => {
        const url = await atLeader(shop);
        // Afterwards: who was started again for it has compiled nothing yet.
        await warmUp(clients, url);
        const loads = await inTurns(
          rounds,
          () => load(clients, url, ms),
          async () => load(itsClients, await atLeader(quiet), ms),
        );
        return { url, loads };
      };
      const { url, loads } = await measure().finally(end);
      if (url !== (await atLeader(shop)))
        return [{ kind: 'left out', what, why: 'another came to lead meanwhile' }];
      const alive = shop.numbers.filter((number) => shop.isRunning(number));
      return told(stroke, loads, await Promise.all(alive.map((number) => metricsOf(shop.url(number)))));
    }),
  );
}

const atLeader = async (shop: ShopProcesses) => shop.url(await shop.untilLed());

/** On a LAN, where a write takes another way than over the loopback: the same shop with loss and without. */
function losing(rounds: number): Promise<readonly Result[]> {
  const what = `${LOST * 100} % of the packets are lost on every link`;
  return onLan(what, 3, async (shop) => {
    const clients = shop.clientsOn(await shop.untilLed());
    await clients.order({ kind: 'lay', url: shop.url });
    await warmUp(clients, shop.url);
    const quiet = () => load(clients, shop.url);
    const lossy = () => {
      const mend = shop.lose(LOST);
      return quiet().finally(mend);
    };
    const loads = await inTurns(rounds, lossy, quiet);
    return told(
      { what, must: MUSTS.asQuiet },
      loads,
      await Promise.all(shop.numbers.map((number) => shop.metrics(number))),
    );
  });
}

async function load(clients: Clients, url: string, ms: number = LOAD.ms): Promise<Loaded> {
  await untilQuiet();
  return loaded(await clients.order({ kind: 'load', url, run: 'misfortune', ...LOAD, ms }));
}

function told(
  { what, must, mustPerSecond }: Pick<Stroke, 'what' | 'must' | 'mustPerSecond'>,
  loads: Turns<Loaded>,
  metrics: readonly Metrics[],
): readonly Result[] {
  const memory = metrics.map(({ residentBytes }) => residentBytes / 2 ** 20);
  const rates = loads[0].map(({ perSecond }) => perSecond);
  return [
    { kind: 'rates', what, beside: 'quiet', ...compared(loads), ...(must === undefined ? {} : { must }) },
    ...(mustPerSecond === undefined ? [] : [figureOf(`writes: ${what}`, '/s', rates, mustPerSecond)]),
    figureOf(`memory afterwards: ${what}`, 'MB', memory),
  ];
}
