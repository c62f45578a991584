/** Crashes, freezes and cuts off the workstations, and sets their clocks wrong. */
import { DAY_MS } from '#shared/lib/time.ts';
import type { SimNetwork } from '../network.ts';
import type { SimWorkstation } from '../workstation.ts';
import { disturb, type Floor, LONG_OUTAGE_MS } from './disturbances.ts';
import { type Computer, STEPS } from './host.ts';
import { type Machine, STEP_MS, TIME_SCALE } from './machine.ts';
import { BEFORE_OFF } from './power.ts';

const FAULTS = ['crash', 'freeze', 'partition'] as const;
type Fault = (typeof FAULTS)[number];

/** Every fault at every step, as named in a run's counts. */
export const FAULT_POINTS = FAULTS.flatMap((fault) => STEPS.map((step) => `${fault} ${step}`));

const BLACKOUT_EVERY_STEPS = 300;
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

export class FaultInjector {
  readonly computers = new Map<string, Computer>();
  /** By the printers' clock. */
  readonly freezes: { from: number; to: number }[] = [];
  readonly #floor: Floor;
  readonly #network: SimNetwork;
  readonly #shop: () => readonly SimWorkstation[];
  readonly #trace: (line: string) => void;
  readonly #faulty = new Map<SimWorkstation, Fault>();
  /** Each fault point is used once before any is repeated. */
  #unusedPoints = new Set<string>();
  #isFaultDue = false;
  #isBlackoutDue = false;

  constructor(
    floor: Floor,
    network: SimNetwork,
    shop: () => readonly SimWorkstation[],
    trace: (line: string) => void,
  ) {
    this.#floor = floor;
    this.#network = network;
    this.#shop = shop;
    this.#trace = trace;
  }

  get isHealed(): boolean {
    return this.#faulty.size === 0;
  }

  /** @param isSkipped shrinking has taken this step's fault out */
  step(step: number, isSkipped: boolean): void {
    const { random, hasFaults } = this.#floor;
    // Faults that can cost the majority are rarer.
    const faultChance = this.#faulty.size === 0 && this.#shop().length > 1 ? 0.6 : 0.015;
    this.#isFaultDue ||= random.chance(faultChance) && !isSkipped;
    if (hasFaults && random.chance(0.03)) this.#cutOffPrinter();
    if (hasFaults && random.chance(0.015)) this.#setClockWrong();
    this.#isBlackoutDue ||= step % BLACKOUT_EVERY_STEPS === BLACKOUT_EVERY_STEPS / 10;
  }

  #noteFreeze(ms: number): void {
    const from = this.#floor.machines[0]?.printer.now ?? 0;
    this.freezes.push({ from, to: from + (ms + STEP_MS) * TIME_SCALE });
  }

  onStep(node: string, step: string, machine?: Machine): void {
    if (machine !== undefined && (step === 'before upload' || step === 'after upload')) {
      if (this.#isBlackoutDue && this.#faulty.size === 0 && !machine.isAttended) return this.#blackOut();
      const hazard = this.#floor.random.chance(0.12) ? disturb(machine, this.#floor) : null;
      if (hazard !== null) this.#floor.count(`${hazard} during a start`);
    }
    if (step === BEFORE_OFF) return this.#interruptSwitch(node);
    if (!this.#isFaultDue || this.#isBlackoutDue) return;
    const victim = this.#shop().find(({ id }) => id === node);
    if (victim === undefined || this.#faulty.has(victim)) return;
    if (this.#unusedPoints.size === 0) this.#unusedPoints = new Set(FAULT_POINTS);
    const faults = FAULTS.filter((fault) => this.#unusedPoints.has(`${fault} ${step}`));
    if (faults.length === 0) return;
    const fault = this.#floor.random.pick(faults);
    const isLateStart = fault === 'freeze' && step === 'before start' && this.#floor.random.chance(0.5);
    const ms = isLateStart ? LONG_OUTAGE_MS : this.#floor.random.pick(OUTAGES_MS);
    this.#isFaultDue = false;
    this.#unusedPoints.delete(`${fault} ${step}`);
    if (this.#shop().length > 1) this.#floor.count(`${fault} ${step}`);
    this.#trace(`${fault} ${step}: ${node} for ${ms} ms`);
    this.#strike(victim, fault, ms);
  }

  /** The longest fault outlasts the time for which a request that was not confirmed blocks the printer. */
  #interruptSwitch(node: string): void {
    const { random } = this.#floor;
    const victim = this.#shop().find(({ id }) => id === node);
    if (victim === undefined || this.#faulty.has(victim) || !random.chance(0.3)) return;
    const fault = random.pick(FAULTS);
    const ms = random.pick([300, 3_000, 2 * LONG_OUTAGE_MS]);
    this.#floor.count(`${fault} ${BEFORE_OFF}`, `${node} for ${ms} ms`);
    this.#strike(victim, fault, ms);
  }

  #strike(victim: SimWorkstation, fault: Fault, ms: number): void {
    this.#faulty.set(victim, fault);
    if (fault === 'freeze') this.#noteFreeze(ms);
    if (fault === 'crash') victim.crash();
    else if (fault === 'freeze') victim.sleep(this.#floor.random.pick(['frozen', 'sleeps']));
    else this.#applyPartitions();
    this.#floor.timeline.after(ms, () => {
      this.#faulty.delete(victim);
      victim.wake();
      victim.start();
      this.#applyPartitions();
    });
  }

  /** Stops every workstation for longer than a lease, while people go on using the printers. */
  #blackOut(): void {
    const { timeline, random } = this.#floor;
    const how = random.pick(['quit', 'frozen', 'without power', 'with stopped clocks'] as const);
    this.#isBlackoutDue = false;
    this.#floor.count('long outage', how);
    for (const workstation of this.#shop()) {
      this.#faulty.set(workstation, how === 'frozen' ? 'freeze' : 'crash');
      if (how === 'frozen') workstation.sleep('frozen');
      else workstation.crash();
    }
    if (how === 'frozen') this.#noteFreeze(LONG_OUTAGE_MS);
    for (const [share, hazard, chance] of OUTAGE_PRINTS)
      timeline.after(share * LONG_OUTAGE_MS, () => {
        for (const machine of this.#floor.machines)
          if (random.chance(chance) && disturb(machine, this.#floor, hazard))
            this.#floor.count('print during an outage');
      });
    timeline.after(LONG_OUTAGE_MS, () => {
      this.#faulty.clear();
      for (const workstation of this.#shop()) {
        const computer = this.computer(workstation.id);
        if (how.startsWith('with')) computer.bootedAt = timeline.now;
        // A computer without a battery goes on from the last time that it saved.
        if (how === 'with stopped clocks') computer.clockErrorMs -= LONG_OUTAGE_MS * TIME_SCALE;
        workstation.wake();
        workstation.start();
      }
    });
  }

  #setClockWrong(): void {
    const { id } = this.#floor.random.pick(this.#shop());
    const computer = this.computer(id);
    const errorMs = this.#floor.random.pick(CLOCK_ERRORS_MS);
    this.#floor.count('wrong clock', `${id} by ${errorMs} ms`);
    computer.clockErrorMs += errorMs;
    this.#floor.timeline.after(
      this.#floor.random.pick([1_000, 3_000, LONG_OUTAGE_MS]),
      () => (computer.clockErrorMs -= errorMs),
    );
  }

  computer(node: string): Computer {
    const computer = this.computers.get(node) ?? {
      outbox: [],
      clockErrorMs: 0,
      bootedAt: -DAY_MS,
      host: null,
    };
    this.computers.set(node, computer);
    return computer;
  }

  /** A partitioned workstation still reaches the printers, which is the dangerous case. */
  #applyPartitions(): void {
    this.#network.heal();
    for (const [{ id }, fault] of this.#faulty)
      for (const other of this.#shop())
        if (fault === 'partition' && other.id !== id) this.#network.cutBoth(id, other.id);
  }

  #cutOffPrinter(): void {
    const { cutOff } = this.#floor.random.pick(this.#floor.machines);
    for (const { id } of this.#shop()) if (this.#floor.random.chance(0.6)) cutOff.add(id);
    this.#floor.timeline.after(this.#floor.random.pick(OUTAGES_MS), () => cutOff.clear());
  }
}
