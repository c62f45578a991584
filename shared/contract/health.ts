/** Shop health, as reported by the UI, the tray and the status endpoints. */
import { z } from 'zod';
import { OptionalMessageCode } from './message-code.ts';
import { OperatingSystem } from './network.ts';
import { UnjoinedState, Membership } from './membership.ts';

/**
 * - `healthy`: at least one voter may fail.
 * - `degraded`: writable, but cannot tolerate another failure.
 * - `standalone`: a single-workstation shop.
 * - `readOnly`: this workstation cannot write, usually because there is no quorum.
 * - `starting`: not yet known.
 * - `noShop`: this workstation has not created or joined a shop.
 */
export const Mode = z.enum(['healthy', 'degraded', 'standalone', 'readOnly', 'starting', 'noShop']);
export type Mode = z.infer<typeof Mode>;

/** How another workstation's data format compares with this one's. The two cannot work together. */
export const OtherVersion = z.enum(['older', 'newer']);
export type OtherVersion = z.infer<typeof OtherVersion>;

export const Member = z.object({
  id: z.string(),
  name: z.string(),
  self: z.boolean(),
  voter: z.boolean(),
  leader: z.boolean(),
  reachable: z.boolean(),
  /** Set if the member is running, but is not reachable because of its version. */
  otherVersion: z.exactOptional(OtherVersion),
  /** Address of its web UI and REST API, or null if unknown. */
  http: z.object({ host: z.string(), port: z.number() }).nullable(),
  peerAddress: z.object({ host: z.string(), port: z.number() }).nullable(),
  /** Last known replication lag in entries, or null if unknown. */
  lag: z.number().nullable(),
  /** The member reports that its disk is stalled or full. */
  diskStalled: z.boolean(),
  /** A user has marked it as always on. */
  pinned: z.boolean(),
  /** The member is being removed from the shop. */
  leaving: z.boolean(),
});
export type Member = z.infer<typeof Member>;

/**
 * Why a clock is implausible.
 * - `unset`: it is older than PrintRaft.
 * - `outvoted`: more of the other workstations agree on another time. `disputed`: as many do.
 * - `beforeRecords`, `longAfterRecords`: it contradicts the shop's last record.
 */
const ClockProblem = z.enum(['unset', 'outvoted', 'disputed', 'beforeRecords', 'longAfterRecords']);
export type ClockProblem = z.infer<typeof ClockProblem>;

/** What a workstation has noticed by itself. */
export const WorkstationWarning = z.discriminatedUnion('code', [
  /** Damaged data was found at startup. `detail` is an English sentence and `error` its translatable code. */
  z.object({ code: z.literal('dataDamaged'), detail: z.string(), error: OptionalMessageCode }),
  /** An HTTP port could not be opened, or an automatic backup failed. `reason` is an English sentence. */
  z.object({
    code: z.enum(['httpUnavailable', 'lanUnavailable', 'backupFailed']),
    reason: z.string(),
    error: OptionalMessageCode,
  }),
  /** No peer can connect to this port. */
  z.object({ code: z.literal('unreachable'), port: z.number(), system: OperatingSystem }),
  /** Windows treats the shop's network as public, where the installer's firewall rules do not apply. */
  z.object({ code: z.literal('publicNetwork') }),
  /** The local clock differs from the named workstation's by `ms`. */
  z.object({ code: z.literal('clockSkew'), name: z.string(), ms: z.number() }),
  /**
   * The clock of this workstation or the leader is implausible. While it is the `leader`'s, nothing is dispatched.
   * `aheadMs` is the difference from the time that records get, or null if the clock is another workstation's.
   */
  z.object({
    code: z.literal('clockImplausible'),
    name: z.string(),
    problem: ClockProblem,
    leader: z.boolean(),
    aheadMs: z.number().nullable(),
  }),
  /** `peerOutdated`: the named members run an older version. `outdated`: this workstation does. */
  z.object({ code: z.enum(['peerOutdated', 'outdated']), names: z.array(z.string()) }),
  /** The notification channel `name` cannot deliver. */
  z.object({ code: z.literal('channelFailing'), id: z.string(), name: z.string() }),
  /** The shop's only computer keeps its backups on the disk that holds its records. */
  z.object({ code: z.literal('backupSameDisk') }),
  /** The data disk is nearly full. */
  z.object({ code: z.literal('diskLow'), freeBytes: z.number() }),
  /** The data disk is full, so the workstation is read-only until there is space. */
  z.object({ code: z.literal('diskFull') }),
  /** A write to the data disk is stalled. */
  z.object({ code: z.literal('diskStalled') }),
  /** The named members report `diskStalled`. */
  z.object({ code: z.literal('peerDiskStalled'), names: z.array(z.string()) }),
  /** This workstation lags too far behind to complete its own writes. */
  z.object({ code: z.literal('behind') }),
  /** The same for a workstation that has just come back, as after an update. It passes by itself. */
  z.object({ code: z.literal('rejoining') }),
  /**
   * Workstation `name` recovered the shop without this one at `at` (epoch ms). `recoveredTwice`: this side was recovered
   * too. No print starts and slicers are refused until the action `rejoin` or `staySeparate`.
   */
  z.object({ code: z.enum(['recoveredElsewhere', 'recoveredTwice']), name: z.string(), at: z.number() }),
  /** This shop was recovered without the named workstations, which still run the old one. */
  z.object({ code: z.literal('oldShopRunning'), names: z.array(z.string()) }),
  /** This shop was restored from a backup, and the named workstations still run the shop that it was made in. */
  z.object({ code: z.literal('originalRunning'), names: z.array(z.string()) }),
  /** This workstation is marked as always on, but is allowed to sleep, or does not start at login. */
  z.object({ code: z.enum(['maySleep', 'noAutostart']) }),
  /** The log directory was deleted or moved at runtime. */
  z.object({ code: z.literal('folderMissing') }),
  /** This workstation holds changes that the rest of the shop has lost. */
  z.object({ code: z.literal('forked') }),
  /** The named members run on an older copy of their data folder, and cannot vote until they have resynced. */
  z.object({ code: z.literal('rolledBack'), names: z.array(z.string()) }),
  /**
   * The shop lost changes that workstation `name` had. They are in the export `file` on that computer. Shown on
   * every workstation until the `clearWarning` action is sent with this `id`.
   */
  z.object({ code: z.literal('diverged'), id: z.string(), name: z.string(), file: z.string() }),
  /** The named members are `forked`. */
  z.object({ code: z.literal('lostChanges'), names: z.array(z.string()) }),
]);
export type WorkstationWarning = z.infer<typeof WorkstationWarning>;

/** Displayed with `formatHealthWarning`. */
export const HealthWarning = z.discriminatedUnion('code', [
  ...WorkstationWarning.options,
  /** Another member, which is connected, reports `warning`. */
  z.object({ code: z.literal('member'), id: z.string(), name: z.string(), warning: WorkstationWarning }),
]);
export type HealthWarning = z.infer<typeof HealthWarning>;

/** Latency over the last minute, or null if there were no samples. */
export const Latency = z.object({ medianMs: z.number(), worstMs: z.number() }).nullable();
export type Latency = z.infer<typeof Latency>;

/** Writes resume once `count` of the named workstations are back or, with `update`, have been updated. */
export const WaitingFor = z
  .object({ count: z.number(), names: z.array(z.string()), update: z.exactOptional(z.literal(true)) })
  .nullable();

export const Health = z.object({
  mode: Mode,
  shop: z.string(),
  members: z.array(Member),
  /** How many more workstations can fail before writes stop. */
  mayFail: z.number(),
  waitingFor: WaitingFor,
  /** States have diverged and no majority shows which is correct. Writes are blocked until one does. */
  conflict: z.boolean(),
  /** Milliseconds since this workstation was last known to be up to date; 0 while it is. */
  staleMs: z.number(),
  /** Recent changes are on this workstation only, because the others are off. */
  onlyCopy: z.boolean(),
  /** This workstation has just joined, and is still receiving the records from before that. */
  awaitingRecords: z.boolean(),
  /** Warnings about disks, backups, ports and clocks: this workstation's, and then the other members'. */
  warnings: z.array(HealthWarning),
  /** This workstation's system, which need not be its client's. */
  system: OperatingSystem.nullable(),
  /** Join requests and pending membership changes. Null outside a shop. */
  membership: Membership.nullable(),
  /** Onboarding state. Null once in a shop. */
  unjoined: UnjoinedState.nullable(),
  /** Raft internals, shown only under Details. */
  details: z.object({
    node: z.string(),
    clusterId: z.string(),
    role: z.string(),
    term: z.number(),
    leader: z.string().nullable(),
    commitIndex: z.number(),
    appliedIndex: z.number(),
    lastIndex: z.number(),
    snapshotIndex: z.number(),
    digest: z.string(),
    damaged: z.boolean(),
    drops: z.record(z.string(), z.number()),
    /** Latencies over the last minute. */
    latency: z.object({
      /** Writes submitted to this workstation, from request to response. */
      write: Latency,
      /** Disk writes, including fdatasync. */
      disk: Latency,
      /** Maximum event loop delay. */
      delayMs: z.number(),
    }),
    /** Resident memory of the process, excluding the desktop app's renderer. */
    residentBytes: z.number(),
    /** Queue lengths: awaiting a response, an append, a disk write, or apply. */
    waiting: z.object({ answer: z.number(), append: z.number(), disk: z.number(), apply: z.number() }),
    /** Bytes queued for sending, by member. */
    backlogs: z.record(z.string(), z.number()),
  }),
});
export type Health = z.infer<typeof Health>;

/** Health of a workstation that is not in a shop. */
export const NO_SHOP: Health = {
  mode: 'noShop',
  shop: '',
  members: [],
  mayFail: 0,
  waitingFor: null,
  conflict: false,
  staleMs: 0,
  onlyCopy: false,
  awaitingRecords: false,
  warnings: [],
  system: null,
  membership: null,
  unjoined: null,
  details: {
    node: '',
    clusterId: '',
    role: 'none',
    term: 0,
    leader: null,
    commitIndex: 0,
    appliedIndex: 0,
    lastIndex: 0,
    snapshotIndex: 0,
    digest: '',
    damaged: false,
    drops: {},
    latency: { write: null, disk: null, delayMs: 0 },
    residentBytes: 0,
    waiting: { answer: 0, append: 0, disk: 0, apply: 0 },
    backlogs: {},
  },
};
