/** A Klipper printer's extruders, and the changer that feeds them. They change only when Klipper restarts. */
import { z } from 'zod';
import type { PrinterFault, PrinterReport, Temperature, Tray } from '#shared/contract/printer-status.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Degrees, Nozzle, Text } from '../../fields.ts';
import { type HttpClient, optionalJson } from '../../http.ts';
import { findFittings, type Fittings, isLit, NO_FITTINGS } from '../fittings.ts';
import { QueryResult, RawStatus } from '../messages.ts';
import { emptyTools, findSensors, isMotionSensor, toTenths } from '../sensors.ts';
import { findAfc } from './afc.ts';
import { type Changer, type ChangerState, type Fields, type Klipper, trayOf } from './changer.ts';
import { findHappyHare } from './happy-hare.ts';
import { findQidiBox } from './qidi-box.ts';
import { findSnapmakerU1 } from './snapmaker-u1.ts';

/** The first changer that is found is used. A U1 may imitate AFC, and an add-on may replace QIDI's modules. */
const CHANGERS = [findSnapmakerU1, findHappyHare, findAfc, findQidiBox];
/** The objects of changers that PrintRaft does not read: Creality's CFS, Anycubic's ACE and others. */
const OTHER_CHANGERS = ['box', 'ace', 'ercf', 'trad_rack', 'zmod_ifs'];
/** The limits of a report. */
const MAX_NOZZLES = 16;
const MAX_TRAYS = 40;
const MAX_TEMPERATURES = 12;

/** Only a printer whose nozzle can be changed on its screen reports `nozzle_diameter` outside its configuration. */
const Extruder = z.compile(z.object({ temperature: Degrees, target: Degrees, nozzle_diameter: Nozzle }));
const Config = z.object({ result: QueryResult });

export class Equipment {
  readonly fittings: Fittings;
  /** The configured nozzle in micrometres, by extruder. */
  readonly #extruders: ReadonlyMap<string, number | null>;
  readonly #changer: Changer | null;
  /** The tool of each filament sensor, by object. */
  readonly #sensors: ReadonlyMap<string, number>;
  readonly #hasOtherChanger: boolean;

  constructor(
    extruders: ReadonlyMap<string, number | null> = new Map([['extruder', null]]),
    changer: Changer | null = null,
    fittings = NO_FITTINGS,
    sensors: ReadonlyMap<string, number> = new Map(),
    hasOtherChanger = false,
  ) {
    this.#sensors = sensors;
    this.#hasOtherChanger = hasOtherChanger;
    this.fittings = fittings;
    this.#extruders = extruders;
    this.#changer = changer;
  }

  /** @param objects the names of Klipper's objects */
  static async find(http: HttpClient, objects: readonly string[]): Promise<Equipment> {
    const config = optionalJson(
      await http.request('GET', '/printer/objects/query?configfile=settings'),
      Config,
    );
    const settings = RawStatus.catch({}).parse(config?.result.status.configfile?.settings);
    return Equipment.of(settings, objects, async (name) => {
      const { status, body } = await http.request('GET', `/server/files/config/${name}`);
      return status === 200 ? body.toString() : null;
    });
  }

  /** @param settings Klipper's configuration, by section */
  static async of(
    settings: RawStatus,
    objects: readonly string[],
    readConfig: Klipper['readConfig'],
  ): Promise<Equipment> {
    const extruders = Array.from({ length: MAX_NOZZLES }, (_, index) => `extruder${index || ''}`).filter(
      (name, index) => index === 0 || objects.includes(name),
    );
    let changer: Changer | null = null;
    for (const find of CHANGERS) changer ??= await find({ objects, extruders, readConfig });
    const diameters = extruders.map((name) => [name, Nozzle.parse(settings[name]?.nozzle_diameter)] as const);
    return new Equipment(
      new Map(diameters),
      changer,
      findFittings(settings, objects, extruders),
      findSensors(settings, objects, extruders),
      OTHER_CHANGERS.some((name) => objects.includes(name)),
    );
  }

  /** Returns `fields` with those that `describe` needs. */
  withFields(fields: Fields): Record<string, string[]> {
    const extruders = [...this.#extruders.keys()];
    const { light } = this.fittings;
    const wanted: (readonly [string, readonly string[]])[] = [
      ...Object.entries(fields),
      ...extruders.map((name) => [name, Object.keys(Extruder.shape)] as const),
      ...Object.entries(extruders.length > 1 ? { toolhead: ['extruder'] } : {}),
      ...Object.entries(this.#changer?.fields ?? {}),
      ...[...this.#sensors.keys()].map((name) => [name, ['enabled', 'filament_detected']] as const),
      ...Object.entries([...this.#sensors.keys()].some(isMotionSensor) ? { toolhead: ['position'] } : {}),
      ...(light ? [[light.object, [light.field]] as const] : []),
    ];
    const merged: Record<string, string[]> = {};
    for (const [name, names] of wanted) merged[name] = distinct([...(merged[name] ?? []), ...names]);
    return merged;
  }

  /** Returns null unless the printer maps tools. */
  changer(status: RawStatus): ChangerState | null {
    return this.#changer?.read(status) ?? null;
  }

  /** The tools that would print nothing. A changer loads the nozzle itself, so there only its trays tell. */
  emptyTools(status: RawStatus): number[] {
    if (this.#sensors.size === 0) return [];
    const isFed = this.#hasOtherChanger || this.changer(status)?.isBypassed === false;
    return isFed ? [] : emptyTools(this.#sensors, status).filter((tool) => tool < this.#extruders.size);
  }

  /** Whether the active extruder has no filament. Klipper gives no reason for a pause. */
  hasRunOut(status: RawStatus): boolean {
    const active = Text.parse(status.toolhead?.extruder) ?? 'extruder';
    return emptyTools(this.#sensors, status).includes([...this.#extruders.keys()].indexOf(active));
  }

  /** Adds the nozzles, their temperatures, the trays, the fittings and what the changer is doing. */
  describe(status: RawStatus, report: PrinterReport): PrinterReport {
    const extruders = [...this.#extruders].map(([name, configured]) => {
      const { temperature, target, nozzle_diameter } = Extruder.parse(status[name] ?? {});
      return { temperature, target, diameterUm: nozzle_diameter ?? configured };
    });
    const hotends = extruders.flatMap(({ temperature, target }): Temperature[] =>
      temperature === null ? [] : [{ heater: 'nozzle', actual: toTenths(temperature), target }],
    );
    const changer = this.changer(status);
    const { busyWith = null, fault = null } = changer ?? {};
    const isBusy = busyWith !== null && (report.state === 'idle' || report.state === 'busy');
    return {
      ...report,
      state: isBusy ? 'busy' : report.state,
      busyWith: isBusy ? busyWith : report.busyWith,
      faults: fault && report.state === 'paused' ? withReason(fault, report.faults) : report.faults,
      temperatures: [
        ...hotends.slice(0, MAX_TEMPERATURES - report.temperatures.length),
        ...report.temperatures,
      ],
      nozzles: extruders.map(({ diameterUm }) => ({ diameterUm, type: null, side: null })),
      trays: changer?.trays.slice(0, MAX_TRAYS) ?? this.#plainTrays(status),
      light: isLit(this.fittings, status),
      limits: this.fittings.limits,
      toolMapping: changer ? 'mapped' : 'fixed',
    };
  }

  #plainTrays(status: RawStatus): Tray[] {
    if (this.#extruders.size < 2) return [];
    const active = Text.parse(status.toolhead?.extruder);
    return [...this.#extruders.keys()].map((name, index) =>
      trayOf(index, `T${index}`, { nozzles: [index], feeding: active === null ? null : active === name }),
    );
  }
}

/**
 * Puts a changer's reason for a pause first. A run-out without a text is dropped, because sensors are empty during a
 * tool change. Another error from the console stays, because AFC may give an older one.
 */
function withReason(reason: PrinterFault, faults: readonly PrinterFault[]): PrinterFault[] {
  const told = faults.filter(({ text }) => text !== '');
  if (reason.text === '') return told.length > 0 ? told : [reason];
  return [reason, ...told.filter(({ text }) => !text.includes(reason.text) && !reason.text.includes(text))];
}
