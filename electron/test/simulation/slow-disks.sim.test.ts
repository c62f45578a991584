/**
 * Write latency depends only on the fastest majority of disks. Uses production timeouts and policy on
 * simulated time, so results do not depend on the machine.
 */
import { describe, expect, it } from 'vitest';
import { CommandSchema } from '#shared/domain/commands.ts';
import { defaultRules } from '../../cluster/membership/policy/types.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import { bootstrapShop } from './bootstrap.ts';
import { SimNetwork } from './network.ts';
import { Timeline } from './timeline.ts';
import type { SimWorkstation } from './workstation.ts';

const THREE = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };
const CHANGE = CommandSchema.parse({ type: 'printer.create', maker: 'M', model: 'One' });
/** A sync takes up to this fraction longer, so disks finish in varying order. */
const JITTER = 0.2;
/** Allowance for the network, ticks and healthy disks. */
const OVERHEAD_MS = 60;

const isLeader = ({ view }: SimWorkstation) => view?.role === 'leader';

/**
 * Simulates a minute with one client on each of three workstations.
 * @param syncsMs sync time of each disk, the leader's first
 */
async function simulateMinute(syncsMs: readonly number[]) {
  const timeline = new Timeline();
  const random = new Random(1);
  const failures: unknown[] = [];
  const onViolation = (cause: unknown) => failures.push(cause);
  const network = new SimNetwork(timeline, random);
  const shop = bootstrapShop(THREE, {
    timeline,
    network,
    random,
    rules: defaultRules,
    timing: {},
    onViolation,
  });
  const advance = (ms: number) => timeline.withVirtualClock(() => timeline.run(ms, () => undefined));
  const term = () => Math.max(...shop.map(({ view }) => view?.term ?? 0));
  const runClient = async (at: SimWorkstation, waitsMs: number[]) => {
    for (;;) {
      await timeline.sleep(random.between(50, 500));
      const startedAt = timeline.now;
      await at.submit(CHANGE).then(() => waitsMs.push(timeline.now - startedAt), onViolation);
    }
  };
  for (const workstation of shop) workstation.start();
  await advance(3_000);
  const firstTerm = term();
  shop.sort((a, b) => Number(isLeader(b)) - Number(isLeader(a)));
  const waitsMs = shop.map((workstation, n) => {
    workstation.disk.syncMs = syncsMs[n] ?? 0;
    workstation.disk.latency += Math.round(JITTER * workstation.disk.syncMs);
    const own: number[] = [];
    void runClient(workstation, own);
    return own;
  });
  await advance(60_000);
  return { elections: term() - firstTerm, failures, waitsMs };
}

describe.each([50, 700, 2_000])('with %i ms syncs', (slow) => {
  it.each([
    ['the leader', [slow, 0, 0]],
    ['a follower', [0, slow, 0]],
  ])('on %s only, just the clients of a slow follower wait', async (_, syncsMs) => {
    const minute = await simulateMinute(syncsMs);
    expect(minute).toMatchObject({ elections: 0, failures: [] });
    const others = minute.waitsMs.filter((_, n) => n === 0 || syncsMs[n] === 0).flat();
    expect(others.length).toBeGreaterThan(400);
    expect(Math.max(...others)).toBeLessThan(OVERHEAD_MS);
  });

  it.each([
    ['the leader and a follower', [slow, slow, 0]],
    ['both followers', [0, slow, slow]],
    ['all three', [slow, slow, slow]],
  ])('on %s, a command waits for at most the write in flight and its own', async (_, syncsMs) => {
    const minute = await simulateMinute(syncsMs);
    expect(minute).toMatchObject({ elections: 0, failures: [] });
    for (const { length } of minute.waitsMs) expect(length).toBeGreaterThan(10);
    const longestMs = Math.max(...minute.waitsMs.flat());
    expect(longestMs).toBeGreaterThan(slow);
    expect(longestMs).toBeLessThan(2 * slow * (1 + JITTER) + OVERHEAD_MS);
  });
});
