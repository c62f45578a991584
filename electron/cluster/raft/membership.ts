/**
 * Leader: membership changes, one at a time (Raft §6, dissertation §4). Voter changes use a joint
 * configuration, which is left as soon as it commits. Learner-only changes take a single entry.
 */
import { append } from './leader-append.ts';
import { isJoint, peersOf, sameIds } from './configuration.ts';
import { isTransferringLeadership } from './leadership-transfer.ts';
import {
  hasCommittedInTerm,
  isConfigurationCommitted,
  type LeaderState,
  emit,
  type Server,
} from './server.ts';
import type { Configuration, Input, NodeId, NotProposedReason } from './types.ts';

/** The transport's limits. An entry that it would reject must never enter the log. */
const MAX_ID_LENGTH = 64;
const MAX_MEMBERS = 1_000;

type Reconfigure = Extract<Input, { type: 'reconfigure' }>;

/** Starts a membership change. Emits `proposed` or `notProposed`. */
export function reconfigure(server: Server, change: Reconfigure): void {
  const { ref, voters, learners, data } = change;
  const reason = rejectionReason(server, change);
  if (reason !== null) return emit(server, { type: 'notProposed', ref, reason, leader: server.leader });
  const { voters: before } = server.configurations.newest.configuration;
  const outgoing = sameIds(before, voters) ? [] : before;
  const configuration: Configuration = { voters, outgoing, learners };
  for (const id of voters) if (!before.includes(id)) resetSilentTicks(server, id);
  const index = append(server, [{ kind: 'configuration', configuration, data }]);
  emit(server, { type: 'proposed', ref, term: server.term, firstIndex: index, lastIndex: index });
}

/**
 * Learners get few heartbeats, so a promoted one needs a fresh timeout before check-quorum counts it as
 * silent.
 */
function resetSilentTicks({ leading }: Server, id: NodeId): void {
  const peer = leading?.peers.get(id);
  if (peer !== undefined) peer.silentTicks = 0;
}

/**
 * Runs after each step and acts on a committed configuration, even one proposed by an earlier leader. A
 * leadership transfer does not delay leaving a joint configuration.
 */
export function advanceMembership(server: Server): void {
  const { leading, configurations } = server;
  if (leading === null || !isConfigurationCommitted(server)) return;
  const { configuration, data, index } = configurations.newest;
  if (isJoint(configuration)) {
    if (!hasCommittedInTerm(server)) return;
    append(server, [{ kind: 'configuration', configuration: { ...configuration, outgoing: [] }, data }]);
  } else if (index !== leading.settledConfiguration) {
    leading.settledConfiguration = index;
    dropRemovedPeers(server, leading, configuration);
  }
}

/** Removed peers have already been sent the commit index, on a best-effort basis. */
function dropRemovedPeers({ id }: Server, leading: LeaderState, configuration: Configuration): void {
  const remaining = new Set(peersOf(configuration, id));
  for (const peer of leading.peers.keys()) if (!remaining.has(peer)) leading.peers.delete(peer);
}

function rejectionReason(
  server: Server,
  { basedOn, voters, learners, data }: Reconfigure,
): NotProposedReason | null {
  const { leading, configurations, options } = server;
  if (leading === null) return 'notLeader';
  if (!isValidMembership(voters, learners) || !data.isWellFormed()) return 'invalid';
  if (isTransferringLeadership(server)) return 'transferring';
  if (isJoint(configurations.newest.configuration) || !isConfigurationCommitted(server)) return 'changing';
  // Otherwise changes by two leaders could commit with disjoint majorities (dissertation §4.1).
  if (!hasCommittedInTerm(server)) return 'tooEarly';
  if (basedOn !== configurations.newest.index) return 'stale';
  return leading.uncommittedBytes > options.maxUncommittedBytes ? 'busy' : null;
}

function isValidMembership(voters: readonly NodeId[], learners: readonly NodeId[]): boolean {
  const members = [...voters, ...learners];
  if (voters.length === 0 || Math.max(voters.length, learners.length) > MAX_MEMBERS) return false;
  return new Set(members).size === members.length && members.every(isValidId);
}

function isValidId(id: NodeId): boolean {
  return id.length > 0 && id.length <= MAX_ID_LENGTH && id.isWellFormed();
}
