/**
 * One seeded simulation of a shop with connected printers. Their owners crash, freeze and are cut off at every step, and
 * people change the printers without saying so.
 */
import {
  type CommandInput,
  CommandSchema,
  InternalCommand,
  isInternalCommand,
} from '../../../../shared/domain/commands.ts';
import type { LiveState } from '../../../../shared/domain/model.ts';
import { MAX_UNOBSERVED_MS } from '../../../../shared/domain/dispatch/rules.ts';
import { usageQuestions } from '../../../../shared/domain/prints/questions.ts';
import { token } from '../../../../shared/domain/testing/people.ts';
import { settingsOf } from '../../../../shared/domain/settings/schema.ts';
import { defaultRules } from '../../../cluster/membership/policy/types.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import type { RunOptions } from '../../../cluster/raft/testing/run-options.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { bootstrapShop } from '../bootstrap.ts';
import { SimNetwork } from '../network.ts';
import { Timeline } from '../timeline.ts';
import type { SimEnvironment, SimWorkstation } from '../workstation.ts';
import { createJobs, createSpool, newStock } from './catalogue.ts';
import { disturb, type Floor, LONG_OUTAGE_MS, usePanel } from './disturbances.ts';
import { type Computer, type HostEnvironment, PrinterHost, STEPS } from './host.ts';
import { checkOutcomes, checkStarts, PlateChecker } from './invariants.ts';
import { buildsOf, Machine, TIME_SCALE } from './machine.ts';
import { type Mood, nextRequest, type Request, setUp } from './operator.ts';
import { BEFORE_OFF, installPlugs, isLeftAlone, requestWhileOff, setUpPlug, usePlug } from './power.ts';
import { SpoolmanClient } from './spoolman-client.ts';
import { checkUsage } from './usage-checker.ts';
import { evidenceOf } from './usage-evidence.ts';

const FAULTS = ['crash', 'freeze', 'partition'] as const;
type Fault = (typeof FAULTS)[number];

/** Every fault at every step, as named in a run's counts. */
export const FAULT_POINTS = FAULTS.flatMap((fault) => STEPS.map((step) => `${fault} ${step}`));
/** Enough for one run to reach most fault points. */
export const DEFAULT_STEPS = 450;

const STEP_MS = 200;
const MANUAL_PRINTERS = ['twin-1', 'prusa-1'];
const BLACKOUT_EVERY_STEPS = 300;
/** A gap is timed from when the status goes stale, and noticed on a tick. */
const LAPSE_MS = MAX_UNOBSERVED_MS + 10_000;
const DAY_MS = 86_400_000;
/** None is as long as an outage, which it would hide. */
const CLOCK_ERRORS_MS = [
  -50 * 365 * DAY_MS,
  -DAY_MS,
  -240_000,
  -10_000,
  10_000,
  240_000,
  DAY_MS,
  730 * DAY_MS,
];
const OUTAGES_MS = [100, 300, 500, 1_000, 1_500, 3_000, LONG_OUTAGE_MS];
/** When in a long outage people start prints, and on what share of the printers. */
const OUTAGE_PRINTS = [
  [0.25, 'panel print', 0.4],
  [0.5, 'hidden print', 0.6],
  [0.7, 'panel print', 0.2],
] as const;
const RECOVERY_TIMEOUT_MS = 120_000;
/** Long enough for a failed reading of a history or a file to be tried again. */
const REST_MS = 4_000;
/** For one print without faults. */
const MAX_ENTRIES = 30;

/** In a `calm` run, nothing fails. People still use the printers without saying so. */
type Options = RunOptions & Readonly<{ calm?: boolean }>;

/**
 * Even seeds have one workstation, and every third has smart plugs unless it is calm. Returns event counts by kind. `prints` counts those that PrintRaft really started.
 * @throws Violation, or a replica's error, at the first failure
 */
export function runPrinters(seed: number, options: Options): Promise<Record<string, number>> {
  const run = new Run(seed, options);
  return run.timeline.withVirtualClock(() => run.run());
}

const SET_UP_ROUNDS = 5;

const parse = (input: CommandInput | InternalCommand) =>
  (isInternalCommand(input) ? InternalCommand : CommandSchema).parse(input);

class Run {
  readonly timeline = new Timeline();
  readonly #options: Options;
  readonly #random: Random;
  readonly #network: SimNetwork;
  readonly #shop: readonly SimWorkstation[];
  readonly #machines: readonly Machine[];
  readonly #counts: Record<string, number> = {};
  readonly #floor: Floor;
  readonly #computers = new Map<string, Computer>();
  readonly #faulty = new Map<SimWorkstation, Fault>();
  readonly #clients: readonly SpoolmanClient[];
  readonly #freezes: { from: number; to: number }[] = [];
  /** Each fault point is used once before any is repeated. */
  #unusedPoints = new Set<string>();
  #isFaultDue = false;
  #isBlackoutDue = false;
  #isCalm = true;
  #requests = 0;
  #failure: Error | null = null;

  constructor(seed: number, options: Options) {
    const { timeline } = this;
    const random = new Random(seed);
    this.#options = options;
    this.#random = random;
    this.#network = new SimNetwork(timeline, random);
    this.#machines = buildsOf(seed).map((build) => new Machine(build));
    this.#machines.forEach(evidenceOf);
    if (seed % 3 === 0 && options.calm !== true) installPlugs(this.#machines);
    this.#floor = {
      ...{ timeline, random, machines: this.#machines, shelf: newStock() },
      hasFaults: options.calm !== true,
      count: (kind, detail = '') => {
        this.#count(kind);
        this.#trace(`${kind} ${detail}`);
      },
    };
    this.#clients = this.#machines
      .filter(({ build }) => build.spoolman)
      .map(
        (machine) => new SpoolmanClient(machine, this.#floor, (command) => this.#report(machine, command)),
      );
    const onViolation = (cause: unknown) =>
      (this.#failure ??= cause instanceof Error ? cause : new Error(String(cause)));
    const hosts: HostEnvironment = {
      ...this.#floor,
      onViolation,
      computer: (node) => this.#computer(node),
      onEntry: (node, command) => this.#onEntry(node, command),
      onStep: (node, step, machine) => this.#onStep(node, step, machine),
    };
    const onBoot: SimEnvironment['onBoot'] = (id, process) => {
      const { dispatcher } = new PrinterHost(id, process, hosts);
      let plates = new PlateChecker(process.replica.shop);
      return {
        reset: () => {
          dispatcher.invalidate();
          plates = new PlateChecker(process.replica.shop);
        },
        changes: ({ changes }) => {
          if (changes.length > 0) dispatcher.invalidate();
          for (const { table, entity } of options.trace && id === 'w1' ? changes : [])
            if (table === 'spools' && entity) this.#trace(`${entity.id} has ${entity.remainingMg} mg`);
          try {
            plates.check(changes);
          } catch (cause) {
            onViolation(cause);
          }
        },
      };
    };
    const nodes = options.nodes ?? (seed % 2 === 0 ? 1 : random.pick([3, 3, 4]));
    const ids = Array.from({ length: nodes }, (_, n) => `w${n + 1}`);
    this.#shop = bootstrapShop(
      { voters: ids.slice(0, 3), outgoing: [], learners: ids.slice(3) },
      {
        timeline,
        network: this.#network,
        random,
        rules: defaultRules,
        timing: { snapshotCommands: 1_000 },
        onViolation,
        onBoot,
        timestamp: (node) => this.#computer(node).host?.clock.now() ?? 0,
      },
    );
  }

  async run(): Promise<Record<string, number>> {
    const { steps, without } = this.#options;
    const random = this.#random;
    await this.#setUp();
    const { hasFaults } = this.#floor;
    this.#isCalm = !hasFaults;
    for (let step = 0; step < steps; step++) {
      // Faults that can cost the majority are rarer.
      const faultChance = this.#faulty.size === 0 && this.#shop.length > 1 ? 0.6 : 0.015;
      this.#isFaultDue ||= random.chance(faultChance) && without?.has(step) !== true;
      if (hasFaults && random.chance(0.03)) this.#cutOffPrinter();
      if (hasFaults && random.chance(0.015)) this.#setClockWrong();
      this.#isBlackoutDue ||= step % BLACKOUT_EVERY_STEPS === BLACKOUT_EVERY_STEPS / 10;
      for (const machine of this.#machines) {
        usePanel(machine, this.#floor);
        if (random.chance(0.02)) disturb(machine, this.#floor);
      }
      await this.#step(() => 'busy');
      if (step % 10 === 0) this.#machines.forEach(checkStarts);
    }
    this.#isCalm = true;
    await this.#recover();
    this.#verify();
    return this.#counts;
  }

  async #setUp(): Promise<void> {
    for (const workstation of this.#shop) workstation.start();
    await this.#until('a leader', () => this.#shop.every(({ view }) => view?.leader));
    const first = this.#random.pick(this.#shop);
    const spools = this.#floor.shelf.map(createSpool);
    const printers = this.#machines.flatMap((machine) =>
      setUp(machine, this.#floor, !MANUAL_PRINTERS.includes(machine.id)),
    );
    const tokens = this.#machines.flatMap(({ id, build }) =>
      build.spoolman ? { ...token(id, 'spoolman'), ...(build.spoolman === 'named' && { printer: id }) } : [],
    );
    let inputs = [...spools, ...createJobs(), ...printers, ...tokens, ...this.#machines.flatMap(setUpPlug)];
    // The network may reorder commands that a follower forwards at once, so those that came too early are sent again.
    for (let round = 0; inputs.length > 0; round++) {
      ensure(round < SET_UP_ROUNDS, () => `${inputs[0]?.type} was refused`);
      const pending = Promise.all(inputs.map((input) => first.submit(parse(input))));
      await this.timeline.run(1_000, () => undefined);
      const answers = await pending;
      inputs = inputs.filter((_, n) => answers[n]?.ok !== true);
    }
    const isIdentified = ({ id }: Machine) => this.#state().printers.get(id)?.connection?.identified;
    await this.#until('all printers have answered', () => this.#machines.every(isIdentified));
    // A history's entries from the first seconds count as older than the connection.
    await this.#rest(1_200);
  }

  /** Once left in peace, every printer must complete another print, by itself if it is automatic, and come to rest. */
  async #recover(): Promise<void> {
    for (const { printer } of this.#machines) printer.settings.ignoreStarts = false;
    const isLevel = () => new Set(this.#shop.map(({ replica }) => replica?.appliedIndex)).size === 1;
    await this.#until('all workstations have caught up', () => this.#faulty.size === 0 && isLevel());
    const before = new Map(this.#machines.map((machine) => [machine, machine.printer.history.length]));
    const isBehind = (machine: Machine) =>
      !machine.printer.history.slice(before.get(machine)).some(({ state }) => state === 'done');
    await this.#until(
      'another print on every printer',
      () => !this.#machines.some(isBehind),
      (machine) => (isBehind(machine) ? 'careful' : 'idle'),
    );
    const pause = { command: { type: 'dispatch.pause', paused: true } } as const;
    void this.#ask(pause);
    await this.#until('dispatch is paused', () => settingsOf(this.#state()).dispatchPaused);
    const isIdle = () =>
      [...this.#state().printers.values()].every(
        ({ print, connection }) =>
          print === null && connection?.external === null && connection.owedFiles.length === 0,
      ) &&
      !this.#machines.some(({ isAttended, printer }) => isAttended || printer.active !== null) &&
      this.#clients.every((client) => client.isIdle);
    await this.#until('all prints have ended and their files are deleted', () => isIdle() && isLevel());
    await this.#rest(REST_MS);
    await this.#until('the books are closed', () => isIdle() && isLevel());
  }

  #rest(ms: number): Promise<void> {
    const end = this.timeline.now + ms;
    return this.#until('some time has passed', () => this.timeline.now >= end);
  }

  async #until(
    description: string,
    isDone: () => boolean,
    moodOf: (machine: Machine) => Mood = () => 'idle',
  ): Promise<void> {
    const end = this.timeline.now + RECOVERY_TIMEOUT_MS;
    while (!isDone()) {
      ensure(this.timeline.now < end, () => `timed out without faults: ${description}`);
      await this.#step(moodOf);
    }
  }

  async #step(moodOf: (machine: Machine) => Mood): Promise<void> {
    for (const machine of this.#machines) {
      const { printer, observedAt, vouchedAt } = machine;
      if (printer.now - Math.max(observedAt, vouchedAt) > LAPSE_MS) machine.lapsedAt = printer.now;
      machine.advance(STEP_MS * TIME_SCALE, this.#floor.shelf);
      if (this.#isCalm) printer.resume();
      this.#usePlug(machine);
      this.#operate(machine, moodOf(machine));
    }
    for (const client of this.#clients) client.step(!this.#isCalm);
    // A lone clock that was put right contradicts the log, and the screen asks about it.
    for (const { host, clockErrorMs } of this.#computers.values())
      if (this.#shop.length === 1 && Math.abs(clockErrorMs) < DAY_MS / 2 && !host?.clock.isPlausible)
        host?.clock.confirm();
    await this.timeline.run(STEP_MS, () => undefined);
    if (this.#failure !== null) throw this.#failure;
  }

  #usePlug(machine: Machine): void {
    const shops = this.#shop.flatMap(({ replica }) => replica?.shop ?? []);
    const setPower = (on: boolean) => this.#computers.forEach(({ host }) => host?.setPower(machine, on));
    usePlug(machine, this.#floor, shops, { isCalm: this.#isCalm, ms: STEP_MS * TIME_SCALE, setPower });
  }

  #operate(machine: Machine, mood: Mood): void {
    const workstation = this.#random.pick(this.#shop);
    if (machine.isAttended || workstation.replica === null || !workstation.isAwake) return;
    const request = (isLeftAlone(machine) ? requestWhileOff : nextRequest)(
      machine,
      workstation.replica.shop,
      this.#floor,
      mood,
    );
    if (request === null) return;
    machine.isAttended = true;
    this.#countEntry(machine.id);
    void this.#ask(request).then(() => (machine.isAttended = false));
  }

  /** Repeats a request with one idempotency key until it is answered, so that none can take effect later. */
  async #ask({ command, onAnswer }: Request): Promise<void> {
    const key = `request-${++this.#requests}`;
    for (;;) {
      const awake = this.#shop.filter(({ isAwake }) => isAwake);
      const giveUp = this.timeline.sleep(400);
      const answer = awake.length > 0 && this.#random.pick(awake).submit(parse(command), key);
      const result = await Promise.race([giveUp, answer ? answer.catch(() => giveUp) : giveUp]);
      if (!result) continue;
      if (result.ok) this.#count(command.type);
      this.#trace(`${JSON.stringify(command)} ${result.ok ? '' : JSON.stringify(result.refusal)}`);
      onAnswer?.(result.ok);
      return;
    }
  }

  /** Sends a Spoolman report once, as its HTTP route would. */
  async #report({ id: name }: Machine, command: InternalCommand): Promise<boolean | null> {
    const { replica, isAwake } = this.#random.pick(this.#shop);
    const id = [...(replica?.shop.tokens.values() ?? [])].find((one) => one.name === name)?.id;
    if (replica === null || !isAwake || id === undefined || replica.core.leader === null) return false;
    const answer = replica.submit(parse(command), { principal: { kind: 'token', id } });
    const result = await Promise.race([this.timeline.sleep(400), answer.catch(() => undefined)]);
    this.#count('entries for Spoolman reports');
    this.#trace(`${name} reports ${JSON.stringify([command, result])}`);
    if (result) ensure(result.ok, () => `a Spoolman report was refused: ${JSON.stringify(result)}`);
    return result ? true : null;
  }

  #onEntry(node: string, command: InternalCommand): void {
    const shop = this.#shop.find(({ id }) => id === node)?.replica?.shop;
    const print = 'print' in command ? shop?.prints.get(command.print ?? '') : undefined;
    const printer = print?.printer ?? ('printer' in command ? command.printer : undefined);
    if (command.type === 'printer.wake') this.#count(command.type);
    if (command.type === 'printer.observe') this.#count('entries for leases');
    else this.#countEntry(printer ?? '');
    if (this.#options.trace && command.type !== 'printer.observe')
      this.#trace(`${node} ${printer} ${JSON.stringify(command)}`);
  }

  #countEntry(printer: string): void {
    this.#count('entries');
    this.#machines.find(({ id }) => id === printer)?.countEntries(1);
  }

  #noteFreeze(ms: number): void {
    const from = this.#machines[0]?.printer.now ?? 0;
    this.#freezes.push({ from, to: from + (ms + STEP_MS) * TIME_SCALE });
  }

  #onStep(node: string, step: string, machine?: Machine): void {
    if (this.#isCalm) return;
    if (machine !== undefined && (step === 'before upload' || step === 'after upload')) {
      if (this.#isBlackoutDue && this.#faulty.size === 0 && !machine.isAttended) return this.#blackOut();
      const hazard = this.#random.chance(0.12) ? disturb(machine, this.#floor) : null;
      if (hazard !== null) this.#count(`${hazard} during a start`);
    }
    if (step === BEFORE_OFF) return this.#interruptSwitch(node);
    if (!this.#isFaultDue || this.#isBlackoutDue) return;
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
    if (this.#shop.length > 1) this.#count(`${fault} ${step}`);
    this.#trace(`${fault} ${step}: ${node} for ${ms} ms`);
    this.#strike(victim, fault, ms);
  }

  /** The longest fault outlasts the time for which a request that was not confirmed blocks the printer. */
  #interruptSwitch(node: string): void {
    const random = this.#random;
    const victim = this.#shop.find(({ id }) => id === node);
    if (victim === undefined || this.#faulty.has(victim) || !random.chance(0.3)) return;
    const [fault, ms] = [random.pick(FAULTS), random.pick([300, 3_000, 2 * LONG_OUTAGE_MS])];
    this.#floor.count(`${fault} ${BEFORE_OFF}`, `${node} for ${ms} ms`);
    this.#strike(victim, fault, ms);
  }

  #strike(victim: SimWorkstation, fault: Fault, ms: number): void {
    this.#faulty.set(victim, fault);
    if (fault === 'freeze') this.#noteFreeze(ms);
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

  /** Stops every workstation for longer than a lease, while people go on using the printers. */
  #blackOut(): void {
    const { timeline } = this;
    const random = this.#random;
    const how = random.pick(['quit', 'frozen', 'without power', 'with stopped clocks'] as const);
    this.#isBlackoutDue = false;
    this.#floor.count('long outage', how);
    for (const workstation of this.#shop) {
      this.#faulty.set(workstation, how === 'frozen' ? 'freeze' : 'crash');
      if (how === 'frozen') workstation.sleep('frozen');
      else workstation.crash();
    }
    if (how === 'frozen') this.#noteFreeze(LONG_OUTAGE_MS);
    for (const [share, hazard, chance] of OUTAGE_PRINTS)
      timeline.after(share * LONG_OUTAGE_MS, () => {
        for (const machine of this.#machines)
          if (random.chance(chance) && disturb(machine, this.#floor, hazard))
            this.#count('print during an outage');
      });
    timeline.after(LONG_OUTAGE_MS, () => {
      this.#faulty.clear();
      for (const workstation of this.#shop) {
        const computer = this.#computer(workstation.id);
        if (how.startsWith('with')) computer.bootedAt = timeline.now;
        // A computer without a battery goes on from the last time that it saved.
        if (how === 'with stopped clocks') computer.clockErrorMs -= LONG_OUTAGE_MS * TIME_SCALE;
        workstation.wake();
        workstation.start();
      }
    });
  }

  #setClockWrong(): void {
    const { id } = this.#random.pick(this.#shop);
    const [computer, errorMs] = [this.#computer(id), this.#random.pick(CLOCK_ERRORS_MS)];
    this.#floor.count('wrong clock', `${id} by ${errorMs} ms`);
    computer.clockErrorMs += errorMs;
    this.timeline.after(
      this.#random.pick([1_000, 3_000, LONG_OUTAGE_MS]),
      () => (computer.clockErrorMs -= errorMs),
    );
  }

  #computer(node: string): Computer {
    const computer = this.#computers.get(node) ?? {
      journal: [],
      clockErrorMs: 0,
      bootedAt: -DAY_MS,
      host: null,
    };
    this.#computers.set(node, computer);
    return computer;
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
      checkOutcomes(
        machine,
        prints.filter(({ printer }) => printer === machine.id),
      );
      const { history, starts } = machine.printer;
      this.#count('prints', history.length - machine.panelRuns.size);
      this.#count(
        'late starts without a file',
        starts.filter(({ result }) => result === 'fileMissing').length,
      );
      this.#count('runs', history.length);
    }
    const repeatedMg = new Map<string, number>();
    for (const [id, mg] of this.#clients.flatMap((client) => [...client.repeatedMg]))
      repeatedMg.set(id, (repeatedMg.get(id) ?? 0) + mg);
    const { violations, notes } = checkUsage({
      shop,
      machines: this.#machines,
      repeatedMg,
      freezes: this.#freezes,
    });
    for (const note of notes) this.#count(note);
    const asked = prints.filter((print) => print.reviewed || usageQuestions(print).length > 0);
    this.#count('prints with questions', asked.length);
    for (const { reading, ...print } of this.#options.trace ? prints : []) this.#trace(JSON.stringify(print));
    const entries = Math.max(...this.#machines.flatMap((machine) => [...machine.entries.values()]));
    this.#trace(`at most ${entries} entries for one run`);
    if (!this.#floor.hasFaults && entries > MAX_ENTRIES)
      violations.push(`too many log entries: ${entries} for one run`);
    for (const violation of violations) this.#trace(violation);
    ensure(violations.length === 0, () => violations.join('\n'));
  }

  #state(): LiveState {
    const shop = this.#shop[0]?.replica?.shop;
    if (shop === undefined) throw new Error('The first workstation is down.');
    return shop;
  }

  #trace(line: string): void {
    this.#options.trace?.(`${Math.round(this.timeline.now)} ${line}`);
  }

  #count(kind: string, count = 1): void {
    this.#counts[kind] = (this.#counts[kind] ?? 0) + count;
  }
}
