/** A printer without a protocol. It is deterministic: time passes only in `advance`, and it does no I/O. */
import type { BusyWith, PrinterFault } from '../../../shared/contract/printer-status.ts';

export type StoredFile = Readonly<{
  name: string;
  sizeBytes: number;
  durationMs: number;
  filamentMm: number;
  layers: number;
  /** Null if the file was not uploaded. */
  sha1: string | null;
  /** The uploaded bytes. Null if the file was not uploaded. */
  content: Buffer | null;
}>;

/** A spool as it physically is, whatever anyone's records say. */
export interface Spool {
  readonly material: string;
  readonly colourHex: string;
  /** The id on its RFID tag. */
  readonly tag?: string;
  readonly profileId?: string;
  remainingMm: number;
}

/** About 1 kg of 1.75 mm filament. */
const FULL_SPOOL_MM = 335_000;

export const newSpool = (material: string, colourHex: string, details: Partial<Spool> = {}): Spool => ({
  material,
  colourHex,
  remainingMm: FULL_SPOOL_MM,
  ...details,
});

/** `interrupted` means that the power failed. */
export type RunOutcome = 'done' | 'cancelled' | 'failed' | 'interrupted';

export interface Run {
  /** Counts from 1. */
  readonly id: number;
  readonly file: StoredFile;
  /** Milliseconds on the printer's clock. */
  readonly startedAt: number;
  endedAt: number | null;
  state: 'preparing' | 'printing' | 'paused' | RunOutcome;
  /** Excludes preparing and pauses. */
  elapsedMs: number;
  /** From 0 to 1. */
  progress: number;
  filamentUsedMm: number;
  layer: number;
}

export type StartResult = 'started' | 'busy' | 'notReady' | 'fileMissing' | 'ignored';

/** `changed` covers everything without an event of its own, such as progress. */
export type PrinterEvent = 'started' | 'paused' | 'resumed' | 'ended' | 'halted' | 'rebooted' | 'changed';

export interface PrinterSettings {
  /** How long files stored from now on take to print. */
  printMs: number;
  /** How long a print stays in `preparing`. */
  prepareMs: number;
  capacityBytes: number;
  /** Accepts start commands without printing. */
  ignoreStarts: boolean;
  /** Whether a memory card or USB drive is inserted, on printers that need one. */
  hasStorage: boolean;
}

const ROOM_CELSIUS = 23;
const HEATER_TIME_CONSTANT_MS = 3000;

/** Servers call the same methods for a command as tests do for a person at the printer's panel. */
export class SimulatedPrinter {
  readonly settings: PrinterSettings;
  readonly files = new Map<string, StoredFile>();
  /** Every print that began, oldest first, including the current one. */
  readonly history: Run[] = [];
  /** Every start command, whatever became of it. */
  readonly starts: Readonly<{ name: string; result: StartResult }>[] = [];
  readonly nozzle = { actual: ROOM_CELSIUS, target: 0 };
  readonly bed = { actual: ROOM_CELSIUS, target: 0 };
  /** What each slot holds, starting with slot 1. Null is empty. With no slots, filament is not modelled. */
  slots: (Spool | null)[] = [];
  /** One for each extruder. */
  nozzles: { diameterUm: number }[] = [{ diameterUm: 400 }];
  /** The slot, from 1, that each tool feeds from. Without an entry, tool n uses slot n + 1. */
  toolMap: (number | undefined)[] = [];
  /** The slot, from 1, whose filament is in the nozzle. */
  feeding: number | null = null;
  /** What occupies the printer outside a print, and until when on its clock. */
  task: Readonly<{ kind: BusyWith['kind']; until: number }> | null = null;
  /** False if the printer is switched off, although a separate host may still answer. */
  powered = true;
  /** The current print, or the last one until the next start or reboot. */
  run: Run | null = null;
  fault: PrinterFault | null = null;
  /** Whether the firmware has stopped. Only a reboot recovers it. */
  halted = false;
  /** In milliseconds. */
  now: number;
  readonly #listeners = new Set<(event: PrinterEvent) => void>();

  constructor(settings: Partial<PrinterSettings> = {}, now = 0) {
    const { printMs = 60_000, prepareMs = 0, capacityBytes = 8e9, ignoreStarts = false } = settings;
    const { hasStorage = true } = settings;
    this.settings = { printMs, prepareMs, capacityBytes, ignoreStarts, hasStorage };
    this.now = now;
  }

  /** The print that is preparing, printing or paused. */
  get active(): Run | null {
    return this.run?.endedAt === null ? this.run : null;
  }

  get freeBytes(): number {
    const used = [...this.files.values()].reduce((sum, file) => sum + file.sizeBytes, 0);
    return Math.max(0, this.settings.capacityBytes - used);
  }

  /** Calls `listener` after each change. Returns a function that unsubscribes. */
  subscribe(listener: (event: PrinterEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  store(name: string, details: Partial<Omit<StoredFile, 'name'>> = {}): 'stored' | 'inUse' | 'storageFull' {
    const {
      sizeBytes = 1000,
      durationMs = this.settings.printMs,
      filamentMm = 1000,
      layers = 100,
      sha1 = null,
      content = null,
    } = details;
    if (this.active?.file.name === name) return 'inUse';
    if (sizeBytes > this.freeBytes) return 'storageFull';
    this.files.set(name, { name, sizeBytes, durationMs, filamentMm, layers, sha1, content });
    return 'stored';
  }

  remove(name: string): 'removed' | 'inUse' | 'fileMissing' {
    if (this.active?.file.name === name) return 'inUse';
    return this.files.delete(name) ? 'removed' : 'fileMissing';
  }

  start(name: string): StartResult {
    const result = this.#begin(name);
    this.starts.push({ name, result });
    if (result === 'started') this.#emit('started');
    return result;
  }

  /** Like the other commands, returns false if it does not apply. `fault` is the reason, such as a runout. */
  pause(fault: PrinterFault | null = null): boolean {
    if (this.active === null || this.active.state === 'paused') return false;
    this.active.state = 'paused';
    this.fault = fault;
    this.#emit('paused');
    return true;
  }

  resume(): boolean {
    if (this.run?.state !== 'paused') return false;
    this.run.state = 'printing';
    this.fault = null;
    this.#emit('resumed');
    return true;
  }

  cancel(): boolean {
    return this.#end('cancelled', null);
  }

  /** Completes the print at once. */
  finish(): boolean {
    if (this.active) setElapsed(this.active, this.active.file.durationMs);
    return this.#end('done', null);
  }

  /** Fails the print. The printer stays usable. */
  fail(fault: PrinterFault = { kind: 'other', code: '', text: 'Move out of range' }): boolean {
    return this.#end('failed', fault);
  }

  /** Stops the firmware, which fails any print. */
  halt(fault: PrinterFault = { kind: 'temperature', code: '', text: 'Thermal runaway' }): void {
    this.halted = true;
    this.fault = fault;
    this.#end('failed', fault);
    this.#emit('halted');
  }

  /** Puts a spool into a slot, counted from 1, or empties it. */
  load(slot: number, spool: Spool | null): void {
    while (this.slots.length < slot) this.slots.push(null);
    this.slots[slot - 1] = spool;
    this.#emit('changed');
  }

  /** Keeps the printer busy without a print, as when someone homes it or waits for a heater. */
  occupy(kind: BusyWith['kind'], ms = Infinity): void {
    this.task = { kind, until: this.now + ms };
    this.#emit('changed');
  }

  /** Switches the printer, but not its host. Any print is interrupted. */
  setPower(on: boolean): void {
    if (on === this.powered) return;
    this.powered = on;
    this.resetFirmware();
    this.#emit('changed');
  }

  /** Cycles the power, without an `ended` event. Only the files and the history remain. */
  reboot(): void {
    this.resetFirmware();
    this.#emit('rebooted');
  }

  /** Like `reboot`, but the server and its connections stay up. */
  resetFirmware(): void {
    const run = this.active;
    if (run) this.#stop(run, 'interrupted');
    this.run = null;
    this.fault = null;
    this.halted = false;
    this.task = null;
  }

  advance(ms: number): void {
    this.now += ms;
    if (this.task !== null && this.now >= this.task.until) this.task = null;
    for (const heater of [this.nozzle, this.bed]) {
      const goal = Math.max(heater.target, ROOM_CELSIUS);
      const gap = (heater.actual - goal) * Math.exp(-ms / HEATER_TIME_CONSTANT_MS);
      heater.actual = goal + Math.trunc(gap * 100) / 100;
    }
    const run = this.active;
    if (run?.state === 'printing') setElapsed(run, run.elapsedMs + ms);
    if (run?.state === 'preparing' && this.now >= run.startedAt + this.settings.prepareMs) {
      run.state = 'printing';
      setElapsed(run, this.now - run.startedAt - this.settings.prepareMs);
    }
    if (run?.progress === 1) this.finish();
    else this.#emit('changed');
  }

  #begin(name: string): StartResult {
    const file = this.files.get(name);
    if (this.halted || !this.powered) return 'notReady';
    if (this.active || this.task) return 'busy';
    if (file === undefined) return 'fileMissing';
    if (this.settings.ignoreStarts) return 'ignored';
    this.run = {
      id: this.history.length + 1,
      file,
      startedAt: this.now,
      endedAt: null,
      state: this.settings.prepareMs > 0 ? 'preparing' : 'printing',
      elapsedMs: 0,
      progress: 0,
      filamentUsedMm: 0,
      layer: 0,
    };
    this.history.push(this.run);
    this.fault = null;
    this.nozzle.target = 215;
    this.bed.target = 60;
    return 'started';
  }

  #end(outcome: RunOutcome, fault: PrinterFault | null): boolean {
    if (this.active === null) return false;
    this.#stop(this.active, outcome);
    this.fault = fault;
    this.#emit('ended');
    return true;
  }

  #stop(run: Run, outcome: RunOutcome): void {
    run.state = outcome;
    run.endedAt = this.now;
    this.nozzle.target = 0;
    this.bed.target = 0;
  }

  #emit(event: PrinterEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}

function setElapsed(run: Run, ms: number): void {
  const { durationMs, filamentMm, layers } = run.file;
  run.elapsedMs = Math.min(ms, durationMs);
  run.progress = run.elapsedMs / durationMs;
  run.filamentUsedMm = run.progress * filamentMm;
  run.layer = Math.ceil(run.progress * layers);
}
