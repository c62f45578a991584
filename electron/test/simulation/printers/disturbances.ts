/** What happens to the printers without PrintRaft being told. */
import type { Random } from '../../../cluster/raft/testing/random.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import type { Timeline } from '../timeline.ts';
import { dismissResult, FILE_MM } from '../../../printers/testing/memory-driver.ts';
import { NOZZLES_UM, OUTSIDE_DESIGNS, type Reel } from './catalogue.ts';
import { type Machine, TIME_SCALE } from './machine.ts';
import { canReport, type Truth } from './truth.ts';
import { evidenceOf } from './usage-evidence.ts';

export type Floor = Readonly<{
  timeline: Timeline;
  random: Random;
  machines: readonly Machine[];
  /** The spools that are in no printer. */
  shelf: Reel[];
  truth: Truth;
  /** Whether people record every swap, weigh after most prints, and do nothing that a printer cannot report. */
  isTidy: boolean;
  /** Whether things fail. People use the printers either way. */
  hasFaults: boolean;
  count: (kind: string, detail?: string) => void;
}>;

/** On the timeline. Longer than a lease, and than a new owner waits for a start. */
export const LONG_OUTAGE_MS = 9_000;

/** As named in a run's counts. Each is also counted `… during a start`, if the upload has begun. */
export const HAZARDS = [
  'tagged spool',
  'described spool',
  'undescribed spool',
  'unreported spool',
  'nozzle change',
  'panel print',
  'hidden print',
  'switched off',
  'heater fault',
  'swapped addresses',
] as const;
type Hazard = (typeof HAZARDS)[number];

/** Now and then, does something to a running print. */
export function usePanel(machine: Machine, floor: Floor): void {
  const { printer } = machine;
  const { random, hasFaults } = floor;
  // A long print has enough reports to show what its checkpoints cost.
  printer.settings.printMs = random.pick([hasFaults ? 1 : 8_000, 400, 1_000, 2_000]) * TIME_SCALE;
  printer.settings.prepareMs = random.pick([0, 0, 300]) * TIME_SCALE;
  machine.ejector.hasFaults = hasFaults;
  printer.settings.ignoreStarts = hasFaults && random.chance(0.01);
  const action = random.weighted({
    nothing: 400,
    cancel: 3,
    pause: 2,
    resume: 100,
    fail: hasFaults ? 2 : 0,
    reboot: hasFaults ? 1 : 0,
  });
  if (action !== 'nothing' && !(action === 'reboot' && machine.isAttended)) printer[action]();
  if (printer.active === null && printer.flow !== 1 && random.chance(0.3)) printer.setFlow(1);
  if (machine.build.kind === 'flashforge' && !machine.isHot && random.chance(0.1)) dismissResult(printer);
  const run = printer.active;
  // A long print is no more eventful than a short one.
  if (run?.state === 'printing' && random.chance(Math.min(0.06, 1_200 / run.file.durationMs)))
    changeUsage(machine, run, floor);
}

/** What makes a print use other filament than its file says, or its printer count wrongly. As named in a run's counts. */
export const USAGE_EVENTS = [
  'skipped object',
  'flow change',
  'restart',
  'run-out',
  'counter stall',
  'counter reset',
  'counter jump',
  'counter fall',
] as const;

function changeUsage(machine: Machine, run: Run, floor: Floor): void {
  const { printer, build } = machine;
  const evidence = evidenceOf(machine);
  const { random, timeline } = floor;
  const counter = build.kind === 'moonraker' && floor.hasFaults ? 1 : 0;
  const may = (what: 'flow' | 'skip') => !floor.isTidy || canReport(build.kind, what);
  const event = random.weighted<(typeof USAGE_EVENTS)[number] | 'nothing'>({
    nothing: 1,
    'skipped object': may('skip') && run.skipped.size === 0 ? 2 : 0,
    'flow change': may('flow') && build.kind !== 'bambu' && printer.flow === 1 ? 2 : 0,
    restart: build.kind === 'octoprint' && run.progress > 0.1 && run.skipped.size === 0 ? 3 : 0,
    // Without faults, about every tenth print ends a spool, as it does at 100 g from 1 kg.
    'run-out': !machine.mapsTools ? 0 : floor.hasFaults ? 5 : 1,
    'counter stall': counter,
    'counter reset': counter,
    'counter jump': counter,
    'counter fall': counter,
  });
  if (event === 'nothing') return;
  if (event === 'skipped object') printer.skipObject(random.pick(run.program.objects));
  else if (event === 'flow change') printer.setFlow(random.pick([0.8, 1.15]));
  else if (event === 'restart') {
    printer.pause();
    printer.restartPrint();
  } else if (event === 'run-out') {
    const slot = (machine.endingSlot = printer.currentSlot);
    evidence.removing(slot);
    machine.entries.add(-1);
    const reload = () => {
      if (machine.reelIn(slot) !== null) return;
      if (machine.isAttended) timeline.after(200, reload);
      else swapSpool(machine, floor, slot, 'described spool', false);
    };
    timeline.after(random.pick([600, 2_000]), reload);
  } else {
    evidence.miscounted.add(run);
    const mm = run.commandedMm;
    if (event === 'counter stall') machine.stall = { run, mm };
    else
      run.commandedMm = { 'counter reset': 0, 'counter jump': mm + 3 * FILE_MM, 'counter fall': 0.7 * mm }[
        event
      ];
  }
  floor.count(event, `${machine.id} at ${run.progress}`);
}

/** Returns what it did, if anything. */
export function disturb(machine: Machine, floor: Floor, only?: Hazard): Hazard | null {
  const { printer, build } = machine;
  const { random, timeline } = floor;
  if (machine.isAttended || machine.address !== machine.id || !printer.powered || printer.halted) return null;
  const faults = Number(floor.hasFaults);
  const untidy = Number(!floor.isTidy);
  const hazard =
    only ??
    random.weighted<Hazard>({
      'tagged spool': build.changer === 'ams' ? 8 : 0,
      'described spool': build.changer ? 8 * untidy : 0,
      'undescribed spool': build.changer ? 8 * untidy : 0,
      'unreported spool': untidy,
      'nozzle change': build.reportsNozzles ? 4 : 0,
      'panel print': 5,
      'hidden print': 2 * faults,
      'switched off': faults,
      'heater fault': 2 * faults,
      'swapped addresses': build.clone ? 1.5 * faults : 0,
    });
  if (hazard === 'heater fault') {
    machine.fault = { run: printer.active, isShared: false };
    printer.halt();
    // Whoever finds it switches it off and on, and thinks no more of it.
    timeline.after(random.pick([100, 400, 1_000]), () => printer.halted && printer.reboot());
  } else if (hazard === 'switched off') switchOff([machine], floor);
  else if (hazard === 'swapped addresses') {
    const clone = floor.machines.find(({ id }) => id === build.clone);
    if (!clone?.printer.powered || clone.isAttended) return null;
    switchOff([machine, clone], floor);
    const { address } = machine;
    machine.address = clone.address;
    clone.address = address;
  } else if (printer.active !== null) return null;
  else if (hazard === 'nozzle change') {
    const extruder = random.int(printer.nozzles.length);
    const diameterUm = random.pick(NOZZLES_UM.filter((um) => um !== printer.nozzles[extruder]?.diameterUm));
    if (random.chance(0.9)) machine.nozzleSettings[extruder] = diameterUm;
    printer.fitNozzle(extruder, diameterUm);
  } else if (hazard === 'panel print' || hazard === 'hidden print') {
    if (!printFromPanel(machine, random)) return null;
    if (hazard === 'hidden print') {
      printer.finish();
      printer.reboot();
    }
  } else if (machine.isHot) return null;
  else swapSpool(machine, floor, random.pick(machine.slots), hazard);
  floor.count(hazard, machine.id);
  return hazard;
}

/** Prints an earlier file again, or a new one from a slicer. */
function printFromPanel(machine: Machine, random: Random): boolean {
  const { id, printer, build, slots, panelRuns } = machine;
  if (printer.settings.ignoreStarts || slots.some((slot) => machine.reelIn(slot) === null)) return false;
  // Uploads pile up on a printer that cannot delete them.
  const earlier = () =>
    build.kind === 'flashforge' ? printer.history.at(-random.between(1, 3)) : printer.run;
  let { file: { name } = { name: '' }, plate = null } = (random.chance(0.3) ? earlier() : null) ?? {};
  if (name === '') {
    const { content, plates } = random.pick(
      OUTSIDE_DESIGNS.filter(
        ({ model, plates }) => model === build.model && (plates[0]?.tools.length ?? 0) <= slots.length,
      ),
    );
    name = `sliced-${id}-${printer.history.length + 1}`;
    plate = build.kind === 'bambu' ? random.between(1, plates.length) : null;
    printer.store(name, { content });
    const first = random.int(slots.length);
    if (machine.mapsTools) printer.toolMap = [0, 1].map((tool) => ((first + tool) % slots.length) + 1);
  }
  if (!printer.files.has(name)) return false;
  panelRuns.add(printer.history.length + 1);
  printer.start(name, plate ?? undefined);
  return true;
}

/** A printer with a separate host may be switched off alone. */
function switchOff(machines: readonly Machine[], { random, timeline }: Floor): void {
  const ms = random.pick([500, 2_000, 2_000, LONG_OUTAGE_MS]);
  for (const { printer, build } of machines) {
    const keepsHost = machines.length === 1 && build.clone !== undefined && random.chance(0.5);
    const set = (on: boolean) => (keepsHost ? printer.setPower(on) : printer.setMains(on));
    set(false);
    timeline.after(ms, () => set(true));
  }
}

/**
 * The tray of an `unreported spool` goes on describing the old one, if it describes anything.
 * @param mayPause whether the slot may stay empty for some seconds
 */
export function swapSpool(machine: Machine, floor: Floor, slot: number, how: Hazard, mayPause = true): void {
  const { random, shelf, timeline } = floor;
  const { printer } = machine;
  const old = machine.reelIn(slot);
  const tray = machine.tray(slot);
  const choices = shelf.filter(({ tag }) => (tag !== undefined) === (how === 'tagged spool'));
  if (choices.length === 0 || (old === null && mayPause)) return;
  const reel = random.pick(choices);
  shelf.splice(shelf.indexOf(reel), 1, ...(old ? [old] : []));
  machine.told.delete(slot);
  evidenceOf(machine).removing(slot);
  machine.entries.add(-1);
  const shown = how === 'described spool' ? reel : how === 'unreported spool' ? tray : null;
  const insert = () => {
    // Both at once, so that no report shows what the spool was last described as.
    printer.slots[slot - 1] = reel;
    if (!printer.describe(slot, { material: shown?.material ?? '', colourHex: shown?.colourHex ?? '' }))
      printer.load(slot, reel);
  };
  if (!mayPause || tray === null || random.chance(0.5)) return insert();
  printer.load(slot, null);
  timeline.after(random.pick([100, 600]), () => {
    // The operator may have filled the empty slot meanwhile.
    if (machine.reelIn(slot) === null) insert();
    else shelf.push(reel);
  });
}
