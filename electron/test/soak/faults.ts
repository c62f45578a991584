/** What goes wrong during the soak test. Faults follow the number of prints, so a slow computer gets no more of them. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { DRIVER_KINDS } from '#shared/drivers/manifests.ts';
import type { Random } from '../../cluster/raft/testing/random.ts';
import type { ShopProcesses } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';
import type { Client } from './client.ts';
import type { Farm, Machine } from './farm.ts';

export const WORKSTATION_FAULTS = ['kill', 'freeze', 'kill leader', 'freeze leader', 'kill two'] as const;
export const PRINTER_FAULTS = ['run-out', 'heater fault', 'power loss', 'offline'] as const;
type WorkstationFault = (typeof WORKSTATION_FAULTS)[number];
type PrinterFault = (typeof PRINTER_FAULTS)[number];

/** This workstation is never killed, so that a leak has the whole run to show. */
export const SURVIVOR = 1;

/**
 * A real print hardly moves between two reports, but these move by half. So a machine stands still for the slowest
 * driver's report before it fails, and its last position is as well known as a real one's.
 */
const DWELL_MS = 4_500;
/** Only detects a hang. A restart replays the log, and shares the processor with the farm and with other suites. */
const HANG_MS = 180_000;

/** Deals every card once in a random order, and then again. */
function* deal<T>(cards: readonly T[], random: Random): Generator<T, never> {
  for (;;) for (const left = [...cards]; left.length > 0;) yield* left.splice(random.int(left.length), 1);
}

export function saveOutput(shop: ShopProcesses, number: number): void {
  const { stdout, stderr } = shop.process(number);
  appendFileSync(join(shop.root, `${number}.log`), stdout + stderr);
}

type Setting = Readonly<{
  shop: ShopProcesses;
  farm: Farm;
  client: Client;
  random: Random;
  isOver: () => boolean;
}>;

export class Faults {
  /** How many of each have happened. */
  readonly counts = new Map<WorkstationFault | PrinterFault, number>();
  readonly #setting: Setting;
  readonly #victims = new Set<Machine>();

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  /** Causes one fault at a time, after each `every` prints, and undoes it. */
  async disturbWorkstations(every: number): Promise<void> {
    const deck = deal(WORKSTATION_FAULTS, this.#setting.random);
    for (let due = every; await this.#reach(due); due += every) await this.#disturb(deck.next().value);
  }

  /** Each fault comes to each kind of printer in turn, in the middle of a print. They may overlap. */
  async disturbPrinters(every: number): Promise<void> {
    const { random } = this.#setting;
    const faults = deal(PRINTER_FAULTS, random);
    const kinds = new Map(PRINTER_FAULTS.map((fault) => [fault, deal(DRIVER_KINDS, random)]));
    const begun: Promise<void>[] = [];
    for (let due = every; await this.#reach(due); due += every) {
      const fault = faults.next().value;
      begun.push(this.#strike(fault, kinds.get(fault)?.next().value));
    }
    await Promise.all(begun);
  }

  /** Resolves with false if the run is over first. */
  async #reach(prints: number): Promise<boolean> {
    const { farm, isOver } = this.#setting;
    while (!isOver() && farm.finished < prints) await delay(200);
    return !isOver();
  }

  #note(fault: WorkstationFault | PrinterFault, subject: string): void {
    this.counts.set(fault, (this.counts.get(fault) ?? 0) + 1);
    this.#setting.client.log(`FAULT ${fault}: ${subject}`);
  }

  async #disturb(fault: WorkstationFault): Promise<void> {
    const { shop, random, client } = this.#setting;
    const mortal = shop.numbers.filter((number) => number !== SURVIVOR);
    const forMs = random.between(500, 8_000);
    if (fault === 'freeze' || fault === 'freeze leader') {
      const number = fault === 'freeze' ? random.pick(shop.numbers) : await this.#leader();
      this.#note(fault, `${number} for ${forMs} ms`);
      await this.#freeze(number, forMs);
    } else {
      let victims = fault === 'kill' ? [random.pick(mortal)] : mortal;
      if (fault === 'kill leader') {
        let leader = await this.#leader();
        for (; leader === SURVIVOR; leader = await this.#leader()) await this.#freeze(SURVIVOR, 4_000);
        victims = [leader];
      }
      this.#note(fault, `${victims.join(' and ')} for ${forMs} ms`);
      await Promise.all(victims.map((number) => shop.kill(number)));
      for (const number of victims) saveOutput(shop, number);
      await delay(forMs);
      await Promise.all(victims.map((number) => shop.start(number, HANG_MS)));
    }
    client.log(`FAULT ${fault} is over`);
  }

  #leader(): Promise<number> {
    return until('a leader that all agree on', () => this.#setting.shop.leader(), HANG_MS);
  }

  async #freeze(number: number, ms: number): Promise<void> {
    const { shop } = this.#setting;
    shop.signal(number, 'SIGSTOP');
    await delay(ms);
    shop.signal(number, 'SIGCONT');
  }

  async #strike(fault: PrinterFault, kind: string | undefined): Promise<void> {
    const { farm, random, isOver } = this.#setting;
    const from = random.between(10, 70) / 100;
    const forMs = random.between(2_000, 8_000);
    const isReady = (candidate: Machine) =>
      candidate.series.kind === kind &&
      !this.#victims.has(candidate) &&
      candidate.printer.active?.state === 'printing' &&
      candidate.printer.active.progress >= from;
    let machine = farm.machines.find(isReady);
    for (; machine === undefined; machine = farm.machines.find(isReady)) {
      if (isOver()) return;
      await delay(200);
    }
    const { id, printer } = machine;
    this.#victims.add(machine);
    if (fault !== 'offline') {
      machine.isDwelling = true;
      await delay(DWELL_MS);
      machine.isDwelling = false;
    }
    this.#note(fault, `${id} at ${printer.run?.progress} of ${printer.run?.file.name}`);
    if (fault === 'run-out') printer.runOut();
    else if (fault === 'heater fault') {
      printer.halt();
      // A Prusa answers nothing on its error screen, so Today shows no fault. Someone comes by and restarts it.
      if (kind === 'prusalink') await delay(forMs).then(() => printer.reboot());
    } else {
      const connect = (on: boolean) => (fault === 'offline' ? printer.setNetwork(on) : printer.setMains(on));
      connect(false);
      await delay(forMs);
      connect(true);
    }
    this.#victims.delete(machine);
  }
}
