/**
 * One seeded simulation of a whole shop with real replicas, sessions, records and voter policy. Checks safety
 * under random faults, then liveness after healing. The seed determines everything, so failures are
 * reproducible.
 */
import { defaultRules, type PolicyRules } from '../../cluster/membership/policy/types.ts';
import { Random } from '../../cluster/raft/testing/random.ts';
import type { RunOptions } from '../../cluster/raft/testing/run-options.ts';
import { ensure } from '../../cluster/raft/testing/violation.ts';
import type { Timing } from '../../cluster/replica/replica.ts';
import { checkLinearizability } from '../support/linearizability/check.ts';
import { REGISTERS as MODEL } from '../support/linearizability/model.ts';
import { injectFault, drawWeights, type Fault, type Weights, type World } from './faults.ts';
import { bootstrapShop } from './bootstrap.ts';
import { type Disaster, recover, rollBack } from './disasters.ts';
import { SimNetwork } from './network.ts';
import { type Counts, SimClients } from './clients.ts';
import { Timeline } from './timeline.ts';
import { InvariantChecker } from './invariants.ts';
import { formatWithMajority } from './updates.ts';
import type { SimWorkstation } from './workstation.ts';

export type ShopRunResult = Readonly<{
  /** Virtual ms. */
  time: number;
  faults: ReadonlyMap<Fault | Disaster | 'message lost' | 'message doubled', number>;
  counts: Counts;
  leaders: number;
  committed: number;
  configurations: number;
  messages: number;
}>;

/** Interval between possible faults. */
const STEP_MS = 200;
/** Time limit for each recovery condition after healing. */
const RECOVERY_TIMEOUT_MS = 30_000;
/** Production rules, but an unresponsive voter is replaced ten times sooner. */
const RULES: PolicyRules = {
  ...defaultRules,
  grace: 1_000,
  silent: 6_000,
  stable: 1_000,
  maxStable: 60_000,
  lag: 16,
};
const CLIENTS = 2;
/** Every nth seed has disks that may be slower than an election timeout, even after healing. */
const SLOW_EVERY = 5;
const SLOW_SYNCS_MS = [0, 0, 300, 700, 1_800];

/** How a run ends, by seed. */
const DISASTERS = ['recovery', 'rollback', null, 'rollback'] as const;

/** @throws Violation, or a replica's error, at the first failure */
export async function runShop(seed: number, options: RunOptions): Promise<ShopRunResult> {
  const run = new Run(seed, options);
  return run.timeline.withVirtualClock(() => run.run());
}

/** Like `runShop`, while the workstations are updated to new data formats in any order. */
export async function runUpdate(seed: number, options: RunOptions): Promise<ShopRunResult> {
  const run = new Run(seed, options);
  return await run.timeline.withVirtualClock(() => run.runUpdate());
}

class Run {
  readonly timeline = new Timeline();
  readonly #seed: number;
  readonly #options: RunOptions;
  readonly #random: Random;
  readonly #network: SimNetwork;
  #shop: readonly SimWorkstation[];
  readonly #clients: SimClients;
  #invariants: InvariantChecker | null = null;
  #step = 0;
  readonly #faults = new Map<Fault | Disaster | 'message lost' | 'message doubled', number>();
  #failure: unknown = null;

  constructor(seed: number, options: RunOptions) {
    this.#seed = seed;
    this.#options = options;
    this.#random = new Random(seed);
    const random = this.#random;
    this.#network = new SimNetwork(this.timeline, random);
    const size = options.nodes ?? random.pick([1, 2, 3, 3, 3, 4, 5, 5]);
    const ids = Array.from({ length: size }, (_, n) => `w${n + 1}`);
    const voters = ids.slice(0, random.pick([1, 3, 3, size]));
    const configuration = { voters, outgoing: [], learners: ids.filter((id) => !voters.includes(id)) };
    const timing: Partial<Timing> = {
      digestEntries: 16,
      snapshotCommands: random.pick([20, 60, 10_000]),
      keepBehindSnapshot: random.pick([0, 0, 10]),
      catchUpBytes: random.pick([0, 10_000, 1_000_000]),
    };
    const onViolation = (cause: unknown) => (this.#failure ??= cause);
    const environment = {
      timeline: this.timeline,
      network: this.#network,
      random,
      rules: RULES,
      timing,
      onViolation,
    };
    this.#shop = bootstrapShop(configuration, environment);
    this.#clients = new SimClients(this.timeline, random, this.#shop);
    for (const { disk } of this.#shop) {
      disk.latency = random.pick([1, 3, 30, 100]);
      if (seed % SLOW_EVERY === 0) disk.syncMs = random.pick(SLOW_SYNCS_MS);
    }
  }

  async run(): Promise<ShopRunResult> {
    const invariants = await this.#open();
    const weights = drawWeights(this.#random);
    await this.#runFaults(weights, this.#options.steps);
    await this.#heal();
    this.#verify();
    const disaster = DISASTERS[this.#seed % DISASTERS.length] ?? null;
    if (disaster !== null) await this.#runDisaster(disaster, weights);
    return this.#result(invariants);
  }

  async runUpdate(): Promise<ShopRunResult> {
    const invariants = await this.#open();
    const weights = { ...drawWeights(this.#random), update: this.#random.pick([1, 2, 4]) };
    await this.#runFaults(weights, this.#options.steps);
    await this.#endFaults();
    await this.#finishUpdate();
    await this.#settle();
    this.#verify();
    return this.#result(invariants);
  }

  async #open(): Promise<InvariantChecker> {
    const invariants = new InvariantChecker(RULES);
    this.#invariants = invariants;
    for (const workstation of this.#shop) workstation.start();
    const [first] = this.#shop;
    if (first !== undefined) await this.#until('the shop is set up', this.#clients.setUp(first));
    this.#startClients();
    return invariants;
  }

  /** Updates the rest one by one. Before each, the shop must work if a majority of its voters has one format. */
  async #finishUpdate(): Promise<void> {
    const shop = this.#shop;
    const newest = Math.max(...shop.map(({ format }) => format));
    const behind = () => shop.filter(({ format }) => format < newest);
    while (behind().length > 0) {
      await this.#until('a leader in the format of the majority', () => {
        const format = formatWithMajority(shop);
        return (
          format === undefined ||
          shop.some((workstation) => workstation.format === format && isLeader(workstation))
        );
      });
      const next = this.#random.pick(behind());
      this.#options.trace?.(`${Math.round(this.timeline.now)} update: ${next.id} to ${newest}`);
      next.update(newest);
    }
  }

  /** Comes last, because linearizability and Raft's invariants do not hold across a disaster. */
  async #runDisaster(disaster: Disaster, weights: Weights): Promise<void> {
    this.#options.trace?.(`${this.timeline.now} ${disaster}`);
    this.#faults.set(disaster, 1);
    this.#invariants = null;
    this.#startClients();
    const start = this.#random.pick([0, weights.start]);
    await (disaster === 'rollback' ? rollBack : recover)({
      shop: this.#shop,
      random: this.#random,
      work: () => this.#runFaults({ ...weights, start, damage: 0 }, this.#options.steps / 10),
      continueWith: (survivors) => {
        this.#shop = survivors;
        this.#invariants = new InvariantChecker(RULES);
      },
      heal: () => this.#heal(),
    });
    this.#verifyDigests();
  }

  #startClients(): void {
    this.#shop.forEach((workstation, n) => {
      for (let client = 0; client < CLIENTS; client++)
        this.#clients.startClient(n * CLIENTS + client, workstation);
    });
  }

  async #runFaults(weights: Weights, steps: number): Promise<void> {
    const { without, trace } = this.#options;
    const random = this.#random;
    this.#network.loss = random.pick([0, 0, 0.01, 0.1]);
    this.#network.duplication = random.pick([0, 0, 0.05, 0.2]);
    this.#network.delay = random.pick([0, 2, 20, 150]);
    this.#network.stragglers = random.pick([0, 0, 0.01, 0.05]);
    for (let n = 0; n < steps; n++) {
      const step = this.#step++;
      // Each step has its own generator, so omitting one fault does not change the others.
      const stepRandom = new Random(Math.imul(this.#seed, 1_000_003) + step);
      const fault = stepRandom.weighted(weights);
      if (without?.has(step) !== true) this.#injectFault(fault, stepRandom, trace);
      await this.#advance(STEP_MS);
    }
  }

  #injectFault(fault: Fault, random: Random, trace: RunOptions['trace']): void {
    const world: World = { shop: this.#shop, network: this.#network, random };
    const description = injectFault(world, fault);
    if (description === null) return;
    trace?.(`${Math.round(this.timeline.now)} ${fault}: ${description}`);
    this.#faults.set(fault, (this.#faults.get(fault) ?? 0) + 1);
  }

  async #advance(ms: number): Promise<void> {
    await this.timeline.run(ms, () => this.#invariants?.check(this.#shop));
    if (this.#failure !== null) throw asError(this.#failure);
  }

  async #until(
    description: string,
    done: Promise<void> | (() => boolean),
    limit = RECOVERY_TIMEOUT_MS,
  ): Promise<void> {
    let isDone = false;
    if (typeof done !== 'function')
      void done.then(
        () => (isDone = true),
        (cause: unknown) => (this.#failure ??= cause),
      );
    const end = this.timeline.now + limit;
    while (!(typeof done === 'function' ? done() : isDone)) {
      ensure(this.timeline.now < end, () => `timed out after ${limit} ms without faults: ${description}`);
      await this.#advance(50);
    }
  }

  async #heal(): Promise<void> {
    await this.#endFaults();
    await this.#settle();
  }

  async #endFaults(): Promise<void> {
    this.#options.trace?.(`${this.timeline.now} healed`);
    const { loss, duplication } = this.#network;
    if (loss > 0) this.#faults.set('message lost', this.#network.lost);
    if (duplication > 0) this.#faults.set('message doubled', this.#network.duplicated);
    Object.assign(this.#network, { loss: 0, duplication: 0, delay: 2, stragglers: 0 });
    this.#network.heal();
    for (const workstation of this.#shop) {
      workstation.disk.heal();
      // Liveness, unlike safety, depends on timing (Raft §5.6): no timeout tolerates a clock four times as
      // fast as the leader's.
      workstation.setClockRate(Math.min(Math.max(workstation.rate, 0.9), 1.1));
      workstation.wake();
      workstation.start();
    }
    await this.#until('all workstations are running', () => {
      for (const workstation of this.#shop) workstation.start();
      return this.#shop.every(({ isUp }) => isUp);
    });
  }

  async #settle(): Promise<void> {
    await this.#until('a leader', () => this.#shop.some(isLeader));
    this.#clients.stop();
    await this.#until('all requests have completed', () => this.#clients.waiting === 0);
    const wanted = Math.min(3, this.#shop.length < 3 ? 1 : 3);
    const votes = () =>
      this.#shop.find(({ view }) => view?.role === 'leader')?.view?.configuration.voters.length ?? 0;
    await this.#until('the target voter count is reached', () => votes() >= wanted, 2 * RECOVERY_TIMEOUT_MS);
    const applied = () => new Set(this.#shop.map(({ replica }) => replica?.appliedIndex));
    const last = () => Math.max(...this.#shop.map(({ view }) => view?.lastIndex ?? 0));
    const equal = () => applied().size === 1 && applied().has(last());
    await this.#until('equal logs, all of them applied', equal);
    await this.#until('all damaged logs are repaired', () => this.#shop.every(({ disk }) => !disk.damaged));
    // Repair needs a leadership transfer, which outlasts the read timeout on slow disks.
    // A follower may then need a snapshot, and rightly refuses reads until it has that.
    await this.#until('a stable leader', () => hasStableLeader(this.#shop) && equal());
    for (const workstation of this.#shop)
      await this.#until('a read on every workstation', workstation.barrier());
    await this.#until('equal logs again', equal);
  }

  #verifyDigests(): void {
    const digests = this.#shop.map(({ replica }) => replica?.status().digest);
    ensure(new Set(digests).size === 1, () => `the final state differs between workstations`);
  }

  /** Checks the final state against the results that clients received. */
  #verify(): void {
    this.#verifyDigests();
    for (const { id, replica } of this.#shop) {
      const models = [...(replica?.shop.printers.values() ?? [])].map(({ model }) => model);
      for (const [model, expected] of this.#clients.added) {
        const times = models.filter((otherModel) => otherModel === model).length;
        ensure(times <= 1, () => `${model} was added ${times} times on ${id}`);
        ensure(expected !== 'once' || times === 1, () => `${model} was acknowledged but is missing on ${id}`);
        ensure(expected !== 'never' || times === 0, () => `${model} was refused but exists on ${id}`);
      }
    }
    const verdict = checkLinearizability(MODEL, this.#clients.recorder.history);
    ensure(
      verdict.kind === 'linearizable',
      () => `the history is not linearizable: ${JSON.stringify(verdict)}`,
    );
  }

  #result({ leaders, committed, configurations }: InvariantChecker): ShopRunResult {
    return {
      time: this.timeline.now,
      faults: this.#faults,
      counts: this.#clients.counts,
      leaders: leaders.size,
      committed,
      configurations: configurations.size,
      messages: this.#network.delivered,
    };
  }
}

const isLeader = ({ view }: SimWorkstation): boolean => view?.role === 'leader' && view.committedInTerm;

/**
 * Whether all nodes follow a leader that is not transferring leadership and knows of no damage that would
 * make it.
 */
function hasStableLeader(shop: readonly SimWorkstation[]): boolean {
  const leader = shop.find(isLeader);
  if (leader?.view?.transferringTo !== null) return false;
  return shop.every(
    ({ id, view }) => view?.leader === leader.id && leader.replica?.peers.get(id)?.damaged !== true,
  );
}

const asError = (cause: unknown): Error => (cause instanceof Error ? cause : new Error(String(cause)));
