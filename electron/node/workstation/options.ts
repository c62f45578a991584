/** What a member's workstation is started with. */
import type { HealthWarning } from '#shared/contract/health.ts';
import type { SyncTracker } from '../sync-tracker.ts';
import type { Address } from '../../cluster/transport/types.ts';
import type { Quotas } from '../config/quotas.ts';
import type { DivergenceReporter } from '../data-dir/diverged-exports.ts';
import type { StoredBoots } from '../data-dir/known-boots.ts';
import type { Discovery } from '../../cluster/discovery/types.ts';
import type { ControlOutbox } from '../../printers/outbox/control-outbox.ts';
import type { ContactFile } from '../../printers/outbox/gap-watch.ts';
import type { Outbox } from '../../printers/outbox/outbox.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import type { AuthorityKey, KeyStore, NodeIdentity } from '../../cluster/membership/identity/key-store.ts';
import type { RevocationCache } from '../../cluster/membership/identity/revocations.ts';
import type { Roster } from '../../cluster/membership/roster/types.ts';
import type { NetworkWatch } from '../network-watch.ts';
import type { Metrics } from '../metrics/metrics.ts';
import type { Notices } from '../recovery/notice.ts';
import type { RecoveryEvents } from '../recovery/recovery.ts';
import type { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import type { KeyFiles } from '../../cluster/secrets/key-files.ts';
import type { Storage } from '../../cluster/storage/types.ts';

export type EndReason = 'removed' | 'copy';

/** Events after which a member cannot keep running. */
export type MemberEvents = Readonly<{
  /** The node was removed or is a clone, and must be stopped. */
  onEnded: (reason: EndReason) => void;
  /**
   * The node's state has diverged from its peers'.
   * @param roster the last known roster
   * @param forked its log differs too, and may hold the only copy of some changes
   */
  onDiverged: (roster: Roster, forked: boolean) => void;
}> &
  RecoveryEvents;

export type MemberSettings = Readonly<{
  directory: string;
  /** The disk quotas for library files and photos. */
  quotas: Quotas;
  /** Anyone on this computer may use the workstation, so it connects only to printers on loopback. */
  noAuth?: boolean;
  /** The paths of the slicers that a person has named on this computer. */
  slicers?: () => readonly string[];
  /** The same for OpenSCAD. */
  openscad?: string | undefined;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  network: NetworkWatch;
  /** This node's HTTP address, advertised to peers. */
  http: Address | null;
  /** The peer listen address. */
  peerAddress: Address;
  /** Additional health warnings. */
  warnings: () => readonly HealthWarning[];
  metrics: Metrics;
  log: Logger;
  /** Called after an unrecoverable error has stopped the node. The process should exit. */
  onFatal: (cause: unknown) => void;
}> &
  MemberEvents;

/** The settings, and everything that was read from the data directory. */
export type WorkstationOptions = Readonly<{
  node: string;
  bootstrap: BootstrapRecord;
  /** The roster when this node joined, or null for an initial member. */
  joined: Roster | null;
  /** The node's identity, including the current boot. */
  identity: NodeIdentity;
  /** The latest CA keys that this node holds. */
  authorities: readonly AuthorityKey[];
  store: KeyStore;
  shopKeys: KeyFiles;
  /** Known removals, including those that the log has not replayed yet. */
  removals: RevocationCache;
  storage: Storage;
  sync: SyncTracker;
  notices: Notices;
  knownBoots: StoredBoots;
  divergences: DivergenceReporter;
  /** Opens the print endings that were seen but not committed yet. */
  openOutbox: () => Promise<Outbox>;
  controls: ControlOutbox;
  contacts: ContactFile;
  /** Skips the checks of this computer's clock. The demo sets it back to make up a history. */
  trustsClock: boolean;
  isDiskFull: () => boolean;
  /** Resolves once the caller's pending writes for this member are durable. `stop` waits for it. */
  flushWrites: () => Promise<void>;
}> &
  MemberSettings;
