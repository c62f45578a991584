/** What a shop costs as its log grows: memory, a start, and catching up. etcd goes through the same where that is asked for. */
import { setTimeout as pause } from 'node:timers/promises';
import { until } from '../../electron/testing/until.ts';
import { type Cluster, shopCluster } from './cluster.ts';
import { LOAD, residentOf, REST_MS, write } from './cost.ts';
import { type Etcd, withEtcd } from './etcd/etcd.ts';
import { ratioOf } from './in-turns.ts';
import type { Figure, Part } from './part.ts';
import { untilQuiet } from './quiet.ts';
import { figureOf, spread } from './spread.ts';
import { withClients } from './with-clients.ts';

const WRITES = 100_000;
const MISSED = 20_000;
const STARTS = 9;
const CATCH_UP_MS = 120_000;

/** `fill` writes so often, and rejects unless all of it was done. */
type Contender = Cluster & Readonly<{ fill: (writes: number) => Promise<void> }>;
/** Ours first; etcd is the second, if any. */
type Contenders = readonly Contender[];

export const growth: Part = {
  name: 'growth',
  measure: ({ againstEtcd }) =>
    withClients({}, (shop, clients) =>
      withEtcd(againstEtcd, async (etcd) => {
        const ours = { ...shopCluster(shop), fill: (writes: number) => write(shop, clients, writes) };
        const all = etcd === null ? [ours] : [ours, contenderOf(etcd)];
        const founded = await memoryAtRest(all, 'at rest, as it was founded', '100 MB');
        await clients.order({ kind: 'lay', url: shop.url(await shop.untilLed()) });
        for (const { fill } of all) await fill(WRITES);
        const filled = await memoryAtRest(all, `after ${WRITES} writes`, '200 MB');
        return [founded, filled, ...(await starts(all)), await catchUp(all)];
      }),
    ),
};

const contenderOf = (etcd: Etcd): Contender => ({
  ...etcd.cluster,
  fill: async (writes) => {
    const { unanswered } = await etcd.load({ ...LOAD, atMost: writes });
    if (unanswered > 0) throw new Error(`etcd failed ${unanswered} of ${writes} writes.`);
  },
});

async function memoryAtRest(all: Contenders, when: string, must: string): Promise<Figure> {
  await pause(REST_MS);
  return besideEtcd(`memory ${when}: resident`, 'MB', await Promise.all(all.map(residentOf)), must);
}

/** In turns, since a start is nearly all processor time, and a machine's speed drifts. */
async function starts(all: Contenders): Promise<readonly Figure[]> {
  const samples = all.map((): number[] => []);
  for (let turn = 0; turn < STARTS; turn++)
    for (const [side, contender] of all.entries()) samples[side]?.push(await comeBack(contender, 0));
  const [ours = [], theirs] = samples;
  const times = besideEtcd('killed and started → a linearizable read', 'ms', samples, '1,000 ms');
  if (theirs === undefined) return [times];
  return [
    times,
    { kind: 'figure', what: '… ÷ etcd’s', unit: '×', times: STARTS, ours: ratioOf([ours, theirs]) },
  ];
}

async function catchUp(all: Contenders): Promise<Figure> {
  const samples: number[][] = [];
  for (const contender of all) samples.push([await comeBack(contender, MISSED)]);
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

/** @param samples in the order of the contenders */
const besideEtcd = (
  what: string,
  unit: Figure['unit'],
  [ours = [], theirs]: readonly (readonly number[])[],
  must?: string,
): Figure => ({
  ...figureOf(what, unit, ours, must),
  ...(theirs === undefined ? {} : { theirs: spread(theirs) }),
});
