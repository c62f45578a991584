/** The actions of a simulation step. */
import type { Message } from '../types.ts';
import type { Cluster } from './cluster.ts';
import type { Random } from './random.ts';
import { toleratesOneFailure, randomChange, isPossibleMember } from './random-reconfiguration.ts';
import type { Action, Plan } from './swarm-plan.ts';

const MAX_NODES = 8;

/** Records an action's details before it runs. */
export type Tracer = (details: () => string) => void;
export type ActionContext = Readonly<{
  cluster: Cluster;
  action: Action;
  plan: Plan;
  random: Random;
  traceAction: Tracer;
}>;

/** Performs one action. It is traced first, so that a failing trace ends with the cause. */
export function performAction({ cluster, action, plan, random, traceAction }: ActionContext): void {
  const node = random.pick(cluster.nodes);
  const other = random.pick(cluster.nodes);
  const { network, nodes } = cluster;
  switch (action) {
    case 'deliver':
      return deliverSome(cluster, random, plan, traceAction);
    case 'tick':
      // One machine's clock may be slower than the others'.
      if (nodes[plan.slow] === node && random.chance(plan.lag)) return;
      traceAction(() => node.id);
      return cluster.tick(node.id);
    case 'sync': {
      const writes = random.pick([1, 2, Infinity]);
      traceAction(() => `${node.id} ${writes}`);
      return node.sync(writes);
    }
    case 'syncSnapshot':
      traceAction(() => node.id);
      return node.syncSnapshot();
    case 'write': {
      // Any node that believes it is leader; there may be two.
      const leaders = nodes.filter(({ isLeader: leads }) => leads);
      const target = leaders.length > 0 && random.chance(0.8) ? random.pick(leaders) : node;
      traceAction(() => target.id);
      if (target.up) cluster.write(target.id, random.between(1, 3));
      return;
    }
    case 'read':
      traceAction(() => node.id);
      if (node.up) cluster.read(node.id);
      return;
    case 'compact':
      traceAction(() => node.id);
      return node.compact();
    case 'crash': {
      const victim = random.chance(0.5) ? (cluster.leader ?? node) : node;
      traceAction(() => victim.id);
      return cluster.crash(victim.id);
    }
    case 'restart': {
      const down = nodes.find(({ up }) => !up);
      traceAction(() => down?.id ?? '-');
      if (down !== undefined) cluster.restart(down.id);
      return;
    }
    case 'reboot':
      // Restart before any timeout, so that the node may get the same request again.
      traceAction(() => node.id);
      cluster.crash(node.id);
      return cluster.restart(node.id);
    case 'damage': {
      // Two damaged nodes at once could really lose committed entries.
      if (!toleratesOneFailure(cluster) || !isPossibleMember(cluster, node)) return;
      if (nodes.some((one) => one.disk.damaged && isPossibleMember(cluster, one))) return;
      traceAction(() => node.id);
      return cluster.damage(node.id, random.between(1, 6));
    }
    case 'hang': {
      // Prefer the leader, where a stall matters most. Cleared by a crash or `mend`.
      const victim = random.chance(0.7) ? (cluster.leader ?? node) : node;
      traceAction(() => victim.id);
      victim.disk.isStalled = true;
      return;
    }
    case 'fallBehind': {
      // Sets or clears an apply backlog. Also cleared by a crash or `mend`.
      const behind = random.chance(0.7);
      traceAction(() => `${node.id} ${behind}`);
      return node.step({ type: 'behind', behind });
    }
    case 'disconnect':
      traceAction(() => `${node.id} ${other.id}`);
      if (other !== node) cluster.disconnect(node.id, other.id);
      return;
    case 'cut':
      traceAction(() => `${node.id} ${other.id}`);
      return network.cut(node.id, other.id);
    case 'partition': {
      const ids = nodes.map(({ id }) => id);
      const one = ids.filter(() => random.chance(0.5));
      traceAction(() => one.join());
      const rest = ids.filter((id) => !one.includes(id));
      return network.partition(one, rest);
    }
    case 'depose': {
      // The others see a disconnect immediately; the leader does not.
      const { leader } = cluster;
      traceAction(() => leader?.id ?? '-');
      return leader === null ? undefined : cluster.isolate(leader.id);
    }
    case 'usurp': {
      // Isolate the leader mid-operation and rush another node into an election.
      const { leader } = cluster;
      network.heal();
      if (leader !== null) cluster.isolate(leader.id);
      const rounds = random.between(1, 3 * cluster.electionTicks);
      traceAction(() => `${leader?.id ?? '-'} ${node.id} ${rounds}`);
      for (let round = 0; round < rounds; round++) {
        cluster.tick(node.id);
        deliverSome(cluster, random, plan, traceAction);
        for (const one of nodes) if (random.chance(0.5)) one.sync(random.pick([1, Infinity]));
      }
      return;
    }
    case 'join':
      traceAction(() => '');
      if (nodes.length < MAX_NODES) cluster.join();
      return;
    case 'reconfigure': {
      const change = randomChange(cluster, random);
      traceAction(() => JSON.stringify(change));
      if (change !== null && cluster.node(change.at).up) cluster.reconfigure(change.at, change);
      return;
    }
    case 'transfer': {
      const leader = cluster.leader ?? node;
      traceAction(() => `${leader.id} ${other.id}`);
      return cluster.transfer(leader.id, other.id);
    }
    case 'stepDown':
    case 'listen': {
      const one = random.chance(0.5) ? (cluster.leader ?? node) : node;
      traceAction(() => one.id);
      return one.step({ type: action });
    }
    case 'mend':
      traceAction(() => '');
      for (const one of nodes) {
        one.disk.isStalled = false;
        one.step({ type: 'behind', behind: false });
      }
      return network.heal();
  }
}

function deliverSome(cluster: Cluster, random: Random, plan: Plan, traceAction: Tracer): void {
  const { network } = cluster;
  for (let left = random.between(1, 4); left > 0 && network.inFlight.length > 0; left--) {
    const position = random.chance(plan.reorderChance) ? random.int(network.inFlight.length) : 0;
    const packet = network.inFlight[position];
    if (packet !== undefined)
      traceAction(() => `${packet.from}>${packet.to} ${formatMessage(packet.message)}`);
    cluster.deliver(position);
  }
}

function formatMessage(message: Message): string {
  const { type, ...rest } = message;
  const entries =
    'entries' in rest ? rest.entries.map(({ index, term }) => `${index}:${term}`).join() : undefined;
  return `${type} ${JSON.stringify({ ...rest, entries, data: undefined })}`;
}
