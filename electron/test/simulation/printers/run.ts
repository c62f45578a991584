/** One seeded simulation of a shop with connected printers, whose owners crash, freeze and are cut off at every step. */
import {
  type CommandInput,
  CommandSchema,
  InternalCommand,
  isInternalCommand,
} from '../../../../shared/domain/commands.ts';
import type { LiveState } from '../../../../shared/domain/model.ts';
import { file } from '../../../../shared/domain/testing/files.ts';
import { defaultRules } from '../../../cluster/membership/policy/types.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import type { RunOptions } from '../../../cluster/raft/testing/run-options.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { IMITATED_KINDS } from '../../../printers/testing/memory-driver.ts';
import { bootstrapShop } from '../bootstrap.ts';
import { SimNetwork } from '../network.ts';
import { Timeline } from '../timeline.ts';
import type { SimEnvironment, SimWorkstation } from '../workstation.ts';
import { type HostEnvironment, PrinterHost, STEPS } from './host.ts';
import { checkRecords, checkStarts, PlateChecker } from './invariants.ts';
import type { Machine } from './machine.ts';
import { nextCommand, setUp, usePanel } from './operator.ts';

const FAULTS = ['crash', 'freeze', 'partition'] as const;
type Fault = (typeof FAULTS)[number];

/** Every fault at every step, as named in a run's counts. */
export const FAULT_POINTS = FAULTS.flatMap((fault) => STEPS.map((step) => `${fault} ${step}`));
/** Enough for one run to reach most fault points. */
export const DEFAULT_STEPS = 450;

const STEP_MS = 200;
const PRINTERS_PER_KIND = 2;
/** Longer than a new owner waits for a start. */
const LONG_OUTAGE_MS = 9_000;
const OUTAGES_MS = [100, 300, 500, 1_000, 1_500, 3_000, LONG_OUTAGE_MS];
const RECOVERY_TIMEOUT_MS = 120_000;

/**
 * Returns event counts by kind. `prints` counts those that PrintRaft really started.
 * @throws Violation, or a replica's error, at the first failure
 */
export function runPrinters(seed: number, options: RunOptions): Promise<Record<string, number>> {
  const run = new Run(seed, options);
  return run.timeline.withVirtualClock(() => run.run());
}

const parse = (input: CommandInput | InternalCommand) =>
  (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);

class Run {
  readonly timeline = new Timeline();
  readonly #options: RunOptions;
  readonly #random: Random;
  readonly #network: SimNetwork;
  readonly #shop: readonly SimWorkstation[];
  readonly #machines: readonly Machine[];
  readonly #counts: Record<string, number> = {};
  /** The machines whose operator is waiting for an answer. */
  readonly #waiting = new Set<Machine>();
  readonly #faulty = new Map<SimWorkstation, Fault>();
  /** Each fault point is used once before any is repeated. */
  #unusedPoints = new Set<string>();
  #isFaultDue = false;
  #failure: Error | null = null;

  constructor(seed: number, options: RunOptions) {
    const { timeline } = this;
    const random = new Random(seed);
    this.#options = options;
    this.#random = random;
    this.#network = new SimNetwork(timeline, random);
    this.#machines = IMITATED_KINDS.flatMap((kind) =>
      Array.from({ length: PRINTERS_PER_KIND }, (_, n) => ({
        id: `${kind}-${n}`,
        kind,
        printer: new SimulatedPrinter(),
        cutOff: new Set<string>(),
        panelRuns: new Set<number>(),
      })),
    );
    const onViolation = (cause: unknown) =>
      (this.#failure ??= cause instanceof Error ? cause : new Error(String(cause)));
    const hosts: HostEnvironment = {
      timeline,
      random,
      onViolation,
      machines: this.#machines,
      journals: new Map(),
      onStep: (node, step) => this.#onStep(node, step),
    };
    const onBoot: SimEnvironment['onBoot'] = (id, process) => {
      new PrinterHost(id, process, hosts);
      let plates = new PlateChecker(process.replica.shop);
      return {
        reset: () => (plates = new PlateChecker(process.replica.shop)),
        changes: ({ changes }) => {
          try {
            plates.check(changes);
          } catch (cause) {
            onViolation(cause);
          }
        },
      };
    };
    const ids = Array.from({ length: options.nodes ?? random.pick([3, 3, 4]) }, (_, n) => `w${n + 1}`);
    this.#shop = bootstrapShop(
      { voters: ids.slice(0, 3), outgoing: [], learners: ids.slice(3) },
      {
        timeline,
        network: this.#network,
        random,
        rules: defaultRules,
        timing: { snapshotCommands: 400 },
        onViolation,
        onBoot,
      },
    );
  }

  async run(): Promise<Record<string, number>> {
    const { steps, without } = this.#options;
    const random = this.#random;
    await this.#setUp();
    for (let step = 0; step < steps; step++) {
      // Overlapping faults, which can cost the majority, are rarer.
      this.#isFaultDue ||= random.chance(this.#faulty.size === 0 ? 0.6 : 0.02) && without?.has(step) !== true;
      if (random.chance(0.03)) this.#cutOffPrinter();
      for (const machine of this.#machines) usePanel(machine, random);
      await this.#step(() => true);
    }
    this.#isFaultDue = false;
    this.#machines.forEach(checkStarts);
    await this.#recover();
    this.#verify();
    return this.#counts;
  }

  async #setUp(): Promise<void> {
    for (const workstation of this.#shop) workstation.start();
    await this.#until('a leader', () => this.#shop.every(({ view }) => view?.leader));
    const first = this.#random.pick(this.#shop);
    const inputs = [file('gcode'), file('3mf', { format: '3mf' }), ...this.#machines.flatMap(setUp)];
    for (const input of inputs) {
      const answer = first.submit(parse(input));
      await this.timeline.run(50, () => undefined);
      const result = await answer;
      ensure(result.ok, () => `${input.type} was refused: ${JSON.stringify(result)}`);
    }
  }

  /** Without faults, every printer must complete another print and then come to rest. */
  async #recover(): Promise<void> {
    for (const { printer } of this.#machines) {
      printer.settings.ignoreStarts = false;
      printer.resume();
    }
    const isLevel = () => new Set(this.#shop.map(({ replica }) => replica?.appliedIndex)).size === 1;
    await this.#until('all workstations have caught up', () => this.#faulty.size === 0 && isLevel());
    const doneOn = ({ id }: Machine) => this.#state().jobs.get(id)?.done;
    const before = new Map(this.#machines.map((machine) => [machine, doneOn(machine)]));
    const isBehind = (machine: Machine) => doneOn(machine) === before.get(machine);
    await this.#until('another print on every printer', () => !this.#machines.some(isBehind), isBehind);
    const isIdle = () =>
      [...this.#state().printers.values()].every(
        ({ print, connection }) =>
          print === null && connection?.external === null && connection.owedFiles.length === 0,
      );
    await this.#until('all prints have ended and their files are deleted', () => isIdle() && isLevel());
  }

  async #until(
    description: string,
    isDone: () => boolean,
    wantsMore: (machine: Machine) => boolean = () => false,
  ): Promise<void> {
    const end = this.timeline.now + RECOVERY_TIMEOUT_MS;
    while (!isDone()) {
      ensure(this.timeline.now < end, () => `timed out without faults: ${description}`);
      await this.#step(wantsMore);
    }
  }

  async #step(wantsMore: (machine: Machine) => boolean): Promise<void> {
    for (const machine of this.#machines) {
      machine.printer.advance(STEP_MS);
      this.#operate(machine, wantsMore(machine));
    }
    await this.timeline.run(STEP_MS, () => undefined);
    if (this.#failure !== null) throw this.#failure;
  }

  #operate(machine: Machine, wantsMore: boolean): void {
    const workstation = this.#random.pick(this.#shop);
    if (this.#waiting.has(machine) || workstation.replica === null || !workstation.isAwake) return;
    const command = nextCommand(machine, workstation.replica.shop, this.#random, wantsMore);
    if (command === null) return;
    this.#waiting.add(machine);
    const giveUp = this.timeline.sleep(1_000);
    const answer = workstation.submit(parse(command)).then(
      ({ ok }) => ok && this.#count(command.type),
      () => undefined,
    );
    void Promise.race([answer, giveUp]).then(() => this.#waiting.delete(machine));
  }

  #onStep(node: string, step: string): void {
    if (!this.#isFaultDue) return;
    const victim = this.#shop.find(({ id }) => id === node);
    if (victim === undefined || this.#faulty.has(victim)) return;
    if (this.#unusedPoints.size === 0) this.#unusedPoints = new Set(FAULT_POINTS);
    const faults = FAULTS.filter((fault) => this.#unusedPoints.has(`${fault} ${step}`));
    if (faults.length === 0) return;
    const fault = this.#random.pick(faults);
    const isLateStart = fault === 'freeze' && step === 'before start' && this.#random.chance(0.5);
    const ms = isLateStart ? LONG_OUTAGE_MS : this.#random.pick(OUTAGES_MS);
    this.#isFaultDue = false;
    this.#unusedPoints.delete(`${fault} ${step}`);
    this.#count(`${fault} ${step}`);
    this.#options.trace?.(`${Math.round(this.timeline.now)} ${fault} ${step}: ${node} for ${ms} ms`);
    this.#faulty.set(victim, fault);
    if (fault === 'crash') victim.crash();
    else if (fault === 'freeze') victim.sleep(this.#random.pick(['frozen', 'sleeps']));
    else this.#applyPartitions();
    this.timeline.after(ms, () => {
      this.#faulty.delete(victim);
      victim.wake();
      victim.start();
      this.#applyPartitions();
    });
  }

  /** A partitioned workstation still reaches the printers, which is the dangerous case. */
  #applyPartitions(): void {
    this.#network.heal();
    for (const [{ id }, fault] of this.#faulty)
      for (const other of this.#shop)
        if (fault === 'partition' && other.id !== id) this.#network.cutBoth(id, other.id);
  }

  #cutOffPrinter(): void {
    const { cutOff } = this.#random.pick(this.#machines);
    for (const { id } of this.#shop) if (this.#random.chance(0.6)) cutOff.add(id);
    this.timeline.after(this.#random.pick(OUTAGES_MS), () => cutOff.clear());
  }

  #verify(): void {
    const digests = new Set(this.#shop.map(({ replica }) => replica?.status().digest));
    ensure(digests.size === 1, () => 'the final state differs between workstations');
    const shop = this.#state();
    const prints = [...shop.prints.values()];
    ensure(prints.length >= (this.#counts['job.start'] ?? 0), () => 'prints are missing from the records');
    for (const machine of this.#machines) {
      checkStarts(machine);
      checkRecords(
        machine,
        prints.filter(({ printer }) => printer === machine.id),
        shop,
      );
      const { history, starts } = machine.printer;
      this.#count('prints', history.length - machine.panelRuns.size);
      this.#count('prints from the panel', machine.panelRuns.size);
      this.#count(
        'late starts without a file',
        starts.filter(({ result }) => result === 'fileMissing').length,
      );
    }
  }

  #state(): LiveState {
    const shop = this.#shop[0]?.replica?.shop;
    if (shop === undefined) throw new Error('The first workstation is down.');
    return shop;
  }

  #count(kind: string, count = 1): void {
    this.#counts[kind] = (this.#counts[kind] ?? 0) + count;
  }
}
