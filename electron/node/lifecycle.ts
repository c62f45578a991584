/**
 * Moves the workstation between the unjoined, member and former member states. Clients stay connected across
 * transitions (`workstation-proxy.ts`).
 */
import { errorDetail } from '#shared/contract/system-errors.ts';
import { computerName } from '../platform/computer-name.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import type { UnjoinedState as UnjoinedStatus, DiscoveredShop } from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import type { Discovery, DiscoveredPeer } from '../cluster/discovery/types.ts';
import { type MembershipRecord, ShopFileError } from './data-dir/shop-file.ts';
import type { Address } from '../cluster/transport/types.ts';
import type { Logger } from '../platform/logging/logger.ts';
import { createUnjoinedWorkstation, type UnjoinedWorkstation } from './unjoined.ts';
import { startJoining, type JoinMethod, type JoinAttemptEvents } from '../cluster/service/join-client.ts';
import type { Roster } from '../cluster/membership/roster/types.ts';
import { createPendingIdentity, type PendingIdentity } from '../cluster/service/pending-identity.ts';
import { createWorkstationProxy, type WorkstationProxy } from './workstation-proxy.ts';
import type { EndReason, MemberEvents } from './workstation/options.ts';
import type { RunningWorkstation } from './workstation/workstation.ts';
import type { Workstation } from '../api/workstation-interface.ts';
import type { RestartOptions } from '../api/restart-interface.ts';
import type { JoinOptions } from '../cluster/membership/joining/join-attempt.ts';
import type { NetworkWatch } from './network-watch.ts';
import type { BackupSource } from './backup/capture.ts';

export type LifecyclePorts = Readonly<{
  /** The default workstation name. */
  name: string;
  warnings: () => readonly HealthWarning[];
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  /** The peer listen address, resolved on first use and then cached. */
  peerAddress: () => Promise<Address>;
  network: NetworkWatch;
  /** Starts the member. Events may fire before the promise resolves. */
  startMember: (
    membership: MembershipRecord,
    peerAddress: Address,
    on: MemberEvents,
  ) => Promise<RunningWorkstation>;
  /** Durably archives a stopped member's records so that it resyncs from its peers. */
  prepareResync: (membership: MembershipRecord, forked: boolean) => Promise<void>;
  /** Durably marks a stopped member's disk as a clone. */
  markClone: (membership: MembershipRecord) => Promise<void>;
  /** Creates and persists a shop. */
  createShop: (shop: string, name: string, peerAddress: Address) => Promise<MembershipRecord>;
  /** Persists the credentials and membership granted to `identity`. */
  saveGrant: (
    identity: PendingIdentity,
    ...grant: Parameters<JoinOptions['save']>
  ) => Promise<MembershipRecord>;
  /** Switches a stopped member's directory to the staged epoch. */
  commitEpoch: () => Promise<void>;
  /** Archives and exports a stopped member's data. Resolves with the archive's path. */
  archiveForRejoin: () => Promise<string>;
  /** Archives a former member's data. */
  archive: () => Promise<void>;
  log: Logger;
  /** Called if an irreversible transition fails midway. The process must exit. */
  onFatal: (cause: unknown) => void;
}>;

type MemberState = Readonly<{
  kind: 'member';
  membership: MembershipRecord;
  workstation: RunningWorkstation;
}>;
type UnjoinedState = Readonly<{ kind: 'unjoined'; workstation: UnjoinedWorkstation }>;

export class NodeLifecycle {
  readonly #ports: LifecyclePorts;
  #current: MemberState | UnjoinedState;
  /** The stable workstation that clients use. Null until `open` has finished. */
  #proxy: WorkstationProxy | null = null;
  #stopped = false;
  /** Serialises state transitions. */
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(ports: LifecyclePorts, first: UnjoinedState) {
    this.#ports = ports;
    this.#current = first;
  }

  /** Starts as a member if `membership` is set. Rejects if `startMember` does. */
  static async open(ports: LifecyclePorts, membership: MembershipRecord | null): Promise<NodeLifecycle> {
    const lifecycle = new NodeLifecycle(ports, {
      kind: 'unjoined',
      workstation: createUnjoinedWorkstation(placeholderPorts(ports)),
    });
    // Queued, so that events raised during startup are handled after it.
    lifecycle.#current = await lifecycle.#enqueue<MemberState | UnjoinedState>(() => {
      if (membership === null) return lifecycle.#startUnjoined(null);
      return membership.copy
        ? lifecycle.#startUnjoined(toFormerShop(membership, 'copy'))
        : lifecycle.#startMember(membership);
    });
    lifecycle.#proxy = createWorkstationProxy(lifecycle.#current.workstation);
    return lifecycle;
  }

  get workstation(): Workstation {
    return this.#openProxy;
  }

  /** The shop's name, or null if unjoined. */
  get shop(): string | null {
    return this.#current.kind === 'member' ? this.#current.membership.bootstrap.shop : null;
  }

  /** What a backup reads from, or null if the workstation is unjoined. */
  get backupSource(): BackupSource | null {
    return this.#current.kind === 'member' ? this.#current.workstation.backupSource : null;
  }

  /** Starts the shop that `write` puts in the data directory. `write` must reject if there already is one. */
  restore(write: () => Promise<MembershipRecord>): Promise<void> {
    return this.#enqueue(async () => this.#becomeMember(await write()));
  }

  /** Starts an unattended join if unjoined. */
  startJoin(method: JoinMethod): void {
    if (this.#current.kind === 'unjoined') this.#current.workstation.startJoin(method, this.#ports.name);
  }

  /** See `PrepareRestart`. */
  async prepareRestart(options: RestartOptions): Promise<boolean> {
    return this.#current.kind === 'member' ? this.#current.workstation.prepareRestart(options) : true;
  }

  async handOver(): Promise<void> {
    if (this.#current.kind === 'member') await this.#current.workstation.handOver();
  }

  sleep(): void {
    if (this.#current.kind === 'member') this.#current.workstation.sleep();
  }

  wake(): void {
    if (this.#current.kind === 'member') this.#current.workstation.wake();
    else this.#ports.discovery?.refresh();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#queue.catch(() => undefined);
    await this.#stopCurrent();
    await this.#ports.discovery?.stop();
  }

  get #openProxy(): WorkstationProxy {
    if (this.#proxy === null) throw new Error('open() has not finished');
    return this.#proxy;
  }

  async #stopCurrent(): Promise<void> {
    const { kind, workstation } = this.#current;
    if (kind === 'member') await workstation.stop();
    else workstation.close();
  }

  /** Runs `work` after earlier transitions. Rejects if the node is stopping. */
  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue
      .catch(() => undefined)
      .then(() => {
        if (this.#stopped) throw new ShopFileError(errorDetail('stopping'));
        return work();
      });
    this.#queue = done;
    return done;
  }

  async #replace(next: () => Promise<MemberState | UnjoinedState>): Promise<void> {
    await this.#stopCurrent();
    this.#current = await next();
    this.#proxy?.connect(this.#current.workstation);
  }

  #becomeMember(membership: MembershipRecord): Promise<void> {
    return this.#fatalOnError(this.#replace(() => this.#startMember(membership)));
  }

  #endMembership(membership: MembershipRecord, reason: EndReason): Promise<void> {
    return this.#replace(async () => {
      if (reason === 'copy') await this.#ports.markClone(membership).catch(this.#ports.onFatal);
      return this.#startUnjoined(toFormerShop(membership, reason));
    });
  }

  #resync(membership: MembershipRecord, forked: boolean): Promise<void> {
    const restart = async () => {
      await this.#ports.prepareResync(membership, forked);
      return this.#startMember(membership);
    };
    return this.#fatalOnError(this.#replace(restart));
  }

  async #enterEpoch(membership: MembershipRecord): Promise<void> {
    const restart = async () => {
      await this.#ports.commitEpoch();
      return this.#startMember(membership);
    };
    await this.#fatalOnError(this.#replace(restart));
    // Wait for the first election. If that is slow, the recovery has still succeeded.
    await this.#current.workstation.barrier().catch(() => undefined);
  }

  async #rejoin(address: Address, name: string): Promise<string> {
    let archive = '';
    const restart = async () => {
      archive = await this.#ports.archiveForRejoin();
      return this.#startUnjoined(null);
    };
    await this.#fatalOnError(this.#replace(restart));
    await this.#current.workstation.request('manage', { action: { action: 'joinAt', name, address } });
    return archive;
  }

  #fatalOnError(change: Promise<void>): Promise<void> {
    return change.catch((cause: unknown) => {
      this.#ports.onFatal(cause);
      throw cause;
    });
  }

  async #startMember(membership: MembershipRecord): Promise<MemberState> {
    let handled = false;
    const onEnded = (reason: EndReason) => {
      if (handled) return;
      handled = true;
      this.#enqueue(() => this.#endMembership(membership, reason)).catch(() => undefined);
    };
    const onDiverged = (roster: Roster, forked: boolean) => {
      if (handled) return;
      handled = true;
      // Keep the roster, since the node needs it to authenticate peers once its log is gone.
      const updated = { ...membership, joined: roster, started: true };
      this.#enqueue(() => this.#resync(updated, forked)).catch(() => undefined);
    };
    const leave = <T>(work: () => Promise<T>) => {
      if (handled) return Promise.reject(new ShopFileError(errorDetail('stopping')));
      handled = true;
      return this.#enqueue(work);
    };
    const on: MemberEvents = {
      onEnded,
      onDiverged,
      onNewEpoch: (next) => leave(() => this.#enterEpoch(next)),
      onRejoin: (address, name) => leave(() => this.#rejoin(address, name)),
    };
    const workstation = await this.#ports.startMember(membership, await this.#ports.peerAddress(), on);
    return { kind: 'member', membership, workstation };
  }

  async #startUnjoined(former: UnjoinedStatus['former']): Promise<UnjoinedState> {
    const ports = this.#ports;
    const { discovery, name, warnings } = ports;
    // Created up front, so that a retry does not create a second member.
    let identity = await createPendingIdentity();
    const seen = () => discovery?.peers() ?? [];
    const watchShops = (listener: () => void) => discovery?.watch(listener) ?? (() => undefined);
    let peerAddress: Address | null = null;
    let saved: MembershipRecord | null = null;
    // Only the first of concurrent requests wins; a later one would overwrite a member's directory.
    const isSuperseded = () => saved !== null || this.#current.workstation !== workstation;
    const workstation: UnjoinedWorkstation = createUnjoinedWorkstation({
      name,
      former,
      warnings,
      shops: () => groupByShop(seen()),
      watchShops(listener) {
        const stops = [watchShops(listener), ports.network.watch(listener)];
        return () => stops.forEach((stop) => stop());
      },
      createShop: (shop, chosenName) =>
        this.#enqueue(async () => {
          if (isSuperseded()) return false;
          saved = await ports.createShop(shop, chosenName, await ports.peerAddress());
          await this.#becomeMember(saved);
          return true;
        }),
      join: (method, chosenName, events) =>
        startJoining(
          {
            identity: () => identity,
            renewIdentity: async () => {
              identity = await createPendingIdentity();
            },
            addresses: () => (peerAddress === null ? [] : ports.network.addressesOf(peerAddress)),
            discoveredPeers: seen,
            watchDiscovery: watchShops,
            save: (...grant) =>
              this.#enqueue(async () => {
                if (isSuperseded()) throw new ShopFileError(membershipMessage('inShop').message);
                saved = await ports.saveGrant(identity, ...grant);
              }),
            onJoined: () => {
              const membership = saved;
              if (membership === null) return;
              this.#enqueue(() => this.#becomeMember(membership)).catch(() => undefined);
            },
          },
          method,
          chosenName,
          withLogging(events, ports.log),
        ),
      startOver: () =>
        this.#enqueue(async () => {
          if (former === null || isSuperseded()) return;
          await ports.archive();
          await this.#replace(() => this.#startUnjoined(null));
        }),
    });
    peerAddress = await ports.peerAddress().catch(() => null);
    return { kind: 'unjoined', workstation };
  }
}

const toFormerShop = ({ bootstrap }: MembershipRecord, reason: EndReason): UnjoinedStatus['former'] => ({
  shop: bootstrap.shop,
  ...membershipMessage('ended', { reason }),
});

/** Also logs the attempt's status messages, skipping consecutive duplicates. */
function withLogging({ onProgress: joining }: JoinAttemptEvents, log: Logger): JoinAttemptEvents {
  let last = '';
  return {
    onProgress: (state) => {
      const message = 'message' in state ? state.message : '';
      if (message !== '' && message !== last) log.info(message);
      last = message;
      joining(state);
    },
  };
}

/** Inert ports for use until startup has finished. */
function placeholderPorts({ warnings }: LifecyclePorts): Parameters<typeof createUnjoinedWorkstation>[0] {
  const reject = () => Promise.reject(new ShopFileError(errorDetail('starting')));
  return {
    name: computerName(),
    former: null,
    warnings,
    shops: () => [],
    watchShops: () => () => undefined,
    createShop: reject,
    join: () => ({ confirm: () => undefined, cancel: () => undefined }),
    startOver: reject,
  };
}

/** Groups discovered peers by shop, omitting unjoined ones. Pure. */
function groupByShop(seen: readonly DiscoveredPeer[]): readonly DiscoveredShop[] {
  const shops = new Map<string, DiscoveredShop>();
  for (const { clusterId, shop, name, hosts, port } of seen) {
    const [host] = hosts;
    if (clusterId === null || host === undefined) continue;
    const known = shops.get(clusterId) ?? { clusterId, shop, workstations: [] };
    const workstations = [...known.workstations, { name, address: { host, port } }];
    shops.set(clusterId, { ...known, workstations });
  }
  return [...shops.values()].sort((a, b) => a.shop.localeCompare(b.shop));
}
