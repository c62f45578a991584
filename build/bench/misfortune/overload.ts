/**
 * More is asked of a shop than it can do, at all of its workstations: in turns with as much as it can do. It should get as much done,
 * refuse the rest for certain, and still take what a person changes meanwhile.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { ShopProcesses } from '../../../electron/testing/shop-processes.ts';
import { type Clients, startClients } from '../client/clients.ts';
import { BATCHED, SPOOLS } from '../client/operations.ts';
import type { Done, Order } from '../client/orders.ts';
import { memory, REST_MS } from '../cost.ts';
import { inTurns } from '../in-turns.ts';
import { compared, type Loaded, loaded } from '../loaded.ts';
import type { Part, Result } from '../part.ts';
import { untilQuiet } from '../quiet.ts';
import { warmUp } from '../warm-up.ts';
import { followerOf, withClients } from '../with-clients.ts';

/** Scripts at each workstation: enough to keep the shop busy, and more than it takes on (`MAX_COMMANDS`). */
const [FEW, MANY] = [4, 150];
/** Longer than a change waits for its outcome, so that whatever piles up has. */
const TIME = { warmUpMs: 2_000, ms: 10_000 } as const;
const PERSON = {
  kind: 'load',
  operation: 'write',
  clients: 1,
  everyMs: 200,
  run: 'person',
  ...TIME,
} as const;

/** What scripts do. */
type Load = Readonly<{ what: string; order: (url: string, clients: number, run: string) => Order }>;
const LOADS: readonly Load[] = [
  {
    what: `ask for a list of ${SPOOLS} spools and give up after a second`,
    order: (url, clients) => ({ kind: 'list', url, clients, patienceMs: 1_000, ...TIME }),
  },
  {
    what: `send batches of ${BATCHED} changes`,
    order: (url, clients, run) => ({
      kind: 'load',
      operation: 'batch',
      url,
      clients,
      run,
      retryAfterMs: 1_000,
      ...TIME,
    }),
  },
];

export const overload: Part = {
  name: 'overload',
  minutes: 8,
  onlyByName: true,
  measure: ({ rounds }) =>
    withClients({}, async (shop, person) => {
      const leader = shop.url(await shop.untilLed());
      await person.order({ kind: 'lay', url: leader });
      await warmUp(person, leader);
      const scripts = new Map(shop.numbers.map((number) => [number, startClients()]));
      try {
        const results: Result[] = [];
        for (const load of LOADS) results.push(...(await flooded(shop, load, scripts, person, rounds)));
        await pause(REST_MS);
        return [...results, await memory(shop, `${REST_MS / 1_000} s after that`)];
      } finally {
        for (const clients of scripts.values()) clients.end();
      }
    }),
};

type Turn = Readonly<{ scripts: Loaded; person: Loaded }>;

/** @param scripts by the number of the workstation that they write to */
async function flooded(
  shop: ShopProcesses,
  load: Load,
  scripts: ReadonlyMap<number, Clients>,
  person: Clients,
  rounds: number,
): Promise<readonly Result[]> {
  const turn = async (clients: number): Promise<Turn> => {
    await untilQuiet();
    const follower = followerOf(shop, await shop.untilLed());
    const [byHand, ...scripted] = await Promise.all([
      person.order({ ...PERSON, url: shop.url(follower) }),
      ...[...scripts].map(([number, each]) =>
        each.order(load.order(shop.url(number), clients, `script-${number}`)),
      ),
    ]);
    return { scripts: loaded(together(scripted)), person: loaded(byHand) };
  };
  const [many, few] = await inTurns(
    rounds,
    () => turn(MANY),
    () => turn(FEW),
  );
  const rates = (what: string, who: keyof Turn): Result => ({
    kind: 'rates',
    what,
    beside: `${FEW * scripts.size} scripts`,
    ...compared([many.map((each) => each[who]), few.map((each) => each[who])]),
  });
  return [
    rates(`${MANY * scripts.size} scripts ${load.what}`, 'scripts'),
    rates('a person changes a spool meanwhile, at a follower', 'person'),
    await memory(shop, `right after scripts ${load.what}`),
  ];
}

/** Loads that were made at the same time, as one. The seconds that their last answers took, when nothing more was asked, do not count. */
function together(loads: readonly Done[]): Done {
  return loads.reduce((one, other) => ({
    latencies: Float64Array.from([...one.latencies, ...other.latencies]),
    seconds: TIME.ms / 1_000,
    refused: one.refused + other.refused,
    unanswered: one.unanswered + other.unanswered,
    at: Math.max(one.at, other.at),
  }));
}
