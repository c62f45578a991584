/** What a shop costs as its log grows: memory, a start, and catching up. etcd goes through the same where that is asked for. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../electron/testing/until.ts';
import { type Cluster, shopCluster } from './cluster.ts';
import { LOAD, residentOf, REST_MS, write } from './cost.ts';
import { withEtcd } from './etcd/etcd.ts';
import { inTurns, ratioOf } from './in-turns.ts';
import { MUSTS } from './musts.ts';
import type { Figure, Must, Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf, spread } from './spread.ts';
import { withClients } from './with-clients.ts';

const WRITES = 100_000;
const MISSED = 20_000;
/** Of two starts each. */
const ROUNDS = 5;
const CATCH_UP_MS = 120_000;

/** `fill` writes so often, and rejects unless all of it was done. */
type Contender = Cluster & Readonly<{ fill: (writes: number) => Promise<unknown> }>;
/** `theirs`: etcd, if it takes part. */
type Both<T> = Readonly<{ ours: T; theirs: T | null }>;

export const growth: Part = {
  name: 'growth',
  minutes: 4,
  measure: ({ againstEtcd }) =>
    withEtcd(againstEtcd, (etcd) =>
      withClients({}, async (shop, clients) => {
        const both: Both<Contender> = {
          ours: { ...shopCluster(shop), fill: (writes) => write(shop, clients, writes) },
          theirs: etcd && { ...etcd.cluster, fill: (writes) => etcd.load({ ...LOAD, atMost: writes }) },
        };
        const founded = await memoryAtRest(both, 'at rest, as it was founded', MUSTS.memoryAtRest);
        await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
        await each(both, ({ fill }) => fill(WRITES));
        const filled = await memoryAtRest(both, `after ${WRITES} writes`, MUSTS.memoryAtWork);
        return [founded, filled, ...(await starts(both)), await catchUp(both)];
      }),
    ),
};

/** etcd first: of the two it has then had the longer rest. */
async function each<T>(
  { ours, theirs }: Both<Contender>,
  act: (one: Contender) => Promise<T>,
): Promise<Both<T>> {
  return { theirs: theirs && (await act(theirs)), ours: await act(ours) };
}

async function memoryAtRest(both: Both<Contender>, when: string, must: Must): Promise<Figure> {
  await pause(REST_MS);
  return besideEtcd(`memory ${when}: resident`, 'MB', await each(both, residentOf), must);
}

async function starts({ ours, theirs }: Both<Contender>): Promise<readonly Figure[]> {
  const told = (samples: Both<readonly number[]>) =>
    besideEtcd('killed and started → a linearizable read', 'ms', samples, MUSTS.start);
  if (theirs === null) {
    const own: number[] = [];
    while (own.length < 2 * ROUNDS) own.push(await comeBack(ours, 0));
    return [told({ ours: own, theirs })];
  }
  const [own, others] = await inTurns(
    ROUNDS,
    () => comeBack(ours, 0),
    () => comeBack(theirs, 0),
  );
  return [
    told({ ours: own, theirs: others }),
    { kind: 'figure', what: '… ÷ etcd’s', unit: '×', times: own.length, ours: ratioOf([own, others]) },
  ];
}

async function catchUp(both: Both<Contender>): Promise<Figure> {
  const samples = await each(both, async (one) => [await comeBack(one, MISSED)]);
  return besideEtcd(`away for ${MISSED} entries, and started → a linearizable read`, 'ms', samples);
}

/** Kills a follower and has it miss so many writes. @returns ms from its start to its first linearizable read */
async function comeBack(
  { numbers, leader, kill, fill, start, read }: Contender,
  missed: number,
): Promise<number> {
  const leads = await leader();
  const [one = leads] = numbers.filter((number) => number !== leads);
  await kill(one);
  if (missed > 0) await fill(missed);
  await untilQuiet();
  const begun = performance.now();
  await start(one);
  await until('a linearizable read', () => read(one).catch(() => false), CATCH_UP_MS);
  return performance.now() - begun;
}

const besideEtcd = (
  what: string,
  unit: Figure['unit'],
  { ours, theirs }: Both<readonly number[]>,
  must?: Must,
): Figure => ({ ...figureOf(what, unit, ours, must), ...(theirs && { theirs: spread(theirs) }) });
