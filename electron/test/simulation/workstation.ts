/**
 * A real replica and voter manager on a simulated disk, network and clock. It can crash, sleep, freeze and
 * restart, keeping its disk and clock.
 */
import { VoterManager } from '../../cluster/membership/voter-manager.ts';
import type { PolicyRules } from '../../cluster/membership/policy/types.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import type { Configuration, CoreView, NodeId } from '../../cluster/raft/types.ts';
import type { ResultFor, LogCommand } from '../../cluster/replica/state-machine/envelope.ts';
import { defaultTiming, Replica, type Timing } from '../../cluster/replica/replica.ts';
import type { Watcher } from '../../api/workstation-interface.ts';
import { ForkedError } from '../../cluster/replica/errors.ts';
import type { FrozenState, StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { type BootId, nextBoot } from '../../cluster/transport/boot.ts';
import { StorageError } from '../../cluster/storage/errors.ts';
import { SimDisk } from './disk.ts';
import type { SimNetwork } from './network.ts';
import type { Timeline } from './timeline.ts';
import { convertDisk } from './updates.ts';

/** The workstation is down, so the request's outcome is unknown. */
export class NodeDownError extends Error {
  override readonly name = 'NodeDownError';
}

/** One boot of a workstation, for services that run beside the replica. */
export type SimProcess = Readonly<{
  replica: Replica;
  /** Monotonic ms. */
  now: () => number;
  every: (ms: number, work: () => void) => void;
  /** Runs `work` once the process is awake, and never if it has crashed. */
  whenAwake: (work: () => void) => void;
  /** The connected peers that have been heard from recently. */
  responsive: () => readonly NodeId[];
}>;

export type SimEnvironment = Readonly<{
  timeline: Timeline;
  network: SimNetwork;
  random: Random;
  rules: PolicyRules;
  timing: Partial<Timing>;
  /** Reports a failure that no injected fault explains. */
  onViolation: (cause: unknown) => void;
  /** Dates a workstation's entries, in place of its wall clock. */
  timestamp?: (id: NodeId) => number;
  onBoot?: (id: NodeId, process: SimProcess) => Watcher;
}>;

const VOTER_MANAGER_TICK_MS = 250;

export class SimWorkstation {
  readonly id: NodeId;
  readonly disk: SimDisk;
  /** Clock speed factor. `wallOffset` is the wall clock's error in ms. */
  rate = 1;
  wallOffset = 0;
  boots = 0;
  #format = 0;
  /** The states given up after a fork. Null until a folder is rolled back, when a fork is a false alarm. */
  exports: StateMachine[] | null = null;
  #boot: BootId = { counter: 0, nonce: 'never started' };
  #knownBoots = new Map<NodeId, BootId>();
  #replica: Replica | null = null;
  #voterManager: VoterManager | null = null;
  readonly #environment: SimEnvironment;
  #fallback: Configuration;
  /** Monotonic ms as of `#asOf`. Pauses during sleep. */
  #monotonic = 1_000;
  #asOf = 0;
  #asleep: 'frozen' | 'sleeps' | null = null;
  #isStopping = false;
  #deferred: (() => void)[] = [];
  #timers: (() => void)[] = [];
  #crashListeners: (() => void)[] = [];

  /** @param fallback the configuration to use until the log has one */
  constructor(id: NodeId, fallback: Configuration, environment: SimEnvironment) {
    this.id = id;
    this.#fallback = fallback;
    this.#environment = environment;
    this.disk = new SimDisk(environment.timeline, environment.random);
  }

  /** Whether it is running and not shutting down. */
  get isUp(): boolean {
    return this.isOn && !this.#isStopping;
  }
  get isOn(): boolean {
    return this.#replica !== null;
  }
  get isAwake(): boolean {
    return this.isOn && this.#asleep === null;
  }
  get format(): number {
    return this.#format;
  }
  /** Null while stopped. */
  get replica(): Replica | null {
    return this.#replica;
  }
  get view(): CoreView | null {
    return this.#replica?.status().core ?? null;
  }

  start(): void {
    if (this.isOn) return;
    const { timeline, network, random, rules, timing, onViolation, timestamp } = this.#environment;
    const boot = ++this.boots;
    this.#boot = nextBoot(this.#boot, `${this.id}.${boot}`);
    const storage = this.disk.open();
    const whenAwake = (work: () => void) => this.#whenAwake(boot, work);
    const links = network.links(
      {
        clusterId: 'cluster-1',
        epoch: 0,
        node: this.id,
        name: this.id,
        http: null,
        boot: this.#boot,
        peerAddress: { port: 7_100 },
        quitting: false,
      },
      this.#format,
      whenAwake,
    );
    const noop = () => undefined;
    let watcher: Watcher | undefined = undefined;
    const replica = new Replica({
      id: this.id,
      boot: this.#boot.nonce,
      knownBoots: this.#knownBoots,
      storage,
      restored: storage.opened,
      fallbackConfiguration: this.#fallback,
      transport: links,
      timing: { ...defaultTiming, ...timing },
      clock: {
        wall: () => 1_700_000_000_000 + timeline.now + this.wallOffset,
        monotonic: () => this.#now(),
        every: (ms, work) => this.#every(ms, work),
      },
      ...(timestamp && { timestamp: () => timestamp(this.id) }),
      random: random.next,
      on: {
        changes: (batch) => watcher?.changes(batch),
        reset: () => watcher?.reset(),
        status: noop,
        periodicTick: () => this.#registerIfDistrusted(replica),
        roster: noop,
        refused: noop,
        stalled: noop,
        up: (peer) => this.#voterManager?.markRestarted(peer),
        fatal: (cause) => {
          if (cause instanceof StorageError) this.crash();
          else if (cause instanceof ForkedError && this.exports !== null) this.#resync();
          else onViolation(cause);
        },
      },
    });
    this.#replica = replica;
    this.#voterManager = new VoterManager({
      self: this.id,
      view: () => replica.core,
      appliedTerm: () => replica.appliedTerm,
      roster: () => replica.roster,
      connected: () => links.connected(),
      stalled: (peer) => replica.peers.get(peer)?.stalled ?? false,
      damaged: (peer) => replica.peers.get(peer)?.damaged ?? false,
      reconfigure: (change) => replica.reconfigure(change),
      transferLeadership: (to) => replica.transferLeadership(to),
      sample: (online) => void replica.submit({ type: 'roster.recordPresence', online }).catch(noop),
      now: () => this.#now(),
      rules,
    });
    watcher = this.#environment.onBoot?.(this.id, {
      replica,
      whenAwake,
      now: () => this.#now(),
      every: (ms, work) => this.#every(ms, work),
      responsive: () => [...links.connected()].filter((peer) => network.isResponsive(peer)),
    });
    void replica.start();
    this.#every(VOTER_MANAGER_TICK_MS, () => this.#voterManager?.tick());
  }

  /** Kills the process if it runs, and restarts it with a newer data format. */
  update(format: number): void {
    this.crash();
    this.#format = format;
    convertDisk(this.disk, `${this.id}.${format}`);
    this.start();
  }

  /** Copies the data folder. Returns a function that puts the copy back while the workstation is off. */
  copyFolder(): () => void {
    const { writes, snapshot, damaged } = this.disk;
    const boot = this.#boot;
    const knownBoots = new Map(this.#knownBoots);
    return () => {
      Object.assign(this.disk, { writes, snapshot, damaged });
      this.#boot = boot;
      this.#knownBoots = knownBoots;
    };
  }

  /** @param state null to get it from `voter` */
  startEpoch(voter: NodeId, state: FrozenState | null): void {
    this.disk.reset({ term: state?.meta.term ?? 0, vote: null, commit: 0 }, state);
    this.#fallback = { voters: [voter], outgoing: [], learners: [] };
    this.start();
  }

  #resync(): void {
    this.crash();
    this.exports?.push(this.disk.state('all'));
    this.disk.reset({ ...this.disk.read().hardState, commit: 0 }, null);
    this.disk.damaged = true;
    this.start();
  }

  #registerIfDistrusted(replica: Replica): void {
    const { id } = this;
    if (!replica.status().rolledBack.includes(id)) return;
    if (this.exports === null) this.#environment.onViolation(new Error(`${id} was not rolled back`));
    const boot = { counter: this.#boot.counter, nonce: this.#boot.nonce };
    replica.submit({ type: 'roster.register', id, boot, addresses: [], http: null }).catch(() => undefined);
  }

  /** Stops abruptly, like a power loss or kill -9. */
  crash(): void {
    if (!this.isOn) return;
    this.#syncClock();
    this.#replica = null;
    this.#isStopping = false;
    this.#voterManager = null;
    this.#asleep = null;
    this.#deferred = [];
    for (const end of this.#timers.splice(0)) end();
    this.#environment.network.unplug(this.id);
    this.disk.crash();
    for (const listener of this.#crashListeners.splice(0)) listener();
  }

  /** Stops gracefully: steps down and finishes its writes. */
  shutDown(): void {
    const replica = this.#replica;
    if (replica === null || this.#asleep !== null) return;
    this.#isStopping = true;
    replica.stepDown();
    const boot = this.boots;
    void replica.stop().then(
      () => {
        if (this.boots === boot) this.crash();
      },
      () => undefined,
    );
  }

  /** `frozen`: paused without notice (SIGSTOP). `sleeps`: notified first, and its monotonic clock pauses. */
  sleep(how: 'frozen' | 'sleeps'): void {
    if (!this.isAwake) return;
    this.#syncClock();
    if (how === 'sleeps') this.#replica?.stepDown();
    this.#asleep = how;
  }

  wake(): void {
    const how = this.#asleep;
    if (how === null) return;
    this.#syncClock();
    this.#asleep = null;
    for (const work of this.#deferred.splice(0)) work();
    if (how === 'sleeps') this.#replica?.deferElection();
  }

  setClockRate(rate: number): void {
    this.#syncClock();
    this.rate = rate;
  }

  submit<C extends LogCommand>(command: C, key?: string): Promise<ResultFor<C>> {
    return this.#whileOn((replica) => replica.submit(command, { key }));
  }

  barrier(): Promise<void> {
    return this.#whileOn((replica) => replica.barrier());
  }

  #whileOn<T>(request: (replica: Replica) => Promise<T>): Promise<T> {
    const replica = this.#replica;
    if (replica === null || this.#asleep !== null)
      return Promise.reject(new NodeDownError('the computer is not running'));
    return new Promise<T>((resolve, reject) => {
      const onCrash = () => reject(new NodeDownError('the workstation crashed'));
      this.#crashListeners.push(onCrash);
      void request(replica)
        .then(resolve, reject)
        .finally(() => {
          this.#crashListeners = this.#crashListeners.filter((listener) => listener !== onCrash);
        });
    });
  }

  #now(): number {
    this.#syncClock();
    return this.#monotonic;
  }

  /** Advances the monotonic clock to the present at the current rate. */
  #syncClock(): void {
    const { now } = this.#environment.timeline;
    if (this.#asleep !== 'sleeps') this.#monotonic += (now - this.#asOf) * this.rate;
    this.#asOf = now;
  }

  #whenAwake(boot: number, work: () => void): void {
    if (boot !== this.boots || !this.isOn) return;
    if (this.#asleep === null) work();
    else this.#deferred.push(work);
  }

  /** Calls missed during sleep collapse into one. */
  #every(ms: number, work: () => void): () => void {
    const { timeline } = this.#environment;
    const boot = this.boots;
    const timer = { ended: false, isHeld: false };
    const call = () => {
      timer.isHeld = false;
      if (!timer.ended) work();
    };
    const schedule = () => timeline.after(ms / this.rate, fire);
    const fire = () => {
      if (timer.ended) return;
      schedule();
      if (timer.isHeld) return;
      timer.isHeld = true;
      this.#whenAwake(boot, call);
    };
    const end = () => {
      timer.ended = true;
    };
    schedule();
    this.#timers.push(end);
    return end;
  }
}
