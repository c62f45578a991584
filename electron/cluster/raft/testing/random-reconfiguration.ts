/** Generates random membership changes, which an operator or the voter policy could request at any time. */
import { isMember } from '../configuration.ts';
import type { NodeId } from '../types.ts';
import type { Cluster } from './cluster.ts';
import type { SimNode } from './node.ts';
import type { Random } from './random.ts';

export type RandomChange = Readonly<{
  at: NodeId;
  voters: readonly NodeId[];
  learners: readonly NodeId[];
  basedOn?: number;
}>;

type Kind = 'learn' | 'promote' | 'demote' | 'swap' | 'remove' | 'removeLeader' | 'anything' | 'invalid';

const MAX_VOTERS = 5;

/** Returns null if no change applies or it could leave too few undamaged voters. */
export function randomChange(cluster: Cluster, random: Random): RandomChange | null {
  // A damaged voter cannot vote, so a change could leave the cluster without a quorum.
  if (cluster.nodes.some((node) => node.disk.damaged && isPossibleMember(cluster, node))) return null;
  const { leader } = cluster;
  const node = leader !== null && random.chance(0.9) ? leader : random.pick(cluster.nodes);
  const { voters, learners } = node.view.configuration;
  const usable = cluster.nodes.filter(({ disk }) => !disk.damaged).map(({ id }) => id);
  const nonMembers = usable.filter((id) => !voters.includes(id) && !learners.includes(id));
  const change = pickNextMembers({ voters, learners, outside: nonMembers, usable, self: node.id }, random);
  if (change === null || change.voters.length > MAX_VOTERS) return null;
  const stale = random.chance(0.05) ? { basedOn: random.int(node.view.lastIndex + 1) } : {};
  return { at: node.id, ...change, ...stale };
}

type CurrentMembers = Readonly<
  Record<'voters' | 'learners' | 'outside' | 'usable', readonly NodeId[]> & { self: NodeId }
>;
type NextMembers = Readonly<{ voters: readonly NodeId[]; learners: readonly NodeId[] }> | null;

function pickNextMembers(
  { voters, learners, outside: nonMembers, usable, self }: CurrentMembers,
  random: Random,
): NextMembers {
  const kind = random.weighted<Kind>({
    learn: 3,
    promote: 3,
    demote: 1,
    swap: 3,
    remove: 2,
    removeLeader: 1,
    anything: 2,
    invalid: 0.2,
  });
  const without = (ids: readonly NodeId[], id: NodeId) => ids.filter((other) => other !== id);
  const voter = random.pick(voters);
  switch (kind) {
    case 'learn':
      if (nonMembers.length === 0) return null;
      return { voters, learners: [...learners, random.pick(nonMembers)] };
    case 'promote': {
      if (learners.length === 0) return null;
      const learner = random.pick(learners);
      return { voters: [...voters, learner], learners: without(learners, learner) };
    }
    case 'demote':
      return { voters: without(voters, voter), learners: [...learners, voter] };
    case 'swap': {
      if (learners.length === 0) return null;
      const learner = random.pick(learners);
      const rest = without(learners, learner);
      const stays = random.chance(0.5);
      return {
        voters: [...without(voters, voter), learner],
        learners: stays ? [...rest, voter] : rest,
      };
    }
    case 'remove':
      if (learners.length > 0 && random.chance(0.5))
        return { voters, learners: without(learners, random.pick(learners)) };
      return { voters: without(voters, voter), learners };
    case 'removeLeader':
      return { voters: without(voters, self), learners: without(learners, self) };
    case 'anything': {
      const drawn = usable.filter(() => random.chance(0.4));
      const rest = usable.filter((id) => !drawn.includes(id));
      return { voters: drawn, learners: rest.filter(() => random.chance(0.5)) };
    }
    case 'invalid':
      return { voters: [...voters, voter], learners };
  }
}

/** Whether the node is in any configuration that is active or could become active. */
export function isPossibleMember(cluster: Cluster, { id }: SimNode): boolean {
  return (
    cluster.nodes.some(({ view }) => isMember(view.configuration, id)) ||
    isMember(cluster.checker.configurationAt(Infinity), id)
  );
}

/** Whether every possibly active voter set can tolerate one failure. */
export function toleratesOneFailure(cluster: Cluster): boolean {
  const committed = cluster.checker.configurationAt(Infinity);
  return [committed, ...cluster.nodes.map(({ view }) => view.configuration)].every(
    ({ voters, outgoing }) => voters.length > 2 && (outgoing.length === 0 || outgoing.length > 2),
  );
}
