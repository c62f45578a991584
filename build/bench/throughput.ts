/** Writes and reads a second over a console's WebSocket, in rounds that alternate with etcd where that is asked for. */
import type { Operation } from './client/operations.ts';
import { withEtcd } from './etcd/etcd.ts';
import { compared, type Loaded, loaded, sideOf } from './loaded.ts';
import { MUSTS } from './musts.ts';
import type { Must, Part, Rates, Result } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf } from './spread.ts';
import { warmUp } from './warm-up.ts';
import { followerOf, withClients } from './with-clients.ts';

/** What is asked, by how many clients at once, where if not at the leader, and what multiple of etcd's rate it must and should reach. */
type Load = Readonly<{
  operation: Asked;
  clients: number;
  atFollower?: true;
  must?: number;
  aim?: number;
  mustP99?: Must;
}>;
type Asked = Exclude<Operation, 'batch'>;

const LOADS: readonly Load[] = [
  { operation: 'write', clients: 1, must: 0.9, aim: 1.2 },
  { operation: 'write', clients: 16, must: 1.3, aim: 2 },
  { operation: 'write', clients: 64, must: 1.7, aim: 2.5, mustP99: MUSTS.p99 },
  { operation: 'write', clients: 256, must: 1.7, aim: 3 },
  { operation: 'write', clients: 1, atFollower: true },
  { operation: 'write', clients: 64, atFollower: true },
  { operation: 'rest', clients: 64 },
  { operation: 'read', clients: 1 },
  { operation: 'read', clients: 64, must: 2, aim: 3 },
  { operation: 'local', clients: 64 },
  { operation: 'mixed', clients: 64 },
];

const WARM_UP_MS = 700;
const MS = 3_000;

const NAMES: Readonly<Record<Asked, string>> = {
  write: 'writes',
  rest: 'writes over REST',
  read: 'linearizable reads',
  local: 'local reads',
  mixed: 'nine linearizable reads and one write',
};

export const throughput: Part = {
  name: 'throughput',
  minutes: 4,
  measure: ({ rounds, againstEtcd }) =>
    withClients({}, (shop, clients) =>
      withEtcd(againstEtcd, async (etcd) => {
        const url = shop.url(await shop.untilLed());
        await clients.order({ kind: 'lay', url });
        await warmUp(clients, url);
        const rows = LOADS.map((load) => ({ load, ours: [] as Loaded[], theirs: [] as Loaded[] }));
        for (let round = 1; round <= rounds; round++) {
          for (const { load, ours, theirs } of rows) {
            const leader = await shop.untilLed();
            const url = shop.url(load.atFollower ? followerOf(shop, leader) : leader);
            const run = `r${round}-${load.operation}-${load.clients}`;
            const times = { warmUpMs: WARM_UP_MS, ms: MS };
            await untilQuiet();
            const done = await clients.order({ kind: 'load', url, run, ...times, ...load });
            ours.push(loaded(done));
            if (etcd === null || load.operation === 'rest' || load.atFollower) continue;
            await untilQuiet();
            theirs.push(await etcd.load({ ...times, ...load }));
          }
        }
        return rows.flatMap(({ load, ours, theirs }) => [
          resultOf(load, ours, theirs),
          ...(load.mustP99 === undefined ? [] : [p99Of(load, ours, theirs)]),
        ]);
      }),
    ),
};

const called = ({ operation, clients, atFollower }: Load) =>
  `${NAMES[operation]}${atFollower ? ' at a follower' : ''}, ${clients} client${clients === 1 ? '' : 's'}`;

function p99Of(load: Load, ours: readonly Loaded[], theirs: readonly Loaded[]): Result {
  const what = `${called(load)}: p99 ÷ etcd’s`;
  if (theirs.length === 0) return { kind: 'left out', what, why: 'that takes --against-etcd' };
  const ratios = ours.map(({ p99 }, round) => p99 / (theirs[round]?.p99 ?? Number.NaN));
  return figureOf(what, '×', ratios, load.mustP99);
}

function resultOf(load: Load, ours: readonly Loaded[], theirs: readonly Loaded[]): Rates {
  const { must, aim } = load;
  return {
    kind: 'rates',
    what: called(load),
    ...(theirs.length === 0 ? { ours: sideOf(ours) } : compared([ours, theirs])),
    ...(must === undefined ? {} : { must: { median: { atLeast: must } } }),
    ...(aim === undefined ? {} : { aim }),
  };
}
