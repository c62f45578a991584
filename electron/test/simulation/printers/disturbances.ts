/** What happens to the printers without PrintRaft being told. */
import type { Random } from '../../../cluster/raft/testing/random.ts';
import type { Timeline } from '../timeline.ts';
import { NOZZLES_UM, type Reel } from './catalogue.ts';
import { type Machine, TIME_SCALE } from './machine.ts';

export type Floor = Readonly<{
  timeline: Timeline;
  random: Random;
  machines: readonly Machine[];
  /** The spools that are in no printer. */
  shelf: Reel[];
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
export function usePanel(machine: Machine, random: Random): void {
  const { printer } = machine;
  printer.settings.printMs = random.pick([1, 400, 1_000, 2_000]) * TIME_SCALE;
  printer.settings.prepareMs = random.pick([0, 0, 300]) * TIME_SCALE;
  printer.settings.ignoreStarts = random.chance(0.01);
  const action = random.weighted({ nothing: 400, cancel: 2, fail: 2, pause: 2, resume: 100, reboot: 1 });
  if (action !== 'nothing' && !(action === 'reboot' && machine.isAttended)) printer[action]();
}

/** Returns what it did, if anything. */
export function disturb(machine: Machine, floor: Floor, only?: Hazard): Hazard | null {
  const { printer, build } = machine;
  const { random, timeline } = floor;
  if (machine.isAttended || machine.address !== machine.id || !printer.powered || printer.halted) return null;
  const hazard =
    only ??
    random.weighted<Hazard>({
      'tagged spool': build.changer === 'ams' ? 8 : 0,
      'described spool': build.changer ? 8 : 0,
      'undescribed spool': build.changer ? 8 : 0,
      'unreported spool': 1,
      'nozzle change': build.reportsNozzles ? 4 : 0,
      'panel print': 5,
      'hidden print': 2,
      'switched off': 1,
      'heater fault': 2,
      'swapped addresses': build.clone ? 1.5 : 0,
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
    [machine.address, clone.address] = [clone.address, machine.address];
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
  } else swapSpool(machine, floor, random.pick(machine.slots), hazard);
  floor.count(hazard, machine.id);
  return hazard;
}

function printFromPanel({ printer, panelRuns }: Machine, random: Random): boolean {
  const name = (random.chance(0.3) && printer.run?.file.name) || `panel-${printer.history.length}`;
  if (name.startsWith('panel-')) printer.store(name, { filamentMm: 0 });
  if (!printer.files.has(name) || printer.settings.ignoreStarts) return false;
  panelRuns.add(printer.history.length + 1);
  printer.start(name);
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
  const [old, tray] = [machine.reelIn(slot), machine.tray(slot)];
  const choices = shelf.filter(({ tag }) => (tag !== undefined) === (how === 'tagged spool'));
  if (choices.length === 0 || (old === null && mayPause)) return;
  const reel = random.pick(choices);
  shelf.splice(shelf.indexOf(reel), 1, ...(old ? [old] : []));
  machine.told.delete(slot);
  const shown = how === 'described spool' ? reel : how === 'unreported spool' ? tray : null;
  const insert = () => {
    // Both at once, so that no report shows what the spool was last described as.
    printer.slots[slot - 1] = reel;
    if (!printer.describe(slot, { material: shown?.material ?? '', colourHex: shown?.colourHex ?? '' }))
      printer.load(slot, reel);
  };
  if (!mayPause || tray === null || random.chance(0.5)) return insert();
  printer.load(slot, null);
  timeline.after(random.pick([100, 600]), insert);
}
