/** Computes shop health from this node's view. Pure. */
import type {
  HealthWarning,
  Health,
  Member,
  Mode,
  OtherVersion,
  WorkstationWarning,
} from '#shared/contract/health.ts';
import type { Shop } from '#shared/domain/model.ts';
import type { Membership } from '#shared/contract/membership.ts';
import type { Divergence, MemberRow } from '../cluster/membership/roster/types.ts';
import type { RecentLatencies } from './metrics/metrics.ts';
import { hasQuorum, type ReplicaStatus } from '../cluster/replica/status/status.ts';
import type { SyncObservation } from './sync-tracker.ts';

/** Shorter leader changes are not shown to users. */
const LEADERLESS_MS = 2_000;
/** Smaller clock differences do not raise a warning. */
const MAX_CLOCK_SKEW_MS = 2 * 60_000;

/** The roster fields that health reports. */
type KnownMember = Pick<MemberRow, 'id' | 'name' | 'addresses' | 'http' | 'pinned' | 'leaving'>;

export type HealthInputs = Readonly<{
  self: string;
  status: ReplicaStatus;
  /** From the log, or from the join response until the log arrives. */
  shop: string;
  clusterId: string;
  members: readonly KnownMember[];
  /** The members that are running but cannot connect because of their version, by id. */
  otherVersions: ReadonlyMap<string, OtherVersion>;
  membership: Membership;
  /** The divergences in the roster, plus this node's own that may not have reached it. */
  divergences: readonly Divergence[];
  /** Each member's HTTP address from its handshake, by id. These are more recent than the log's. */
  handshakes: ReadonlyMap<string, Readonly<{ http: { host: string; port: number } | null }>>;
  /** This node's listen addresses; more recent than the log, which needs a majority to change. */
  addresses: KnownMember['addresses'];
  /** A recent digest of all records. */
  digest: string;
  /** Time since this node was last up to date, including any time that it was off or asleep. */
  unsyncedMs: number;
  system: Health['system'];
  hasOnlyCopy: boolean;
  awaitingRecords: boolean;
  /** The warnings that cannot be derived from `status`. */
  warnings: readonly HealthWarning[];
  /** The warnings that the other members have reported, by member id. */
  reported: ReadonlyMap<string, readonly WorkstationWarning[]>;
  latencies: RecentLatencies;
  residentBytes: number;
}>;

export function computeHealth(inputs: HealthInputs): Health {
  const { self, status, shop, clusterId } = inputs;
  const { core, reachableVoters, majority } = status;
  const members = inputs.members.map((member) => memberHealth(inputs, member));
  const update = awaitedUpdate(status, members);
  const mode = update === null ? computeMode(status, members.length) : 'readOnly';
  const unreachable = members.filter((member) => member.voter && !member.self && !member.reachable);
  return {
    mode,
    shop,
    members,
    mayFail: mode === 'readOnly' && !isCatchingUp(status) ? 0 : Math.max(0, reachableVoters - majority),
    waitingFor:
      update ??
      (reachableVoters < majority
        ? { count: majority - reachableVoters, names: unreachable.map((member) => member.name) }
        : null),
    conflict: status.split,
    staleMs: isCurrent(status)
      ? 0
      : Math.round(Math.max(status.leaderlessMs, status.behindMs, inputs.unsyncedMs)),
    onlyCopy: inputs.hasOnlyCopy && members.length > 1,
    awaitingRecords: inputs.awaitingRecords,
    warnings: allWarnings(inputs),
    system: inputs.system,
    membership: inputs.membership,
    unjoined: null,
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
      digest: inputs.digest,
      damaged: core.damaged,
      drops: { ...status.drops },
      latency: inputs.latencies,
      residentBytes: inputs.residentBytes,
      waiting: { ...status.waiting, apply: core.commit - status.applied },
      backlogs: Object.fromEntries(status.backlogs),
    },
  };
}

/** The workstations to update next, if the shop cannot be written to from here until then. */
function awaitedUpdate(status: ReplicaStatus, members: readonly Member[]): Health['waitingFor'] {
  const { core, reachableVoters, majority, leaderlessMs } = status;
  // Reaching a majority is not enough if one of its logs is damaged, or the voters have changed since the update.
  const isStuck = !hasQuorum(status) || (core.provisional && core.leader === null);
  if (!isStuck || leaderlessMs <= LEADERLESS_MS) return null;
  const wait = (count: number, list: readonly Member[]) =>
    list.length === 0 ? null : ({ count, names: list.map(({ name }) => name), update: true } as const);
  if (members.some(({ otherVersion }) => otherVersion === 'newer'))
    return wait(
      1,
      members.filter(({ self }) => self),
    );
  const older = members.filter(({ otherVersion }) => otherVersion === 'older');
  const voters = older.filter(({ voter }) => voter);
  const count = Math.max(1, Math.min(majority - reachableVoters, voters.length));
  return wait(count, voters.length === 0 && core.provisional ? older : voters);
}

const isCurrent = (status: ReplicaStatus): boolean =>
  status.core.leader !== null && hasQuorum(status) && status.behindMs === 0 && !status.forked;

/** @param now epoch ms */
export function observeSync(status: ReplicaStatus, now: number): SyncObservation {
  const { id, commit, configuration, progress } = status.core;
  const matches = [...progress].flatMap(([peer, { match }]) => (peer === id ? [] : [match]));
  const commitsAlone = configuration.voters.every((voter) => voter === id);
  return {
    now,
    isCurrent: isCurrent(status),
    hasPeers: status.connected.size > 0,
    replicated: commitsAlone ? Math.max(0, ...matches) : commit,
  };
}

function computeMode(status: ReplicaStatus, members: number): Mode {
  const {
    core,
    reachableVoters,
    majority,
    leaderlessMs,
    hasSeenLeader: settled,
    split,
    forked,
    stalled,
    behindMs,
  } = status;
  if (stalled) return 'readOnly';
  if (reachableVoters < majority) return settled || leaderlessMs > LEADERLESS_MS ? 'readOnly' : 'starting';
  if (core.leader === null && leaderlessMs > LEADERLESS_MS) return settled ? 'readOnly' : 'starting';
  if (!settled) return 'starting';
  if (split || forked || behindMs > 0) return 'readOnly';
  if (core.configuration.voters.length === 1 && members <= 1) return 'standalone';
  return reachableVoters > majority ? 'healthy' : 'degraded';
}

/** True only if lag is the sole reason for rejecting writes; more serious causes take precedence. */
function isCatchingUp(status: ReplicaStatus): boolean {
  const { behindMs, stalled, split, forked } = status;
  return behindMs > 0 && hasQuorum(status) && !stalled && !split && !forked;
}

/** Clients cannot read the channels, so they learn only the names of those that fail. */
export const channelWarnings = (channels: Shop['channels']): HealthWarning[] =>
  [...channels.values()]
    .filter(({ error }) => error !== null)
    .map(({ id, settings }) => ({ code: 'channelFailing', id, name: settings.name }));

type WarningInputs = Pick<HealthInputs, 'status' | 'members' | 'otherVersions' | 'divergences' | 'warnings'>;

/** The warnings that every member finds out by itself, from the log or from the replicas' statuses. */
const SEEN_BY_ALL: readonly HealthWarning['code'][] = [
  'channelFailing',
  'diskStalled',
  'peerDiskStalled',
  'diverged',
  'forked',
  'lostChanges',
  'outdated',
  'peerOutdated',
];

/** The warnings that the other members learn of only from this one. */
export const warningsToReport = (inputs: WarningInputs): readonly WorkstationWarning[] =>
  ownWarnings(inputs).flatMap((warning) => {
    const isAboutLeader = warning.code === 'clockImplausible' && warning.aheadMs === null;
    return warning.code === 'member' || isAboutLeader || SEEN_BY_ALL.includes(warning.code) ? [] : warning;
  });

function ownWarnings(inputs: WarningInputs): readonly HealthWarning[] {
  const { diskFull } = inputs.status;
  const others = inputs.warnings
    .filter(({ code }) => code !== 'diskFull' && !(diskFull && code === 'diskLow'))
    // Every other computer of the shop has a copy of its own.
    .filter(({ code }) => code !== 'backupSameDisk' || inputs.members.length === 1);
  return [...(diskFull ? [{ code: 'diskFull' } as const] : []), ...others, ...replicaWarnings(inputs)];
}

/** This workstation's warnings, and then those of the connected members that add something to them. */
function allWarnings(inputs: HealthInputs): HealthWarning[] {
  const { members, status, reported } = inputs;
  const own = ownWarnings(inputs);
  const known = new Set(own.map((warning) => shopWideKey(warning)));
  const theirs = members.flatMap(({ id, name }) =>
    (status.connected.has(id) ? (reported.get(id) ?? []) : []).flatMap((warning) => {
      const key = shopWideKey(warning, name);
      if (key !== null && known.has(key)) return [];
      known.add(key);
      return { code: 'member', id, name, warning } as const;
    }),
  );
  // A replica's status does not say why its disk is stalled.
  const full = theirs.flatMap(({ name, warning }) => (warning.code === 'diskFull' ? name : []));
  const rest = own.flatMap((warning): HealthWarning[] => {
    if (warning.code !== 'peerDiskStalled') return [warning];
    const names = warning.names.filter((name) => !full.includes(name));
    return names.length > 0 ? [{ ...warning, names }] : [];
  });
  return [...rest, ...theirs];
}

/**
 * Identifies a problem that several members may report. Null if only one can have it.
 * @param reporter the member's name, unless it is this workstation
 */
function shopWideKey(warning: HealthWarning, reporter?: string): string | null {
  if (warning.code === 'clockSkew') return `clock ${reporter ?? warning.name}`;
  if (warning.code === 'clockImplausible') return `clock ${warning.name}`;
  return 'names' in warning || 'at' in warning ? warning.code : null;
}

/** Derives warnings from the replica's status and peer reports. */
function replicaWarnings({
  status,
  members,
  otherVersions,
  divergences,
}: WarningInputs): readonly HealthWarning[] {
  const peers = [...status.peers].flatMap(([id, peer]) => {
    const member = members.find((row) => row.id === id);
    return member === undefined || !status.connected.has(id) ? [] : [{ id, name: member.name, ...peer }];
  });
  const skewed = peers.filter(({ clockAheadMs }) => Math.abs(clockAheadMs ?? 0) > MAX_CLOCK_SKEW_MS);
  const [other] = skewed;
  const forked = peers.filter((peer) => peer.forked || (status.diverged.includes(peer.id) && !status.forked));
  const rolledBack = members.filter(({ id }) => status.rolledBack.includes(id));
  const stalled = peers.filter((peer) => peer.stalled);
  const newer = members.filter(({ id }) => otherVersions.get(id) === 'newer');
  const older = members.filter(({ id }) => otherVersions.get(id) === 'older');
  const names = (list: readonly Readonly<{ name: string }>[]) => list.map(({ name }) => name);
  return [
    ...new Map(
      divergences.map((divergence) => [divergence.id, { code: 'diverged', ...divergence } as const]),
    ).values(),
    ...(rolledBack.length > 0 ? [{ code: 'rolledBack', names: names(rolledBack) } as const] : []),
    ...(status.forked ? [{ code: 'forked' } as const] : []),
    ...(forked.length > 0 ? [{ code: 'lostChanges', names: names(forked) } as const] : []),
    ...(status.stalled && !status.diskFull ? [{ code: 'diskStalled' } as const] : []),
    ...(stalled.length > 0 ? [{ code: 'peerDiskStalled', names: names(stalled) } as const] : []),
    ...(isCatchingUp(status) ? [{ code: status.isRejoining ? 'rejoining' : 'behind' } as const] : []),
    // If only a minority of peers disagree, their clocks are wrong and they warn about it themselves.
    ...(other !== undefined && skewed.length * 2 >= peers.length
      ? [{ code: 'clockSkew', name: other.name, ms: Math.abs(other.clockAheadMs ?? 0) } as const]
      : []),
    ...(newer.length > 0 ? [{ code: 'outdated', names: names(newer) } as const] : []),
    ...(older.length > 0 ? [{ code: 'peerOutdated', names: names(older) } as const] : []),
  ];
}

function memberHealth(
  { self, status, handshakes, otherVersions, addresses: ownAddresses }: HealthInputs,
  member: KnownMember,
): Member {
  const { id, name, http, addresses, pinned, leaving } = member;
  const isSelf = id === self;
  const peer = status.peers.get(id);
  const reachable = isSelf || status.connected.has(id);
  const otherVersion = otherVersions.get(id);
  const handshake = handshakes.get(id);
  const lag = isSelf ? status.lag : (peer?.lag ?? null);
  return {
    id,
    name,
    self: isSelf,
    voter: status.core.configuration.voters.includes(id),
    leader: status.core.leader === id,
    reachable,
    ...(otherVersion && { otherVersion }),
    http: handshake?.http ?? http,
    peerAddress: (isSelf ? ownAddresses[0] : undefined) ?? addresses[0] ?? null,
    pinned,
    leaving: leaving !== null,
    lag: reachable ? lag : null,
    diskStalled: isSelf ? status.stalled : reachable && peer?.stalled === true,
  };
}
