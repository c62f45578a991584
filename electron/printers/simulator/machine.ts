/**
 * What G-code changes in a simulated printer, apart from filament: its axes, its heaters and its console.
 *
 * A print's own moves are not carried out, and its start code is taken to home and heat the printer, so that a test can
 * print a file of two lines. Its ending, which is everything after the last move that adds to a part, runs line by
 * line.
 *
 * In an ending, Klipper and Marlin differ as the real ones do. The other simulators behave like Marlin.
 * - Klipper fails the print on a move after `M84`, a move beyond the axes or a cold extrusion. Marlin runs the first,
 *   limits the second and leaves out the third.
 * - `M190 R25` turns Klipper's bed off without a wait. Marlin waits, and its bed stays on.
 * - A cancel during a wait takes effect after it on Klipper, and at once on Marlin.
 */
import type { BusyWith, PrinterFault } from '#shared/contract/printer-status.ts';
import { BuildPlate } from './plate.ts';
import type { Axis, Cue, Position } from './program.ts';
import type { Run } from './run.ts';

export const AXES: readonly Axis[] = ['X', 'Y', 'Z'];
export const AXIS_MAXIMUM_MM = 250;
export const ROOM_CELSIUS = 23;
export const MIN_EXTRUDE_CELSIUS = 170;
const HEATING_MS = 3000;
/** About how long a real nozzle stays hot enough to extrude once it is off. */
const NOZZLE_HOT_MS = 20_000;

export type HeaterName = 'nozzle' | 'bed';

/** Fails a G-code script, or the print whose file has the command. */
export class CommandError extends Error {}

/** The part of a `SimulatedPrinter` that G-code reads or changes. */
export interface GcodeTarget {
  readonly machine: Machine;
  readonly firmware: Firmware;
  readonly active: Run | null;
  readonly task: Readonly<{ kind: BusyWith['kind'] }> | null;
  readonly now: number;
  heat(heater: HeaterName, celsius: number): void;
  home(): void;
  setSpeed(speed: number): void;
  occupy(kind: BusyWith['kind'], ms?: number): void;
  release(): void;
  fail(fault: PrinterFault): boolean;
  halt(fault: PrinterFault): void;
}

/** A kind of firmware. */
export type Firmware = Readonly<{
  /** Carries out a line. A macro returns its own lines instead. Throws a `CommandError` if it fails. */
  run: (printer: GcodeTarget, line: string) => readonly string[] | undefined;
  /** Whether the heaters stay as a completed file has left them. */
  keepsHeaters: boolean;
  /** Whether only a change of the filament sensor pauses a print, so that one that starts without filament runs. */
  pausesOnChange: boolean;
}>;

export class Machine {
  readonly nozzle = { actual: ROOM_CELSIUS, target: 0 };
  readonly bed = { actual: ROOM_CELSIUS, target: 0 };
  /** The time constant with which a heater cools. A real bed's is several minutes. */
  coolingMs = HEATING_MS;
  /** No heater cools below this. */
  roomCelsius = ROOM_CELSIUS;
  readonly plate = new BuildPlate();
  readonly homed = new Set<Axis>();
  /** In mm. An axis is missing if the file has not told where it is. */
  position: Position = {};
  /** Whether `G91` applies. */
  isRelative = false;
  /** Whether the filament sensor is switched on. */
  sensorEnabled = true;
  /** The command of the file that holds up the print, and until when on the printer's clock. */
  wait: Readonly<{ kind: BusyWith['kind']; line: string; until: number }> | null = null;
  readonly #printer: GcodeTarget;
  readonly #listeners = new Set<(text: string, isCommand: boolean) => void>();
  /** The line of the file that is running, and the rest of its macro. */
  #line: string | null = null;
  #pending: string[] = [];
  #isEnding = false;
  /** The heaters that the file has set. */
  readonly #heatedByFile = new Set<HeaterName>();
  /** How long the ending has waited with the nozzle off, on a real printer. Simulated heaters are too quick to tell. */
  #cooledMs = 0;

  constructor(printer: GcodeTarget) {
    this.#printer = printer;
  }

  get canExtrude(): boolean {
    return this.#printer.active ? this.#cooledMs < NOZZLE_HOT_MS : this.nozzle.actual >= MIN_EXTRUDE_CELSIUS;
  }

  /** Calls `listener` with what the firmware says, and with each command of an ending. Returns a function that stops it. */
  listen(listener: (text: string, isCommand: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Writes a line to the console. */
  say(text: string, isCommand = false): void {
    for (const listener of this.#listeners) listener(text, isCommand);
  }

  /** Runs a line that is not from the file. Throws a `CommandError` if it fails. */
  type(line: string): void {
    for (const inner of this.#printer.firmware.run(this.#printer, line) ?? []) this.type(inner);
  }

  heat(heater: HeaterName, celsius: number): void {
    if (this.#line !== null) this.#heatedByFile.add(heater);
    this.#printer.heat(heater, celsius);
  }

  /** Homes the given axes, or all if there are none. */
  home(axes: readonly Axis[]): void {
    for (const axis of axes.length > 0 ? axes : AXES) {
      this.homed.add(axis);
      this.position[axis] = 0;
    }
    if (this.#line === null) this.#printer.home();
  }

  /** Where a move with these coordinates would end. */
  destination(coordinates: Position): Position {
    const end = { ...this.position };
    for (const axis of AXES) {
      const origin = this.isRelative ? end[axis] : 0;
      if (coordinates[axis] !== undefined && origin !== undefined) end[axis] = origin + coordinates[axis];
    }
    return end;
  }

  dwell(ms: number): void {
    this.#hold('command', ms, ms);
  }

  /** Waits until a heater is within a range, which may be for ever. */
  awaitTemperature(name: HeaterName, minimum: number, maximum: number): void {
    const { actual, target } = this[name];
    if (actual >= minimum && actual <= maximum) return;
    const goal = Math.max(target, this.roomCelsius);
    const share = ((actual < minimum ? minimum : maximum) - goal) / (actual - goal);
    const ms = share > 0 && share < 1 ? -Math.log(share) * this.#timeConstant(name) : Infinity;
    this.#hold('heating', Math.ceil(ms), Infinity);
  }

  /** Lets the heaters approach their targets. */
  advance(ms: number): void {
    for (const name of ['nozzle', 'bed'] as const) {
      const goal = Math.max(this[name].target, this.roomCelsius);
      const gap = (this[name].actual - goal) * Math.exp(-ms / this.#timeConstant(name));
      this[name].actual = goal + Math.trunc(gap * 100) / 100;
    }
  }

  /** Does what a file's start code would. */
  beginPrint(): void {
    this.nozzle.target = 215;
    this.bed.target = 60;
    for (const axis of AXES) this.homed.add(axis);
  }

  /** Takes the file's next command, which `proceed` then runs. */
  read({ line, after }: Cue): void {
    if (after !== undefined) {
      this.#isEnding = true;
      this.position = { ...after.position };
      this.isRelative = after.isRelative;
      this.plate.put(this.#printer.active?.program.extents, after.position.Z);
      // However short the print was, it could only have come this far homed and hot.
      for (const axis of AXES) this.homed.add(axis);
      for (const heater of [this.nozzle, this.bed]) heater.actual = Math.max(heater.target, this.roomCelsius);
    }
    if (this.#isEnding) this.say(line, true);
    this.#pending.push(line);
  }

  /** Runs the file's command until it is done or has to wait. An error fails the print. */
  proceed(): void {
    try {
      while (this.wait === null && (this.#line = this.#pending.shift() ?? null) !== null) {
        const from = { ...this.position };
        this.#pending.unshift(...(this.#printer.firmware.run(this.#printer, this.#line) ?? []));
        if (this.#isEnding) this.plate.sweep(from, this.position);
      }
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      this.#line = null;
      this.#printer.fail({ kind: 'other', code: '', text: error.message });
    } finally {
      this.#line = null;
    }
  }

  /** A heater that only `beginPrint` turned on goes off, as the missing end code would have it. */
  endPrint(isComplete: boolean): void {
    const isKept = isComplete && this.#printer.firmware.keepsHeaters;
    for (const name of ['nozzle', 'bed'] as const)
      if (!isKept || !this.#heatedByFile.has(name)) this[name].target = 0;
    this.#heatedByFile.clear();
    this.#pending = [];
    this.#isEnding = false;
    this.#cooledMs = 0;
    this.wait = null;
  }

  /** Forgets what a restart of the firmware loses. */
  reset(): void {
    this.endPrint(false);
    this.homed.clear();
    this.isRelative = false;
    this.sensorEnabled = true;
  }

  #timeConstant(name: HeaterName): number {
    return this[name].actual > this[name].target ? this.coolingMs : HEATING_MS;
  }

  /** The waits before a file's ending are part of its printing time. */
  #hold(kind: BusyWith['kind'], ms: number, realMs: number): void {
    const printer = this.#printer;
    if (!(ms > 0)) return;
    if (this.#line === null && printer.active === null) printer.occupy(kind, ms);
    if (this.#line === null || !this.#isEnding) return;
    this.wait = { kind, line: this.#line, until: printer.now + ms };
    if (this.nozzle.target < MIN_EXTRUDE_CELSIUS) this.#cooledMs += realMs;
  }
}

/** Splits a line such as `G1 X10 Y` into its command and its numbers by letter. A letter without a number is NaN. */
export function parseLine(line: string) {
  const text = line.replace(/;.*/s, '').trim().toUpperCase();
  const word = /^(?:[A-Z]\d+(?:\.\d+)?|[^\s=]+)/.exec(text)?.[0] ?? '';
  const values: Partial<Record<string, number>> = {};
  for (const [, letter = '', number = ''] of text.slice(word.length).matchAll(/([A-Z])\s*([-+\d.]*)/g))
    values[letter] = Number.parseFloat(number);
  return { word, values, axes: AXES.filter((axis) => axis in values) };
}
