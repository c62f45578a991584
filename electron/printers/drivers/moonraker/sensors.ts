/** A Klipper printer's filament sensors. Each is an object named `TYPE NAME`. Times are monotonic ms. */
import { z } from 'zod';
import { distinct } from '#shared/lib/arrays.ts';
import { Text } from '../fields.ts';
import type { RawStatus } from './messages.ts';

const SENSOR = /^(?:filament_(?:switch|motion)_sensor (.+)|hall_filament_width_sensor)$/;
/** Any switch can be configured as a filament sensor, and a changer has one for each of its lanes. */
const OTHER_USE = /button|btn|door|\blid|bypass|buffer|tangle|unload|compress|tension|mmu|gate|lane|hub/i;
const TOOL_IN_NAME = /(?:^|[^a-z])(?:extruder|tool|t|e)_?(\d+)/i;

/** Reads `toolhead.position`, which is X, Y, Z and E. */
const HasExtruded = z
  .array(z.number())
  .transform(([, , , e = 0]) => e !== 0)
  .catch(false);

/** Rounding keeps the noise of a temperature sensor from producing four reports a second. */
export const toTenths = (celsius: number): number =>
  Math.abs(celsius) > 1e6 ? celsius : Math.round(celsius * 10) / 10;

export const isMotionSensor = (object: string): boolean => object.startsWith('filament_motion');

/** How long filament must be present before a tool that was empty counts as loaded. */
const SETTLE_MS = 10_000;
/** A sensor that is empty again within this time is flapping. */
const FLAP_MS = 60_000;

/** A sensor that does nothing at a run-out may be there for any purpose, unless its name tells. */
function watchesFilament(name: string, { pause_on_runout, runout_gcode }: RawStatus[string]): boolean {
  const acts = pause_on_runout !== false || Text.parse(runout_gcode) !== null;
  return !OTHER_USE.test(name) && (acts || /fil|run.?out|spool/i.test(name));
}

/**
 * Finds the tool of each sensor that watches filament, by object. Only a motion sensor's configuration names its
 * extruder, so the others go by their names: `runout_t1`, or one for each extruder, such as `left` and `right`.
 * @param settings Klipper's configuration, by section
 */
export function findSensors(
  settings: RawStatus,
  objects: readonly string[],
  extruders: readonly string[],
): Map<string, number> {
  const sensors = objects.toSorted().flatMap((object) => {
    const [match, name = 'filament'] = SENSOR.exec(object) ?? [];
    const config = settings[object.toLowerCase()] ?? {};
    if (match === undefined || !watchesFilament(name, config)) return [];
    const configured = extruders.findIndex((extruder) => extruder === config.extruder);
    return { object, tool: configured < 0 ? TOOL_IN_NAME.exec(name)?.[1] : configured };
  });
  // A lone sensor may be named after the port that it is plugged into.
  if (sensors.length === 1 && extruders.length === 1)
    return new Map(sensors.map(({ object }) => [object, 0]));
  const unnamed = sensors.filter(({ tool }) => tool === undefined);
  const isOneEach = unnamed.length === extruders.length;
  return new Map(
    sensors.map((sensor) => [
      sensor.object,
      Number(sensor.tool ?? (isOneEach ? unnamed.indexOf(sensor) : 0)),
    ]),
  );
}

/** The tools that have an enabled sensor without filament. */
export function emptyTools(sensors: ReadonlyMap<string, number>, status: RawStatus): number[] {
  // A motion sensor detects nothing from the start of Klipper until the first move. Clearing a print brings back
  // `standby`, but only a restart puts the toolhead's extruder position back to 0.
  const hasMoved = status.print_stats?.state !== 'standby' || HasExtruded.parse(status.toolhead?.position);
  const empty = [...sensors].filter(([object]) => {
    const { enabled, filament_detected } = status[object] ?? {};
    return enabled === true && filament_detected === false && (hasMoved || !isMotionSensor(object));
  });
  return distinct(empty.map(([, tool]) => tool));
}

/** Takes a tool for empty at once, and for loaded only after a while, so that a loose contact starts no print. */
export class SteadyReading {
  /** The tools that have been empty. `loadedAt` is Infinity while they are. */
  readonly #tools = new Map<number, Readonly<{ loadedAt: number; settleMs: number }>>();

  /** Must get every reading. */
  note(empty: readonly number[], now: number): void {
    for (const [tool, { loadedAt, settleMs }] of this.#tools)
      if (!empty.includes(tool)) this.#tools.set(tool, { loadedAt: Math.min(loadedAt, now), settleMs });
    for (const tool of empty) {
      const { loadedAt = -Infinity, settleMs = 0 } = this.#tools.get(tool) ?? {};
      const lastedMs = now - loadedAt;
      this.#tools.set(tool, {
        loadedAt: Infinity,
        settleMs: lastedMs > FLAP_MS ? SETTLE_MS : Math.max(settleMs, 2 * lastedMs),
      });
    }
  }

  emptyTools(now: number): number[] {
    return [...this.#tools].flatMap(([tool, { loadedAt, settleMs }]) =>
      now < loadedAt + settleMs ? tool : [],
    );
  }
}
