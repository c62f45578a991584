/** Composes storage, transport, replica and services into a running workstation. Independent of Electron. */
import { randomBytes } from 'node:crypto';
import type { HealthWarning, Health } from '../../shared/contract/health.ts';
import { DONE } from '../../shared/contract/membership.ts';
import type { CommandInput, InternalCommand } from '../../shared/domain/commands.ts';
import { NO_PARAMS, refuse } from '../../shared/domain/handler.ts';
import { systemTimeZone } from '../../shared/i18n/zoned-time.ts';
import { ShopClock } from './clock/shop-clock.ts';
import { channelWarnings, computeHealth, observeSync, warningsToReport } from './health.ts';
import { MemberWarnings } from './member-warnings.ts';
import { ServiceList } from './service-list.ts';
import type { SyncTracker } from './sync-tracker.ts';
import { createTlsTransport } from '../cluster/transport/tls-transport.ts';
import type { Address } from '../cluster/transport/types.ts';
import { PrinterDiscovery } from '../printers/discovery/printer-discovery.ts';
import { freeBytes } from '../cluster/storage/reserve.ts';
import { PhotoStore } from '../printers/photos/photo-store.ts';
import type { Quotas } from './config/quotas.ts';
import { filesDir, photosDir } from './data-dir/access.ts';
import type { DivergenceReporter } from './data-dir/diverged-exports.ts';
import type { StoredBoots } from './data-dir/known-boots.ts';
import type { Discovery } from '../cluster/discovery/types.ts';
import { DRIVERS } from '../printers/drivers/drivers.ts';
import type { ControlJournal } from '../printers/control-journal.ts';
import type { Journal } from '../printers/journal.ts';
import { checkLiveStart } from '../printers/live-preflight.ts';
import { PrinterService } from '../printers/service.ts';
import { FolderWatcher } from '../files/folder/watcher.ts';
import { BlobStore } from '../files/library/blob-store.ts';
import { FileLibrary } from '../files/library/library.ts';
import { Replicator, type ReplicatorPorts } from '../files/library/replicator.ts';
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
import { initialConfiguration, restoreOrBootstrap } from './bootstrap-log.ts';
import type { RestoredState } from '../cluster/raft/types.ts';
import { Replica } from '../cluster/replica/replica.ts';
import { systemClock } from '../cluster/replica/timestamper.ts';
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
import type { WriteContext } from '../cluster/replica/requests/pending-writes.ts';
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

export type MemberSettings = Readonly<{
  directory: string;
  /** How many bytes of library files to fetch in the background. */
  quotas: Quotas;
  /** Anyone on this computer may use the workstation, so it connects only to printers on loopback. */
  noAuth?: boolean;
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

/** The settings, and everything that was read from the data directory. */
type WorkstationOptions = Readonly<{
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
  openJournal: () => Promise<Journal>;
  controls: ControlJournal;
  /** Skips the checks of this computer's clock. The demo sets it back to make up a history. */
  trustsClock: boolean;
  isDiskFull: () => boolean;
  /** Resolves once the caller's pending writes for this member are durable. `stop` waits for it. */
  flushWrites: () => Promise<void>;
}> &
  MemberSettings;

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
 * never go back in time. Does not wait for a leader. If it rejects, nothing is left running.
 */
export async function startWorkstation(options: WorkstationOptions): Promise<RunningWorkstation> {
  const restored = await restoreOrBootstrap(options.storage, options.bootstrap, options.joined !== null);
  const journal = await options.openJournal();
  const services = new ServiceList();
  const watch = addWatchers(services);
  const core: Core = addCore(services, options, restored);
  const { replica, membership, recovery, barrier } = core;
  const health = addHealth(services, options, core);
  const watchHealth = addHealthListeners(services, health);
  const { library, replicator, secrets, printers, notifications, folder } = addFeatures(
    services,
    options,
    core,
    journal,
    health,
  );
  const restart = services.add(createRollingRestart(options.node, core, printers, health));

  const { removals, sync, knownBoots } = options;
  // All other services stop first, while the replica still runs.
  const stop = () =>
    services.stop([
      [{ stop: () => membership.drain(DRAIN_TIMEOUT_MS) }],
      [replicator, library, membership, { stop: () => replica.stop() }],
      [secrets, ...[removals, sync, knownBoots].map((file) => ({ stop: () => file.flush() }))],
      [
        ...[journal, options.controls].map((file) => ({ stop: () => file.saved() })),
        { stop: options.flushWrites },
      ],
      [{ stop: () => core.wasRemoved() && options.shopKeys.erase() }],
    ]);

  let peerAddress: Address;
  try {
    peerAddress = await replica.start();
    membership.listening(peerAddress);
    await core.replayed;
    await services.start(peerAddress);
  } catch (cause) {
    await stop().catch((err: unknown) => options.log.error({ err }, 'Could not stop after a failed start.'));
    throw cause;
  }

  return {
    peerAddress,
    backupSource: { state: () => replica.state, barrier, library, shopKey: (id) => secrets.obtainKey(id) },
    execute: async (command, meta) =>
      recovery.isSuperseded && startsPrint(command)
        ? refuse({ code: 'superseded', params: NO_PARAMS })
        : (checkLiveStart(replica.shop, printers.statuses(), command) ?? core.submit(command, meta)),
    library,
    printers,
    setSecret: (...args) => secrets.set(...args),
    manageChannels: (...args) => notifications.manage(...args),
    watchFolder: (...args) => folder.choose(...args),
    resultsByKeyPrefix: (prefix) => replica.resultsByKeyPrefix(prefix),
    async manage(action, operator, principal) {
      const author = { operator, principal };
      if (action.action !== 'confirmClock')
        return (await recovery.manage(action, author)) ?? membership.manage(action, author);
      core.clock.confirm();
      // The entry carries the confirmed time, so the log no longer contradicts it after a restart.
      await core.submit({ type: 'clock.confirm' }, author);
      return DONE;
    },
    prepareRestart: (request) => restart.prepare(request),
    sleep() {
      void printers.sleep();
      membership.sleep();
    },
    wake() {
      membership.wake();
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
    watchHealth,
    stop,
  };
}

const startsPrint = (command: CommandInput | InternalCommand) =>
  (command.type === 'batch' ? command.commands : [command]).some(({ type }) => type === 'job.start');

/** Passes changes on to clients. Returns the function that subscribes one. */
function addWatchers(services: ServiceList): Workstation['watch'] {
  const watchers = new Set<Watcher>();
  services.add({
    changed(batch) {
      for (const watcher of [...watchers]) watcher.changes(batch);
    },
    reset() {
      for (const watcher of [...watchers]) watcher.reset();
    },
  });
  return (watcher) => {
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  };
}

/** Reports changes of health, which is computed only while someone listens. Returns the function that subscribes. */
function addHealthListeners(services: ServiceList, health: () => Health): Workstation['watchHealth'] {
  const listeners = new Set<(health: Health) => void>();
  let timer: NodeJS.Timeout | undefined;
  let notifiedAt = -Infinity;
  const notify = () => {
    timer = undefined;
    notifiedAt = performance.now();
    const now = health();
    for (const listener of [...listeners]) listener(now);
  };
  const schedule = () => {
    if (listeners.size > 0)
      timer ??= setTimeout(notify, Math.max(0, notifiedAt + HEALTH_MS - performance.now()));
  };
  const stop = () => {
    clearTimeout(timer);
    listeners.clear();
  };
  services.add({ changed: schedule, rosterChanged: schedule, statusChanged: schedule, stop });
  return (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
}

type Core = ReturnType<typeof addCore>;

/** The transport, the replica, and the services that they cannot run without. */
function addCore(services: ServiceList, options: WorkstationOptions, restored: RestoredState) {
  const onChange = () => services.emit('statusChanged');
  // The transport calls this before the membership service exists.
  let isQuitting = () => false;
  const network = createNetwork(
    options,
    () => membership,
    () => isQuitting(),
  );
  const { transport, roster, trusted } = network;
  const { replica, replayed } = createReplica(services, options, restored, network, () => clock.now());
  const clock: ShopClock = services.add(
    new ShopClock({
      self: options.node,
      clock: systemClock,
      peerClocks: () => replica.peerClocks,
      logTime: () => replica.logTime,
      isTrusted: options.trustsClock,
    }),
  );
  const submit = <C extends LogInput>(command: C, context?: WriteContext) =>
    withApiErrors(() => replica.submit(command, context));
  const barrier = () => withApiErrors(() => replica.barrier());
  let wasRemoved = false;
  const membership: MembershipService = services.add(
    new MembershipService({
      ...options,
      roster,
      trusted,
      replica,
      transport,
      channel: transport.channel('membership'),
      submit,
      onChange,
      hasWrongClock: (id) => clock.isWrong(id),
      answerOther: (socket, value) => recovery.notices.answer(socket, value),
      onEnded: (reason) => {
        wasRemoved ||= reason === 'removed';
        options.onEnded(reason);
      },
    }),
  );
  isQuitting = () => membership.quitting;
  const recovery: Recovery = services.add(
    new Recovery({
      ...options,
      replica,
      trusted,
      now: () => clock.now(),
      peers: () => membership.peers(),
      connected: () => transport.connected(),
      channel: transport.channel('recovery'),
      onChange,
    }),
  );
  return {
    ...network,
    replica,
    replayed,
    clock,
    submit,
    barrier,
    membership,
    recovery,
    wasRemoved: () => wasRemoved,
  };
}

/** The transport, and the roster that it verifies peers against. */
function createNetwork(
  options: WorkstationOptions,
  membership: () => MembershipService,
  isQuitting: () => boolean,
) {
  const { node, bootstrap, identity, joined, removals, http } = options;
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
  const transport = createTlsTransport({
    self: () => ({
      clusterId,
      epoch,
      node,
      name: ownName(),
      http,
      boot: identity.boot,
      quitting: isQuitting(),
    }),
    identity: tlsIdentity(roster),
    verify: (leaf, chain, hello) =>
      verifyPeer(trusted(), { clusterId, epoch }, leaf, chain, hello, (peer) =>
        membership().connectedBoot(peer),
      ),
    listen: options.peerAddress,
    peers: () => membership().peers(),
    isMembersHost: (host) => membership().isMemberHost(host),
    onJoin: (socket) => membership().joinServer.accept(socket),
    decode: parseWire,
    log: options.log,
  });
  const setRoster = (now: Roster) => {
    if (now.authorities.length !== roster.authorities.length) transport.setIdentity(tlsIdentity(now));
    roster = now;
    removals.update(now);
  };
  return { transport, roster: () => roster, setRoster, trusted, ownName };
}

/** `replayed` resolves once the stored commit index is applied, or a fatal error has ended the replay. */
function createReplica(
  services: ServiceList,
  options: WorkstationOptions,
  restored: RestoredState,
  { transport, roster, setRoster }: ReturnType<typeof createNetwork>,
  timestamp: () => number,
) {
  let endReplay: () => void = () => undefined;
  const replayed = new Promise<void>((resolve) => (endReplay = resolve));
  const replica = new Replica({
    id: options.node,
    boot: randomBytes(8).toString('hex'),
    knownBoots: options.knownBoots,
    storage: options.storage,
    restored,
    fallbackConfiguration: initialConfiguration(options.bootstrap),
    transport,
    timestamp,
    timeZone: systemTimeZone,
    isDiskFull: options.isDiskFull,
    metrics: options.metrics,
    on: {
      changes: (batch) => services.emit('changed', batch),
      reset: () => services.emit('reset'),
      status: () => services.emit('statusChanged'),
      periodicTick: () => services.emit('periodicTick'),
      roster: (now) => {
        // Skip rosters from before this node joined; they may contain members removed since.
        if (options.joined !== null && !wasAdmitted(now, options.node)) return;
        setRoster(now);
        services.emit('rosterChanged');
      },
      up: (...args) => services.emit('peerConnected', ...args),
      refused: (...args) => services.emit('refused', ...args),
      // Logged only after the stall, because the log file may be on the same disk.
      stalled: (ms) => options.log.warn(`A disk write took ${(ms / 1_000).toFixed(1)} s.`),
      fatal: (cause) => {
        endReplay();
        if (cause instanceof DivergedError) options.onDiverged(roster(), false);
        else if (cause instanceof ForkedError) options.onDiverged(roster(), true);
        else {
          services.emit('failed');
          options.onFatal(cause);
        }
      },
    },
  });
  const storedCommit = replica.core.commit;
  const checkReplay = () => {
    if (replica.appliedIndex >= storedCommit) endReplay();
  };
  services.add({ changed: checkReplay, reset: checkReplay });
  checkReplay();
  return { replica, replayed };
}

/** Tracks what only health reports need. Returns the function that computes one. */
function addHealth(services: ServiceList, options: WorkstationOptions, core: Core): () => Health {
  const { node, sync, divergences } = options;
  const { replica, membership, recovery, clock, ownName } = core;
  const storedCommit = replica.core.commit;
  const handshakes = new Map<string, { http: Address | null }>([[node, { http: options.http }]]);
  services.add({
    changed({ changes, appends, to }) {
      if (changes.length + appends.length > 0 && to > storedCommit) sync.recordChange(to);
    },
    peerConnected: (peer, { http }) => void handshakes.set(peer, { http }),
    periodicTick() {
      void divergences.report(ownName(), core.submit);
      if (sync.observe(observeSync(replica.status(), Date.now()))) services.emit('statusChanged');
    },
  });
  const warningInputs = () => {
    const [status, roster] = [replica.status(), core.roster()];
    return {
      status,
      members: roster.members,
      divergences: [...(roster.divergences ?? []), ...divergences.unreported(ownName())],
      warnings: [
        ...recovery.warnings(),
        ...clock.warnings(status.core.leader, (id) => findMember(roster, id)?.name ?? id),
        ...options.warnings(),
        ...membership.warnings(),
        ...channelWarnings(replica.shop.channels),
      ],
    };
  };
  const { reported } = services.add(
    new MemberWarnings({
      channel: core.transport.channel('health'),
      own: () => warningsToReport(warningInputs()),
      onChange: () => services.emit('statusChanged'),
    }),
  );
  let cached = { digest: '', at: -Infinity };
  return () => {
    const inputs = warningInputs();
    const { status } = inputs;
    const now = performance.now();
    if (now - cached.at >= DIGEST_MS) cached = { digest: status.digest, at: now };
    const { shop, clusterId } = status.bootstrap ?? options.bootstrap;
    return computeHealth({
      ...inputs,
      self: node,
      reported,
      digest: cached.digest,
      unsyncedMs: sync.syncedAt === null ? 0 : Date.now() - sync.syncedAt,
      hasOnlyCopy: sync.hasOnlyCopy,
      shop,
      clusterId,
      membership: membership.membership(),
      handshakes,
      addresses: membership.addresses,
      latencies: options.metrics.recentLatencies(),
      residentBytes: residentBytes(),
    });
  };
}

function addFeatures(
  services: ServiceList,
  options: WorkstationOptions,
  { transport, replica, submit, barrier, clock, recovery, membership }: Core,
  journal: Journal,
  health: () => Health,
) {
  const { node: self, log } = options;
  const loopbackOnly = options.noAuth === true;
  const common = { self, shop: () => replica.shop, submit, barrier, loopbackOnly, log };
  const [isSuperseded, now] = [() => recovery.isSuperseded, () => performance.now()];
  const libraryPorts: ReplicatorPorts = {
    ...common,
    channel: transport.channel('library'),
    store: new BlobStore(filesDir(options.directory)),
    quotaBytes: options.quotas.files,
    members: () => new Set(replica.roster.members.map(({ id }) => id)),
    onStoreChanged: () => replicator.wake(),
  };
  const library = services.add(new FileLibrary(libraryPorts));
  const replicator = services.add(new Replicator(library, libraryPorts));
  const secrets = services.add(
    new SecretStore({
      ...common,
      channel: transport.channel('secrets'),
      keys: options.shopKeys,
      secrets: () => replica.shop.secrets,
    }),
  );
  const discovery = services.add(new PrinterDiscovery({ loopbackOnly }));
  const printers = services.add(
    new PrinterService({
      ...common,
      channel: transport.channel('printers'),
      library,
      photos: new PhotoStore(photosDir(options.directory), options.quotas.photos, freeBytes),
      journal,
      findPrint: (id) => common.shop().prints.get(id) ?? common.shop().archive.prints.get(id),
      controls: options.controls,
      clock,
      isSuperseded,
      drivers: DRIVERS,
      discover: () => discovery.search(),
      readSecret: (name) => secrets.read(name),
      saveConnection: (...args) => secrets.setConnection(...args),
      savePlug: (...args) => secrets.setPlug(...args),
      leader: () => replica.core.leader,
      isHealthy: (peer) => peer === self || replica.healthyPeers.has(peer),
    }),
  );
  const notifications = services.add(
    new NotificationService({
      ...common,
      shopName: options.bootstrap.shop,
      statuses: () => printers.statuses(),
      channel: transport.channel('notifications'),
      leader: () => replica.core.leader,
      health,
      hasQuit: (id) => membership.hasQuit(id),
      photo: async (print) => (await printers.printPhoto(print))?.bytes ?? null,
      picture: (...args) => printers.picture(...args),
      secrets,
      now,
    }),
  );
  const folder = services.add(new FolderWatcher({ ...common, library, isSuperseded, now }));
  return { library, replicator, secrets, printers, notifications, folder };
}

function createRollingRestart(
  self: string,
  { replica, membership, submit }: Core,
  printers: PrinterService,
  health: () => Health,
) {
  return new RollingRestart({
    self,
    roster: () => replica.roster,
    age: () => replica.age,
    health,
    submit,
    handOverVote: (timeoutMs) => membership.handOver(timeoutMs),
    releasePrinters: () => printers.suspend(),
    ownsPrinters: () =>
      [...replica.shop.printers.values()].some(({ connection }) => connection?.owner === self),
    resume() {
      membership.wake();
      printers.start();
    },
  });
}

async function withApiErrors<T>(request: () => Promise<T>): Promise<T> {
  try {
    return await request();
  } catch (cause) {
    if (cause instanceof NotApplied) throw new Unavailable(cause.message, { cause });
    if (cause instanceof OutcomeUnknown) throw new UnknownOutcome(cause.message, { cause });
    if (cause instanceof KeyReusedError) throw new KeyReused(cause.message, { cause });
    throw cause;
  }
}
