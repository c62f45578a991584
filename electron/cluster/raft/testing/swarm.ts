/**
 * Runs one seed: checks safety in a random cluster under random faults, then heals it and checks liveness.
 * The seed determines the whole run, so failures can be replayed.
 */
import type { Cluster } from './cluster.ts';
import type { SimNode } from './node.ts';
import { Random } from './random.ts';
import { toleratesOneFailure } from './random-reconfiguration.ts';
import type { RunOptions } from './run-options.ts';
import { performAction, type Tracer } from './swarm-actions.ts';
import { randomCluster, randomPlan } from './swarm-plan.ts';
import { ensure } from './violation.ts';

export type RunResult = Readonly<{
  cluster: Cluster;
  leaders: number;
  committed: number;
  reads: number;
  /** Committed configurations, excluding the initial one. */
  changes: number;
}>;

/** @throws Violation, or the core's own error, at the first failure */
export function runSeed(seed: number, { steps, nodes, without, trace }: RunOptions): RunResult {
  const random = new Random(seed);
  const cluster = randomCluster(random, seed, nodes);
  const plan = randomPlan(random);
  cluster.network.loss = random.pick([0, 0, 0.02, 0.1, 0.3]);
  cluster.network.duplication = random.pick([0, 0, 0.05, 0.2]);
  for (let step = 0; step < steps; step++) {
    if (without?.has(step)) continue;
    // Each step has its own generator, so that skipping one does not change the others.
    const stepRandom = new Random(Math.imul(seed, 1_000_003) + step);
    const action = stepRandom.weighted(plan.weights);
    const traceAction: Tracer = (details) => trace?.(`${step} ${action} ${details()}`);
    performAction({ cluster, action, plan, random: stepRandom, traceAction });
  }
  const fault = pickPermanentFault(cluster, random);
  heal(cluster, fault);
  trace?.(`healed, permanent fault on ${fault === null ? 'nobody' : `${fault.node.id}: ${fault.how}`}`);
  checkLiveness(cluster);
  const { readable } = cluster.clients.counts;
  const { leaders, committed, configurations } = cluster.checker;
  return {
    cluster,
    leaders: leaders.size,
    committed: committed.length,
    reads: readable,
    changes: configurations.length - 1,
  };
}

/** A node that is not healed: it stays down, or its disk stays stalled. */
type PermanentFault = Readonly<{ node: SimNode; how: 'absent' | 'disk hangs' }>;

/** Picks a permanent fault only if the cluster can tolerate one. Null means that all nodes are healed. */
function pickPermanentFault(cluster: Cluster, random: Random): PermanentFault | null {
  const how = random.pick(['absent', 'disk hangs'] as const);
  const node = how === 'absent' ? random.pick(cluster.nodes) : (cluster.leader ?? random.pick(cluster.nodes));
  const wanted = random.chance(0.6) && toleratesOneFailure(cluster);
  return wanted && !cluster.nodes.some(({ disk }) => disk.damaged) ? { node, how } : null;
}

function heal(cluster: Cluster, fault: PermanentFault | null): void {
  const { network, nodes } = cluster;
  network.loss = 0;
  network.duplication = 0;
  network.heal();
  if (fault?.how === 'absent') cluster.crash(fault.node.id);
  for (const node of nodes) {
    node.disk.isStalled = node === fault?.node && fault.how === 'disk hangs' && node.up;
    if (node !== fault?.node || fault.how !== 'absent') cluster.restart(node.id);
    // An apply backlog always clears eventually.
    node.step({ type: 'behind', behind: false });
  }
}

/** A leader with a stalled disk must be replaced soon after its next write. */
function replaceStalledLeader(cluster: Cluster): void {
  const { leader } = cluster;
  if (leader?.disk.isStalled !== true) return;
  cluster.write(leader.id);
  cluster.runUntil(
    () => cluster.leader?.disk.isStalled === false,
    `${leader.id}, whose disk is stalled, is replaced`,
  );
}

/**
 * Within a bounded time, a leader is elected, logs converge, new requests succeed and none is left pending.
 */
function checkLiveness(cluster: Cluster): void {
  const { clients, checker } = cluster;
  cluster.settle();
  cluster.elect();
  const settled = () => {
    const view = cluster.leader?.view;
    return view?.configurationCommitted === true && view.configuration.outgoing.length === 0;
  };
  cluster.runUntil(settled, 'the pending membership change completes');
  // Let the uncommitted backlog drain so that proposals are accepted.
  cluster.run(2 * cluster.electionTicks);
  replaceStalledLeader(cluster);
  const leader = cluster.elect();
  const nodes = cluster.membersOf(leader).filter(({ disk }) => !disk.isStalled);
  const commands = cluster.write(leader.id, 3);
  const reads = nodes.map(({ id }) => cluster.read(id));
  const done = ({ view }: SimNode) =>
    view.commit === leader.view.lastIndex && view.lastIndex === leader.view.lastIndex;
  cluster.runUntil(() => nodes.every(done), 'equal logs, all committed');
  cluster.run(2 * cluster.electionTicks);
  ensure(clients.waiting.length === 0, () => `${clients.waiting.length} requests were never answered`);
  for (const ref of reads) ensure(clients.readAt.has(ref), () => `read ${ref} failed in a healthy cluster`);
  for (const command of commands)
    ensure(clients.appliedAt.has(command), () => `${command} was never committed`);
  const expected = JSON.stringify(nodes[0]?.machine.commands);
  for (const { id, machine, disk } of nodes) {
    ensure(machine.index === checker.committed.length, () => `${id} has not applied everything`);
    ensure(JSON.stringify(machine.commands) === expected, () => `${id}'s state differs`);
    ensure(disk.rejections === 0, () => `${id} mixed the bytes of two snapshots`);
  }
}
