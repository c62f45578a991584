/** The physical printers, and how much each tells about itself. */
import { buffer } from 'node:stream/consumers';
import {
  OFFLINE_REPORT,
  type PrinterReport,
  type Tray,
  unknownTray,
} from '#shared/contract/printer-status.ts';
import { NO_MARKS } from '#shared/domain/machines/schema.ts';
import { nozzle } from '#shared/domain/testing/connected.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { type Driver, DriverError } from '../../../printers/drivers/driver.ts';
import { type Run, SimulatedPrinter } from '../../../printers/simulator/printer.ts';
import { memoryDriver, reportOf, sendStart, type Wire } from '../../../printers/testing/memory-driver.ts';
import type { Reel } from './catalogue.ts';
import { Ejector } from './ejector.ts';
import { EntryCounts } from './entry-counts.ts';
import type { Outlet } from './outlet.ts';

/** The printers' and the services' clocks run this much faster than the replicas', so that a short fault outlasts a lease. */
export const TIME_SCALE = 10;

/** One step of the simulation, on the timeline. */
export const STEP_MS = 200;
const HOT_MS = STEP_MS * TIME_SCALE;

type Build = Readonly<{
  /** That of its record, and its proper address. */
  id: string;
  kind: DriverKind;
  model: string;
  /**
   * `tools` has two tool heads, `box` two trays, and `ams` three that read tags and back each other up. Only these report
   * their filament.
   */
  changer?: 'tools' | 'box' | 'ams';
  reportsNozzles?: true;
  /** The printer from which its SD card was copied, or to which. */
  clone?: string;
  /** A name that tells it from its clone. */
  hostName?: string;
  /** It reports to Spoolman, with a token that names the printer or one that does not. */
  spoolman?: 'named' | 'shared';
}>;

const ESTABLISHED: readonly Build[] = [
  { id: 'twin-0', kind: 'moonraker', model: 'Voron 2.4', clone: 'twin-1', spoolman: 'named' },
  { id: 'twin-1', kind: 'moonraker', model: 'Voron 2.4', clone: 'twin-0', spoolman: 'shared' },
  { id: 'tools', kind: 'moonraker', model: 'Voron 2.4', changer: 'tools', reportsNozzles: true },
  { id: 'octo-0', kind: 'octoprint', model: 'MK4S', clone: 'octo-1', hostName: 'left' },
  { id: 'octo-1', kind: 'octoprint', model: 'MK4S', clone: 'octo-0', hostName: 'right' },
  { id: 'prusa-0', kind: 'prusalink', model: 'MK4S', reportsNozzles: true },
  { id: 'prusa-1', kind: 'prusalink', model: 'MK4S', reportsNozzles: true },
  { id: 'bambu-0', kind: 'bambu', model: 'P1S', changer: 'ams', reportsNozzles: true },
  { id: 'bambu-1', kind: 'bambu', model: 'P1S', changer: 'ams', reportsNozzles: true },
];

/** They run forks of Klipper, so they share the Voron's files. */
const EXPERIMENTAL: readonly Build[] = [
  { id: 'carbon', kind: 'elegoo-sdcp', model: 'Voron 2.4' },
  { id: 'carbon-2', kind: 'elegoo-mqtt', model: 'Voron 2.4', changer: 'box' },
  { id: 'k2', kind: 'creality', model: 'Voron 2.4', changer: 'box' },
  { id: 'ad5x', kind: 'flashforge', model: 'Voron 2.4', changer: 'box', reportsNozzles: true },
];

/** Each pair brings a plug, and a printer that clears its own plate. */
const COMPANIONS = [
  ['tools', 'prusa-0'],
  ['bambu-0', 'prusa-1'],
];

/** Six seeds in a row cover all combinations of workstations and plugs. The fleets take turns, because all at once are slow. */
export function buildsOf(seed: number): readonly Build[] {
  const turn = Math.floor((seed + 5) / 6);
  if (turn % 2 === 1) return ESTABLISHED;
  const companions = COMPANIONS[(turn / 2) % 2] ?? [];
  return [...EXPERIMENTAL, ...ESTABLISHED.filter(({ id }) => companions.includes(id))];
}

/** All times are the printer's, which every printer shares. */
export class Machine {
  readonly build: Build;
  readonly id: string;
  readonly printer = new SimulatedPrinter();
  readonly ejector: Ejector;
  /** Its smart plug, in the runs that have them. */
  outlet: Outlet | null = null;
  /** The id of the record that reaches it. */
  address: string;
  /** The workstations that cannot reach it. */
  readonly cutOff = new Set<string>();
  /** The activities of mistyped weighings that its operator has yet to undo. */
  readonly mistakes: string[] = [];
  /** The ids of the runs that were started at its panel. */
  readonly panelRuns = new Set<number>();
  /** The nozzles that it is set up for, which need not be the fitted ones. */
  readonly nozzleSettings: number[];
  /** The runs whose parts are on the plate. Clearing it replaces the list. */
  parts: Run[] = [];
  /** The heater fault that nobody has released. `isUsedByOthers` means that a workstation had time to pass it on. */
  fault: { readonly run: Run | null; isShared: boolean } | null = null;
  /** Its operator stands at it, waiting for PrintRaft's answer. Nobody else touches it meanwhile. */
  isAttended = false;
  /** When a person last confirmed its plate, or pressed Start. Infinity while they are doing so. */
  vouchedAt = 0;
  /** When any workstation last heard it. */
  observedAt = 0;
  /** When it was last more than a lease since both of those. */
  lapsedAt = -Infinity;
  /** By slot, the spool that a person has recorded since it was put there, and when. */
  readonly told = new Map<number, Readonly<{ reel: Reel; at: number }>>();
  /** By slot, a wrong description against which a person has given their word. */
  readonly overruled = new Map<number, string>();
  /** The slots that described their filament when PrintRaft printed from them, until a person next records a spool. */
  readonly printedFrom = new Map<number, Run>();
  readonly entries = new EntryCounts(this.printer);
  /** The spool that a person last chose in its Spoolman client. */
  activeReel: Reel | null = null;
  /** The slot whose filament is about to end. */
  endingSlot: number | null = null;
  /** The run whose filament counter is stuck, and at what. */
  stall: Readonly<{ run: Run; mm: number }> | null = null;

  /** Whether its prints end with the bed still on. */
  leavesBedOn = false;
  #shown: Partial<PrinterReport> = {};

  constructor(build: Build) {
    this.build = build;
    this.id = this.address = build.id;
    this.ejector = new Ejector(this);
    const { printer } = this;
    printer.slots = Array.from(
      { length: { none: 1, tools: 2, box: 2, ams: 3 }[build.changer ?? 'none'] },
      () => null,
    );
    if (build.changer === 'tools') printer.fitNozzle(1, 400);
    this.nozzleSettings = printer.nozzles.map(({ diameterUm }) => diameterUm);
    printer.usesBackups = build.changer === 'ams';
    printer.subscribe((event) => {
      if (this.stall) this.stall.run.commandedMm = this.stall.mm;
      if (event === 'started' && printer.run) this.parts.push(printer.run);
      if (event === 'started') this.#shown = {};
      if (event === 'ended' && this.leavesBedOn)
        this.#shown = { temperatures: [{ heater: 'bed', actual: 25, target: 25 }] };
    });
  }

  /** The slots' numbers, from 1. */
  get slots(): number[] {
    return this.printer.slots.map((_, index) => index + 1);
  }

  /** Whether a start chooses the slot of each tool. */
  get mapsTools(): boolean {
    return this.build.changer === 'box' || this.build.changer === 'ams';
  }

  /** A print has ended this instant. Changing a spool takes longer than its last reports do. */
  get isHot(): boolean {
    return (this.printer.history.at(-1)?.endedAt ?? -Infinity) >= this.printer.now - HOT_MS;
  }

  reelIn(slot: number): Reel | null {
    return (this.printer.slots[slot - 1] ?? null) as Reel | null;
  }

  /** The extruder, from 0, that a slot feeds. */
  extruderOf(slot: number): number {
    return this.build.changer === 'tools' ? slot - 1 : 0;
  }

  /** The run that PrintRaft started with this file, if any. */
  commandedRun(name: string): Run | undefined {
    return this.printer.history.find(({ id, file }) => file.name === name && !this.panelRuns.has(id));
  }

  /** Lets time pass. Real printers report far more often than this, so the moment at which filament ends is reported. */
  advance(ms: number, shelf: Reel[]): void {
    const { printer, endingSlot } = this;
    const reel = this.reelIn(endingSlot ?? 0);
    this.endingSlot = null;
    if (endingSlot === null || reel === null) return printer.advance(ms);
    const { remainingMm } = reel;
    reel.remainingMm = 0;
    printer.advance(1);
    // It has only snapped, so the stock lasts.
    reel.remainingMm = remainingMm;
    if (this.reelIn(endingSlot) === null) shelf.push(reel);
    printer.advance(ms - 1);
  }

  /** Null if the printer reports no filament. */
  tray(slot: number): Tray | null {
    if (this.build.changer === undefined) return null;
    const spool = this.printer.described(slot);
    return {
      ...unknownTray(slot, `T${slot}`),
      loaded: spool !== null,
      ...(spool?.material && { material: spool.material, colourHex: spool.colourHex }),
      tag: spool?.tag ?? null,
      nozzles: [this.extruderOf(slot)],
      feeding: this.printer.feeding === slot,
    };
  }

  /** Adds to its reports, until it next prints. */
  show(fields: Partial<PrinterReport>): void {
    this.#shown = fields;
    this.printer.release();
  }

  /** Returns a function that makes the reports of a connection that begins now. */
  connect(): () => PrinterReport {
    const missed = this.printer.active ? null : this.printer.run;
    return () => this.#report(this.printer.run === missed ? Infinity : -Infinity);
  }

  #report(connectedAt: number): PrinterReport {
    const { kind, reportsNozzles } = this.build;
    if (!this.printer.powered) return { ...OFFLINE_REPORT, state: 'off' };
    return {
      ...reportOf(this.printer, kind, connectedAt),
      complaints: this.ejector.complaints,
      temperatures: this.outlet?.temperatures ?? [],
      nozzles: reportsNozzles ? this.nozzleSettings.map((diameterUm) => nozzle(diameterUm)) : [],
      trays: this.slots.flatMap((slot) => this.tray(slot) ?? []),
      toolMapping: this.mapsTools ? 'mapped' : 'fixed',
      ...(!this.printer.halted && this.#shown),
    };
  }

  /** @param now the clock of the loop that uses the driver */
  driver(wire: Wire, now: () => number, isDamaged: () => boolean): Driver {
    const { printer } = this;
    const report = this.connect();
    const { id, kind, clone, hostName = null, changer } = this.build;
    const base = memoryDriver(printer, kind, wire, now);
    const driver: Driver = {
      ...base,
      info: { ...base.info, identity: clone ? kind : id, marks: { ...NO_MARKS, name: hostName } },
      status: () => wire('status', report),
      upload: async ({ name, open, signal }) => {
        const sent = await buffer(await open());
        await wire('upload', () => {
          if (signal.aborted) throw new DriverError('unreachable');
          const content = isDamaged() ? sent.subarray(1) : sent;
          const result = printer.store(name, { content });
          if (result !== 'stored') throw new DriverError(result === 'inUse' ? 'busy' : result);
          if (content !== sent) throw new DriverError('fileDiffers');
        });
      },
      start: ({ name, plateIndex, trays }) =>
        sendStart(printer, kind, wire, () => {
          if (printer.active === null) printer.toolMap = [];
          if (printer.active === null) for (const { tool, slot } of trays) printer.toolMap[tool] = slot;
          return printer.start(name, kind === 'bambu' ? plateIndex : undefined);
        }),
    };
    if (changer !== 'ams' && kind !== 'flashforge') return driver;
    return {
      ...driver,
      setTray: ({ slot, material, colourHex }) =>
        wire('setTray', () => {
          if (!printer.describe(slot, { material, colourHex: colourHex ?? '' }))
            throw new DriverError('refused');
        }),
    };
  }
}
