/**
 * One seeded simulation of a shop with connected printers. Their owners crash, freeze and are cut off at every step, and
 * people change the printers without saying so.
 */
import {
  type CommandInput,
  CommandSchema,
  InternalCommand,
  isInternalCommand,
} from '#shared/domain/commands.ts';
import type { LiveState } from '#shared/domain/model.ts';
import { MAX_UNOBSERVED_MS } from '#shared/domain/machines/confirmation.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { token } from '#shared/domain/testing/people.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { defaultRules } from '../../../cluster/membership/policy/types.ts';
import { Random } from '../../../cluster/raft/testing/random.ts';
import type { RunOptions } from '../../../cluster/raft/testing/run-options.ts';
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import { bootstrapShop } from '../bootstrap.ts';
import { SimNetwork } from '../network.ts';
import { Timeline } from '../timeline.ts';
import type { SimEnvironment, SimWorkstation } from '../workstation.ts';
import { createJobs, createParts, createSpool, newStock } from './catalogue.ts';
import { disturb, type Floor, usePanel } from './disturbances.ts';
import { MAX_ENTRIES, printerOf } from './entry-counts.ts';
import { FaultInjector } from './fault-injector.ts';
import { type HostEnvironment, PrinterHost } from './host.ts';
import { checkOutcomes, checkStarts, PlateChecker } from './invariants.ts';
import { buildsOf, Machine, STEP_MS, TIME_SCALE } from './machine.ts';
import { callOf, NIGHT_PRINTS, nightBuilds, nightStock, setUpNight } from './night.ts';
import { type Mood, nextRequest, refill, type Request, requestWhileHindered, setUp } from './operator.ts';
import { installPlugs, isLeftAlone, requestWhileOff, setUpPlug, usePlug } from './power.ts';
import { SpoolmanClient } from './spoolman-client.ts';
import { checkRuns } from './run-checker.ts';
import { Truth } from './truth.ts';
import { evidenceOf } from './usage-evidence.ts';
import { stoppingItems, Waits } from './waits.ts';
import { checkWeights } from './weight-checker.ts';

/** Enough for one run to reach most fault points. */
export const DEFAULT_STEPS = 450;

const MANUAL_PRINTERS = ['twin-1', 'prusa-1'];
/** A gap is timed from when the status goes stale, and noticed on a tick. */
const LAPSE_MS = MAX_UNOBSERVED_MS + 10_000;
const RECOVERY_TIMEOUT_MS = 120_000;
/** Long enough for a failed reading of a history or a file to be tried again. */
const REST_MS = 4_000;

/**
 * In a `calm` run, nothing fails. People still use the printers without saying so. With `parts`, a job has a plate for
 * each model. In a `tidy` one, people keep good records; by default, every fifth seed with faults is.
 */
type Options = RunOptions & Readonly<{ calm?: boolean; night?: boolean; parts?: boolean; tidy?: boolean }>;

/**
 * Even seeds have one workstation, and every third has smart plugs unless it is calm. Returns event counts by kind. `prints` counts those that PrintRaft really started.
 * @throws Violation, or a replica's error, at the first failure
 */
export function runPrinters(seed: number, options: Options): Promise<Record<string, number>> {
  const run = new Run(seed, options);
  return run.timeline.withVirtualClock(() => run.run());
}

/** Plays `NIGHT_PRINTS` prints on one self-clearing printer. The counts say what a person was called for. */
export function runNight(seed: number, options: RunOptions): Promise<Record<string, number>> {
  const run = new Run(seed, { ...options, calm: true, night: true });
  return run.timeline.withVirtualClock(() => run.night());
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
  readonly #faults: FaultInjector;
  readonly #clients: readonly SpoolmanClient[];
  readonly #waits: Waits;
  #isCalm = true;
  #requests = 0;
  #newestIndex = 0;
  #failure: Error | null = null;

  constructor(seed: number, options: Options) {
    const { timeline } = this;
    const random = new Random(seed);
    this.#options = options;
    this.#random = random;
    this.#network = new SimNetwork(timeline, random);
    this.#machines = (options.night ? nightBuilds : buildsOf)(seed).map((build) => new Machine(build));
    this.#machines.forEach(evidenceOf);
    if (seed % 3 === 0 && options.calm !== true) installPlugs(this.#machines);
    this.#floor = {
      timeline,
      random,
      machines: this.#machines,
      shelf: options.night ? nightStock() : newStock(),
      truth: new Truth(),
      isTidy: options.tidy ?? (seed % 5 === 0 && options.calm !== true),
      hasFaults: options.calm !== true,
      count: (kind, detail = '') => {
        this.#count(kind);
        this.#trace(`${kind} ${detail}`);
      },
    };
    this.#waits = new Waits(this.#floor, seed);
    this.#faults = new FaultInjector(
      this.#floor,
      this.#network,
      () => this.#shop,
      (line) => this.#trace(line),
    );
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
      computer: (node) => this.#faults.computer(node),
      onEntry: (node, command) => this.#onEntry(node, command),
      onStep: (node, step, machine) => {
        if (!this.#isCalm) this.#faults.onStep(node, step, machine);
      },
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
        timestamp: (node) => this.#faults.computer(node).host?.clock.now() ?? 0,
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
      this.#faults.step(step, without?.has(step) === true);
      for (const machine of this.#machines) {
        usePanel(machine, this.#floor);
        // Another disturbance would give a hindered machine an item of its own.
        if (random.chance(0.02) && !this.#waits.isHindered(machine)) disturb(machine, this.#floor);
        const shop = this.#view()?.shop;
        if (shop) this.#waits.hinder(machine, shop);
      }
      await this.#step(() => 'busy');
      if (step % 10 === 0) this.#machines.forEach(checkStarts);
    }
    this.#isCalm = true;
    await this.#recover();
    this.#verify();
    return this.#counts;
  }

  async night(): Promise<Record<string, number>> {
    await this.#setUp();
    const [machine] = this.#machines;
    if (machine === undefined) throw new Error('The night has no printer.');
    const { history } = machine.printer;
    for (const command of setUpNight(machine)) void this.#ask({ command });
    await this.#rest(1_000);
    while (history.length < NIGHT_PRINTS) {
      const printed = history.length;
      // The first print is set up by hand.
      let isCalled = printed === 0;
      const moodOf = () => {
        const isFree = !isCalled && machine.printer.active === null;
        const [item] = isFree ? stoppingItems(this.#view()?.today() ?? [], machine.id) : [];
        if (item) this.#count(callOf(item));
        if (item?.kind === 'stack') void this.#ask(refill(machine));
        isCalled ||= item !== undefined;
        return isCalled ? 'careful' : 'away';
      };
      await this.#until('the next print has started', () => history.length > printed, moodOf);
    }
    await this.#until(
      'the last print has ended',
      () => machine.printer.active === null,
      () => 'away',
    );
    checkStarts(machine);
    const counts = Object.entries(this.#counts).filter(([kind]) => kind.startsWith('person'));
    return { prints: history.filter(({ state }) => state === 'done').length, ...Object.fromEntries(counts) };
  }

  /** The first workstation's records and Today, unless a workstation or the network is faulty. */
  #view() {
    const shop = this.#shop[0]?.replica?.shop;
    const { host } = this.#faults.computer('w1');
    return shop && host && this.#faults.isHealed ? { shop, today: () => host.today() } : null;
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
    const parts = this.#options.parts === true ? createParts() : [];
    let inputs = [
      ...spools,
      ...createJobs(),
      ...parts,
      ...printers,
      ...tokens,
      ...this.#machines.flatMap(setUpPlug),
    ];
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
    await this.#until('all workstations have caught up', () => this.#faults.isHealed && isLevel());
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
      !this.#machines.some(
        ({ isAttended, printer, mistakes }) => isAttended || printer.active !== null || mistakes.length > 0,
      ) &&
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
    this.#floor.truth.step(this.#machines, this.#newest());
    for (const client of this.#clients) client.step(!this.#isCalm);
    // A lone clock that was put right contradicts the log, and the screen asks about it.
    for (const { host, clockErrorMs } of this.#faults.computers.values())
      if (this.#shop.length === 1 && Math.abs(clockErrorMs) < DAY_MS / 2 && !host?.clock.isPlausible)
        host?.clock.confirm();
    await this.timeline.run(STEP_MS, () => undefined);
    if (this.#failure !== null) throw this.#failure;
    this.#waits.check(this.#view());
  }

  /** The records with the most entries so far, unless every workstation that has them is down. */
  #newest(): LiveState | undefined {
    const replicas = this.#shop.flatMap(({ replica }) => replica ?? []);
    this.#newestIndex = Math.max(this.#newestIndex, ...replicas.map(({ appliedIndex }) => appliedIndex));
    return replicas.find(({ appliedIndex }) => appliedIndex === this.#newestIndex)?.shop;
  }

  #usePlug(machine: Machine): void {
    const shops = this.#shop.flatMap(({ replica }) => replica?.shop ?? []);
    const setPower = (on: boolean) =>
      this.#faults.computers.forEach(({ host }) => host?.setPower(machine, on));
    usePlug(machine, this.#floor, shops, { isCalm: this.#isCalm, ms: STEP_MS * TIME_SCALE, setPower });
  }

  #operate(machine: Machine, mood: Mood): void {
    const workstation = this.#random.pick(this.#shop);
    if (mood === 'away' || machine.isAttended || workstation.replica === null || !workstation.isAwake) return;
    const whenOn = this.#waits.isHindered(machine) ? requestWhileHindered : nextRequest;
    const request = (isLeftAlone(machine) ? requestWhileOff : whenOn)(
      machine,
      workstation.replica.shop,
      this.#floor,
      mood,
    );
    if (request === null) return;
    machine.isAttended = true;
    this.#count('entries');
    if (request.command.type === 'job.stop' && machine.printer.active === null) machine.entries.beginPrint();
    machine.entries.add(1);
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
      onAnswer?.(result.ok, result.ok ? result.activityRange?.[1].toString() : undefined);
      return;
    }
  }

  /** Sends a Spoolman report once, as its HTTP route would. */
  async #report({ id: name }: Machine, command: InternalCommand): Promise<boolean | null> {
    const { replica, isAwake } = this.#random.pick(this.#shop);
    const id = [...(replica?.shop.tokens.values() ?? [])].find((candidate) => candidate.name === name)?.id;
    if (replica === null || !isAwake || id === undefined || replica.core.leader === null) return false;
    const answer = replica.submit(parse(command), { principal: { kind: 'token', id } });
    const result = await Promise.race([this.timeline.sleep(400), answer.catch(() => undefined)]);
    this.#count('entries for Spoolman reports');
    this.#trace(`${name} reports ${JSON.stringify([command, result])}`);
    if (result) ensure(result.ok, () => `a Spoolman report was refused: ${JSON.stringify(result)}`);
    return result ? true : null;
  }

  #onEntry(node: string, command: InternalCommand): void {
    const printer = printerOf(command, this.#shop.find(({ id }) => id === node)?.replica?.shop);
    if (command.type === 'printer.wake') this.#count(command.type);
    if (command.type === 'printer.observe') return this.#count('entries for leases');
    this.#count('entries');
    this.#machines.find(({ id }) => id === printer)?.entries.add(1);
    if (this.#options.trace) this.#trace(`${node} ${printer} ${JSON.stringify(command)}`);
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
    const verdicts = [
      checkRuns({ shop, machines: this.#machines, freezes: this.#faults.freezes }),
      checkWeights(shop, this.#floor.truth),
    ];
    const violations = verdicts.flatMap((verdict) => verdict.violations);
    for (const note of verdicts.flatMap(({ notes }) => notes)) this.#count(note);
    const asked = prints.filter((print) => print.reviewed || usageQuestions(print).length > 0);
    this.#count('prints with questions', asked.length);
    for (const { reading, ...print } of this.#options.trace ? prints : []) this.#trace(JSON.stringify(print));
    for (const ledger of this.#options.trace ? shop.ledgers.values() : [])
      this.#trace(JSON.stringify(ledger));
    for (const { id, printer } of this.#options.trace ? this.#machines : [])
      for (const { file, state, usage } of printer.history)
        this.#trace(`${id} ran ${file.name} (${state}): ${JSON.stringify(usage)}`);
    const entries = Math.max(...this.#machines.map((machine) => machine.entries.most));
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
