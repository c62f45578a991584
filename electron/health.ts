/** Computes shop health from this node's view. Pure. */
import type { Finding, Health, Member, Mode } from '../shared/contract/health.ts';
import { RULES_VERSION } from '../shared/domain/versions.ts';
import type { Membership } from '../shared/contract/membership.ts';
import type { MemberRow } from './membership/roster/types.ts';
import type { Quickness } from './metrics/meters.ts';
import { isMajority, type ReplicaStatus } from './replica/status.ts';

/** Shorter leader changes are not shown to users. */
const LEADERLESS_MS = 2_000;
/** Smaller clock differences do not raise a warning. */
const CLOCK_MS = 2 * 60_000;

/** The roster fields that health reports. */
export type KnownMember = Pick<MemberRow, 'id' | 'name' | 'addresses' | 'http' | 'pinned' | 'leaving'>;

export type Knowledge = Readonly<{
  self: string;
  status: ReplicaStatus;
  /** From the log, or from the join response until the log arrives. */
  shop: string;
  clusterId: string;
  members: readonly KnownMember[];
  membership: Membership;
  /** From peer handshakes; more recent than the log. */
  learned: ReadonlyMap<string, Readonly<{ http: { host: string; port: number } | null }>>;
  /** This node's listen addresses; more recent than the log, which needs a majority to change. */
  addresses: KnownMember['addresses'];
  /** A recent digest of all records. */
  digest: string;
  findings: readonly Finding[];
  quickness: Quickness;
  residentBytes: number;
}>;

export function healthOf(knowledge: Knowledge): Health {
  const { self, status, shop, clusterId, findings } = knowledge;
  const { core, reachableVoters, majority } = status;
  const members = knowledge.members.map((member) => memberOf(knowledge, member));
  const mode = modeOf(status, members.length);
  const silent = members.filter((member) => member.voter && !member.self && !member.reachable);
  return {
    mode,
    shop,
    members,
    mayFail: mode === 'readingOnly' && !isCatchingUp(status) ? 0 : Math.max(0, reachableVoters - majority),
    waitingFor:
      reachableVoters < majority
        ? { count: majority - reachableVoters, names: silent.map((member) => member.name) }
        : null,
    contradicted: status.split,
    staleMs: Math.round(Math.max(status.leaderlessMs, status.behindMs)),
    findings: [...findings, ...foundOf(knowledge)],
    membership: knowledge.membership,
    lobby: null,
    details: {
      node: self,
      clusterId,
      role: core.role,
      term: core.term,
      leader: core.leader,
      commitIndex: core.commit,
      appliedIndex: status.applied,
      lastIndex: core.lastIndex,
      snapshotIndex: status.snapshotIndex,
      digest: knowledge.digest,
      damaged: core.damaged,
      drops: { ...status.drops },
      quickness: knowledge.quickness,
      residentBytes: knowledge.residentBytes,
      waiting: { ...status.waiting, apply: core.commit - status.applied },
      backlogs: Object.fromEntries(status.backlogs),
    },
  };
}

function modeOf(status: ReplicaStatus, members: number): Mode {
  const { core, reachableVoters, majority, leaderlessMs, settled, split, forked, stalled, behindMs } = status;
  if (stalled) return 'readingOnly';
  if (reachableVoters < majority) return settled || leaderlessMs > LEADERLESS_MS ? 'readingOnly' : 'starting';
  if (core.leader === null && leaderlessMs > LEADERLESS_MS) return settled ? 'readingOnly' : 'starting';
  if (!settled) return 'starting';
  if (split || forked || behindMs > 0) return 'readingOnly';
  if (core.configuration.voters.length === 1 && members <= 1) return 'alone';
  return reachableVoters > majority ? 'well' : 'degraded';
}

/** True only if lag is the sole reason for rejecting writes; more serious causes take precedence. */
function isCatchingUp(status: ReplicaStatus): boolean {
  const { behindMs, stalled, split, forked } = status;
  return behindMs > 0 && isMajority(status) && !stalled && !split && !forked;
}

/** Derives warnings from the replica's status and peer reports. */
function foundOf({ status, members }: Knowledge): readonly Finding[] {
  const heard = [...status.peers].flatMap(([id, peer]) => {
    const member = members.find((each) => each.id === id);
    return member === undefined || !status.connected.has(id) ? [] : [{ name: member.name, ...peer }];
  });
  const apart = heard.filter(({ clockAheadMs }) => Math.abs(clockAheadMs ?? 0) > CLOCK_MS);
  const [other] = apart;
  const forked = heard.filter((peer) => peer.forked);
  const stalled = heard.filter((peer) => peer.stalled);
  const newer = heard.filter(({ rules }) => rules > RULES_VERSION);
  const older = heard.filter(({ rules }) => rules < RULES_VERSION);
  const names = (those: readonly Readonly<{ name: string }>[]) => those.map(({ name }) => name);
  return [
    ...(status.forked ? [{ code: 'forked' } as const] : []),
    ...(forked.length > 0 ? [{ code: 'lostChanges', names: names(forked) } as const] : []),
    ...(status.stalled ? [{ code: 'diskHangs' } as const] : []),
    ...(stalled.length > 0 ? [{ code: 'disksHang', names: names(stalled) } as const] : []),
    ...(isCatchingUp(status) ? [{ code: 'behind' } as const] : []),
    // If only a minority of peers disagree, their clocks are wrong and they warn about it themselves.
    ...(other !== undefined && apart.length * 2 >= heard.length
      ? [{ code: 'clock', name: other.name, ms: Math.abs(other.clockAheadMs ?? 0) } as const]
      : []),
    ...(newer.length > 0 ? [{ code: 'ownOlder', names: names(newer) } as const] : []),
    ...(older.length > 0 ? [{ code: 'older', names: names(older) } as const] : []),
  ];
}

function memberOf({ self, status, learned, addresses: here }: Knowledge, member: KnownMember): Member {
  const { id, name, http, addresses, pinned, leaving } = member;
  const own = id === self;
  const peer = status.peers.get(id);
  const reachable = own || status.connected.has(id);
  const told = learned.get(id);
  const lag = own ? status.lag : (peer?.lag ?? null);
  return {
    id,
    name,
    self: own,
    voter: status.core.configuration.voters.includes(id),
    leader: status.core.leader === id,
    reachable,
    http: told?.http ?? http,
    link: (own ? here[0] : undefined) ?? addresses[0] ?? null,
    pinned,
    leaving: leaving !== null,
    lag: reachable ? lag : null,
    diskHangs: own ? status.stalled : reachable && peer?.stalled === true,
  };
}
