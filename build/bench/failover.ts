/** How long nothing can be written when the leader is killed, stands still or is cut off; of the first two, etcd's too. */
import { setTimeout as pause } from 'node:timers/promises';
import { withShop } from '../measure/with-shop.ts';
import { type Cluster, shopCluster } from './cluster.ts';
import { withEtcd } from './etcd/etcd.ts';
import { cutOff } from './cut-off.ts';
import { MUSTS } from './musts.ts';
import type { Asked, Figure, Part } from './part.ts';
import { spread } from './spread.ts';

/** What happens to the leader, and what must come of it. */
const FATES = [
  { what: 'kill -9 of the leader → next write', signal: 'SIGKILL', must: MUSTS.killed },
  { what: 'the leader frozen (SIGSTOP) → next write', signal: 'SIGSTOP', must: MUSTS.silent },
] as const;
const TIMES_A_ROUND = 5;
/** So that everybody has caught up. */
const SETTLE_MS = 1_000;
/** Who asks a node that does not answer asks again. */
const PATIENCE_MS = 500;
const AGAIN_MS = 2;

export const failover: Part = {
  name: 'failover',
  minutes: 2,
  measure: async (asked) => [...(await struck(asked)), ...(await cutOff(asked.rounds * TIMES_A_ROUND))],
};

const struck = ({ rounds, againstEtcd }: Asked): Promise<readonly Figure[]> =>
  withShop({}, (shop) =>
    withEtcd(againstEtcd, async (etcd) => {
      const results: Figure[] = [];
      for (const { what, signal, must } of FATES) {
        const [ours, theirs]: [number[], number[]] = [[], []];
        for (let round = 0; round < rounds * TIMES_A_ROUND; round++) {
          ours.push(await fail(shopCluster(shop), signal));
          if (etcd !== null) theirs.push(await fail(etcd.cluster, signal));
        }
        results.push({
          ...{ kind: 'figure', what, unit: 'ms', times: ours.length, ours: spread(ours), must },
          ...(etcd === null ? {} : { theirs: spread(theirs) }),
        });
      }
      return results;
    }),
  );

/** @returns ms from the signal to the first acknowledgement, by another node, of a write that began after it */
async function fail(cluster: Cluster, signal: NodeJS.Signals): Promise<number> {
  const leader = await cluster.leader();
  await pause(SETTLE_MS);
  const others = cluster.numbers.filter((number) => number !== leader);
  const over = new AbortController();
  const begun = performance.now();
  cluster.signal(leader, signal);
  const ms = await Promise.any(
    others.map(async (number) => {
      await untilWritten(cluster, number, over.signal);
      return performance.now() - begun;
    }),
  );
  over.abort();
  if (signal === 'SIGSTOP') cluster.signal(leader, 'SIGCONT');
  else {
    await cluster.kill(leader);
    await cluster.start(leader);
  }
  return ms;
}

async function untilWritten(cluster: Cluster, number: number, over: AbortSignal): Promise<void> {
  for (let n = 0; !over.aborted; n++) {
    const value = `after-${number}-${performance.now()}-${n}`;
    const signal = AbortSignal.any([over, AbortSignal.timeout(PATIENCE_MS)]);
    if (await cluster.write(number, value, signal).catch(() => false)) return;
    await pause(AGAIN_MS);
  }
}
