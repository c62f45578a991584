/**
 * Composes storage, transport and replica into a running workstation, and stops them in reverse order.
 * Independent of Electron.
 */
import { randomBytes } from 'node:crypto';
import type { HealthWarning, Health } from '../../shared/contract/health.ts';
import { systemTimeZone } from '../../shared/i18n/zoned-time.ts';
import { computeHealth, observeSync } from './health.ts';
import type { SyncTracker } from './sync-tracker.ts';
import { createTlsTransport } from '../cluster/transport/tls-transport.ts';
import type { Address } from '../cluster/transport/types.ts';
import { PrinterDiscovery } from '../printers/discovery/printer-discovery.ts';
import type { DivergenceReporter } from './data-dir/diverged-exports.ts';
import type { StoredBoots } from './data-dir/known-boots.ts';
import type { Discovery } from '../cluster/discovery/types.ts';
import { DRIVERS } from '../printers/drivers/drivers.ts';
import type { Journal } from '../printers/journal.ts';
import { PrinterService } from '../printers/service.ts';
import { BlobStore } from '../files/library/blob-store.ts';
import { FileLibrary } from '../files/library/library.ts';
import { affectsFiles, Replicator, type ReplicatorPorts } from '../files/library/replicator.ts';
import type { Logger } from '../platform/logging/logger.ts';
import type { AuthorityKey, KeyStore, NodeIdentity } from '../cluster/membership/identity/key-store.ts';
import type { RevocationCache } from '../cluster/membership/identity/revocations.ts';
import { verifyPeer } from '../cluster/membership/identity/trust.ts';
import { findMember, wasAdmitted } from '../cluster/membership/roster/roster.ts';
import type { Roster } from '../cluster/membership/roster/types.ts';
import type { Metrics } from './metrics/metrics.ts';
import { residentBytes } from './metrics/process-gauges.ts';
import type { Notices } from './recovery/notice.ts';
import { Recovery, type RecoveryEvents } from './recovery/recovery.ts';
import type { BootstrapRecord, LogInput } from '../cluster/replica/state-machine/envelope.ts';
import {
  DivergedError,
  ForkedError,
  KeyReusedError,
  NotApplied,
  OutcomeUnknown,
} from '../cluster/replica/errors.ts';
import { initialRoster } from '../cluster/replica/state-machine/initial-roster.ts';
import { waitForApplied } from './wait-applied.ts';
import { initialConfiguration, restoreOrBootstrap } from './bootstrap-log.ts';
import { Replica } from '../cluster/replica/replica.ts';
import { parseWire } from '../cluster/replica/wire.ts';
import type { KeyFiles } from '../cluster/secrets/key-files.ts';
import { SecretStore } from '../cluster/secrets/secret-store.ts';
import type { Storage } from '../cluster/storage/types.ts';
import { MembershipService } from '../cluster/service/membership-service.ts';
import { RollingRestart } from '../cluster/service/rolling-restart.ts';
import type { PrepareRestart } from '../api/restart-interface.ts';
import {
  KeyReused,
  Unavailable,
  UnknownOutcome,
  type Watcher,
  type Workstation,
} from '../api/workstation-interface.ts';
import type { Author } from '../../shared/domain/access/permissions.ts';
import type { BackupSource } from './backup/capture.ts';
import { NotificationService } from '../notifications/service.ts';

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
  directory: string;
  knownBoots: StoredBoots;
  divergences: DivergenceReporter;
  /** Where library files are stored, and how many bytes of them to fetch in the background. */
  filesDirectory: string;
  fileQuotaBytes: number;
  /** Print endings that were seen but not committed yet. */
  journal: Journal;
  /** Anyone on this computer may use the workstation, so it connects only to printers on loopback. */
  noAuth?: boolean;
  /** Resolves once the caller's pending writes for this member are durable. `stop` waits for it. */
  flushWrites: () => Promise<void>;
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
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

export type RunningWorkstation = Workstation &
  Readonly<{
    peerAddress: Address;
    backupSource: BackupSource;
    /** Call before the system suspends, and `wake` after it resumes. */
    sleep: () => void;
    wake: () => void;
    prepareRestart: PrepareRestart;
    stop(): Promise<void>;
  }>;

/** Minimum interval between health notifications. */
const HEALTH_MS = 100;
/** Minimum interval between state digests, which take up to 4 ms. */
const DIGEST_MS = 1_000;
/** How long `stop` waits for another node to take over. */
const DRAIN_TIMEOUT_MS = 1_500;

/**
 * Starts the node. Resolves once it is listening and has replayed up to its stored commit index, so reads
 * never go back in time. Does not wait for a leader.
 */
export async function startWorkstation(options: WorkstationOptions): Promise<RunningWorkstation> {
  const { node, bootstrap, storage, identity, joined, removals, sync } = options;
  const restored = await restoreOrBootstrap(storage, bootstrap, joined !== null);
  const watchers = new Set<Watcher>();
  const healthListeners = new Set<(health: Health) => void>();
  const handshakes = new Map<string, { http: Address | null }>([[node, { http: options.http }]]);
  // A fatal error stops replay, so startup must stop waiting for it.
  let abortStartup: () => void = () => undefined;
  const failed = new Promise<void>((resolve) => {
    abortStartup = resolve;
  });
  const watch = (watcher: Watcher) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };

  let timer: NodeJS.Timeout | null = null;
  let healthEmittedAt = -Infinity;
  const emitHealth = () => {
    timer = null;
    healthEmittedAt = performance.now();
    const now = health();
    for (const listener of [...healthListeners]) listener(now);
  };
  const healthChanged = () => {
    if (timer !== null || healthListeners.size === 0) return;
    timer = setTimeout(emitHealth, Math.max(0, healthEmittedAt + HEALTH_MS - performance.now()));
  };

  const { clusterId, epoch } = bootstrap;
  // Until the log provides a roster, use the one from the join response or the bootstrap entry.
  let roster: Roster = joined ?? initialRoster(bootstrap);
  removals.update(roster);
  const trusted = () => removals.trustState(roster);
  const ownName = () => findMember(roster, node)?.name ?? node;
  const tlsIdentity = ({ authorities }: Roster) => ({
    certificate: identity.leaf,
    privateKey: identity.key,
    chain: authorities.map(({ certificate }) => certificate),
  });
  // The transport calls this before the membership service exists.
  let isQuitting = () => false;
  const transport = createTlsTransport({
    self: () => {
      const { boot } = identity;
      const name = ownName();
      return { clusterId, epoch, node, name, http: options.http, boot, quitting: isQuitting() };
    },
    identity: tlsIdentity(roster),
    verify: (leaf, chain, hello) =>
      verifyPeer(trusted(), { clusterId, epoch }, leaf, chain, hello, (peer) =>
        membershipService.connectedBoot(peer),
      ),
    listen: options.peerAddress,
    peers: () => membershipService.peers(),
    isMembersHost: (host) => membershipService.isMemberHost(host),
    onJoin: (socket) => membershipService.joinServer.accept(socket),
    decode: parseWire,
    log: options.log,
  });
  const replica = new Replica({
    id: node,
    boot: randomBytes(8).toString('hex'),
    knownBoots: options.knownBoots,
    storage,
    restored,
    fallbackConfiguration: initialConfiguration(bootstrap),
    transport,
    timeZone: systemTimeZone,
    metrics: options.metrics,
    on: {
      changes: (batch) => {
        for (const watcher of [...watchers]) watcher.changes(batch);
        if (batch.changes.length + batch.appends.length > 0 && batch.to > storedCommit)
          sync.recordChange(batch.to);
        if (batch.changes.some(affectsFiles)) replicator.wake();
        if (batch.changes.some(({ table }) => table === 'secrets')) secrets.sync();
        printers.changed(batch.changes);
        healthChanged();
      },
      reset: () => {
        for (const watcher of [...watchers]) watcher.reset();
        printers.reset();
        secrets.sync();
        replicator.wake();
      },
      status: healthChanged,
      periodicTick: () => {
        membershipService.tick();
        recovery.tick();
        restart.tick();
        void options.divergences.report(ownName(), submit);
        if (sync.observe(observeSync(replica.status(), Date.now()))) healthChanged();
      },
      roster: (now) => {
        // Skip rosters from before this node joined; they may contain members removed since.
        if (joined !== null && !wasAdmitted(now, node)) return;
        if (now.authorities.length !== roster.authorities.length) transport.setIdentity(tlsIdentity(now));
        roster = now;
        removals.update(now);
        membershipService.rosterChanged();
        replicator.wake();
        healthChanged();
      },
      up: (peer, hello, remoteAddress) => {
        handshakes.set(peer, { http: hello.http });
        membershipService.onPeerConnected(peer, hello, remoteAddress);
        recovery.notices.onPeerConnected(peer, { host: remoteAddress, port: hello.peerAddress.port });
        secrets.sync();
        replicator.wake();
      },
      refused: (peer, code) => {
        if (code === 'otherShop') recovery.notices.ask();
        membershipService.onRefused(peer, code);
      },
      // Logged only after the stall, because the log file may be on the same disk.
      stalled: (ms) => options.log.warn(`A disk write took ${(ms / 1_000).toFixed(1)} s.`),
      fatal: (cause) => {
        abortStartup();
        if (cause instanceof DivergedError) options.onDiverged(roster, false);
        else if (cause instanceof ForkedError) options.onDiverged(roster, true);
        else options.onFatal(cause);
      },
    },
  });

  const submit = <C extends LogInput>(command: C, author?: Author) =>
    withApiErrors(() => replica.submit(command, author));
  const barrier = () => withApiErrors(() => replica.barrier());
  let wasRemoved = false;
  const membershipService: MembershipService = new MembershipService({
    ...options,
    roster: () => roster,
    trusted,
    replica,
    transport,
    channel: transport.channel('membership'),
    submit,
    onChange: healthChanged,
    answerOther: (socket, value) => recovery.notices.answer(socket, value),
    onEnded: (reason) => {
      wasRemoved ||= reason === 'removed';
      options.onEnded(reason);
    },
  });
  isQuitting = () => membershipService.quitting;
  const recovery: Recovery = new Recovery({
    ...options,
    replica,
    trusted,
    peers: () => membershipService.peers(),
    connected: () => transport.connected(),
    channel: transport.channel('recovery'),
    onChange: healthChanged,
  });

  const libraryPorts: ReplicatorPorts = {
    self: node,
    store: new BlobStore(options.filesDirectory),
    quotaBytes: options.fileQuotaBytes,
    channel: transport.channel('library'),
    shop: () => replica.shop,
    members: () => new Set(replica.roster.members.map(({ id }) => id)),
    submit,
    barrier,
    onStoreChanged: () => replicator.wake(),
    log: options.log,
  };
  const library = new FileLibrary(libraryPorts);
  const replicator = new Replicator(library, libraryPorts);
  const secrets = new SecretStore({
    keys: options.shopKeys,
    secrets: () => replica.shop.secrets,
    submit,
    barrier,
    channel: transport.channel('secrets'),
    log: options.log,
  });
  const printerDiscovery = new PrinterDiscovery({ loopbackOnly: options.noAuth === true });
  const printers = new PrinterService({
    self: node,
    shop: () => replica.shop,
    submit,
    barrier,
    library,
    journal: options.journal,
    drivers: DRIVERS,
    discover: () => printerDiscovery.search(),
    loopbackOnly: options.noAuth === true,
    readSecret: (name) => secrets.read(name),
    saveConnection: (...args) => secrets.setConnection(...args),
    leader: () => replica.core.leader,
    isHealthy: (peer) => peer === node || replica.healthyPeers.has(peer),
    channel: transport.channel('printers'),
    log: options.log,
  });
  const notifications = new NotificationService({
    shop: () => replica.shop,
    shopName: bootstrap.shop,
    statuses: () => printers.statuses(),
    isLeader: () => replica.core.leader === node,
    submit,
    barrier,
    secrets,
    loopbackOnly: options.noAuth === true,
    now: () => performance.now(),
    log: options.log,
  });

  const restart: RollingRestart = new RollingRestart({
    self: node,
    roster: () => replica.roster,
    age: () => replica.age,
    health,
    submit,
    handOverVote: (timeoutMs) => membershipService.handOver(timeoutMs),
    releasePrinters: () => printers.suspend(),
    ownsPrinters: () =>
      [...replica.shop.printers.values()].some(({ connection }) => connection?.owner === node),
    resume() {
      membershipService.wake();
      printers.start();
    },
  });

  let cached = { digest: '', at: -Infinity };
  function health(): Health {
    const status = replica.status();
    const now = performance.now();
    if (now - cached.at >= DIGEST_MS) cached = { digest: status.digest, at: now };
    const { shop, clusterId } = status.bootstrap ?? bootstrap;
    return computeHealth({
      self: node,
      status,
      digest: cached.digest,
      unsyncedMs: sync.syncedAt === null ? 0 : Date.now() - sync.syncedAt,
      hasOnlyCopy: sync.hasOnlyCopy,
      shop,
      clusterId,
      members: roster.members,
      divergences: [...(roster.divergences ?? []), ...options.divergences.unreported(ownName())],
      membership: membershipService.membership(),
      handshakes,
      addresses: membershipService.addresses,
      warnings: [...recovery.warnings(), ...options.warnings(), ...membershipService.warnings()],
      latencies: options.metrics.recentLatencies(),
      residentBytes: residentBytes(),
    });
  }

  const storedCommit = replica.status().core.commit;
  const peerAddress = await replica.start();
  membershipService.start(peerAddress);
  await Promise.race([
    waitForApplied({ appliedIndex: () => replica.appliedIndex, watch }, storedCommit),
    failed,
  ]);
  await replicator.start();
  secrets.start();
  printers.start();
  notifications.start();
  recovery.start(peerAddress);

  return {
    peerAddress,
    backupSource: { state: () => replica.state, barrier, library, shopKey: (id) => secrets.obtainKey(id) },
    execute: (command, meta) => withApiErrors(() => replica.submit(command, meta)),
    library,
    printers,
    setSecret: (...args) => secrets.set(...args),
    manageChannels: (...args) => notifications.manage(...args),
    resultsByKeyPrefix: (prefix) => replica.resultsByKeyPrefix(prefix),
    manage: async (action, operator, principal) =>
      (await recovery.manage(action, { operator, principal })) ??
      membershipService.manage(action, { operator, principal }),
    prepareRestart: (request) => restart.prepare(request),
    sleep() {
      printers.suspend();
      membershipService.sleep();
    },
    wake() {
      membershipService.wake();
      printers.start();
      recovery.wake();
    },
    barrier,
    get shop() {
      return replica.shop;
    },
    get appliedIndex() {
      return replica.appliedIndex;
    },
    health,
    watch,
    watchHealth(listener) {
      healthListeners.add(listener);
      return () => healthListeners.delete(listener);
    },
    async stop() {
      if (timer !== null) clearTimeout(timer);
      healthListeners.clear();
      restart.stop();
      printers.stop();
      notifications.stop();
      void printerDiscovery.stop();
      await recovery.stop();
      await membershipService.drain(DRAIN_TIMEOUT_MS);
      await Promise.all([replicator.stop(), library.stop(), membershipService.stop(), replica.stop()]);
      await Promise.all([
        secrets.stop(),
        removals.flush(),
        sync.flush(),
        options.journal.saved(),
        options.knownBoots.flush(),
        options.flushWrites(),
      ]);
      if (wasRemoved) await options.shopKeys.erase();
    },
  };
}

async function withApiErrors<T>(request: () => Promise<T>): Promise<T> {
  try {
    return await request();
  } catch (cause) {
    throw toApiError(cause);
  }
}

function toApiError(cause: unknown): unknown {
  if (cause instanceof NotApplied) return new Unavailable(cause.message, { cause });
  if (cause instanceof OutcomeUnknown) return new UnknownOutcome(cause.message, { cause });
  if (cause instanceof KeyReusedError) return new KeyReused(cause.message, { cause });
  return cause;
}
