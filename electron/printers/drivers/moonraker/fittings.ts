/** What a Klipper printer's configuration lets a person control. See https://www.klipper3d.org/G-Codes.html. */
import { z } from 'zod';
import { type Limits, SAFE_LIMITS } from '#shared/contract/printer-status.ts';
import { orNull, Positive } from '../fields.ts';
import type { RawStatus } from './messages.ts';

/** Klipper accepts a target of `max_temp`, and then shuts down at the first overshoot. */
const OVERSHOOT_C = 5;

/** Klipper has no notion of a light, so it is told by its name. A leading `_` hides an object from people. */
const LIGHT = /^(output_pin|led|neopixel|dotstar) ((?!_)[\w-]+)$/;
const LIGHT_NAMES = [/(case|chamber|enclosure|cavity|day|main).*(light|led)/i, /light|lamp/i, /(^|_)leds?$/i];
const INDICATOR = /status|display|screen|logo|nozzle|hot_?end|tool|head|^sb_|button|knob|mmu|afc/i;

const LightStatus = z.object({ value: orNull(z.number()), color_data: orNull(z.array(z.array(z.number()))) });

type Light = Readonly<{ object: string; field: string; command: (on: boolean) => string }>;
export type Fittings = Readonly<{ limits: Limits; light: Light | null; canSkip: boolean }>;

export const NO_FITTINGS: Fittings = { limits: SAFE_LIMITS, light: null, canSkip: false };

function findLight(settings: RawStatus, objects: readonly string[]): Light | null {
  const candidates = objects.flatMap((object) => {
    const [, type, name] = LIGHT.exec(object) ?? [];
    return name === undefined || INDICATOR.test(name) ? [] : { object, type, name };
  });
  const [found] = LIGHT_NAMES.flatMap((pattern) => candidates.filter(({ name }) => pattern.test(name)));
  if (found === undefined) return null;
  const { object, type, name } = found;
  if (type === 'output_pin') {
    const scale = Positive.parse(settings[object.toLowerCase()]?.scale) ?? 1;
    return { object, field: 'value', command: (on) => `SET_PIN PIN=${name} VALUE=${on ? scale : 0}` };
  }
  const colours = (on: boolean) =>
    ['RED', 'GREEN', 'BLUE', 'WHITE'].map((channel) => `${channel}=${Number(on)}`);
  return {
    object,
    field: 'color_data',
    command: (on) => `SET_LED LED=${name} ${colours(on).join(' ')} SYNC=0`,
  };
}

/** @param settings Klipper's configuration, by section */
export function findFittings(
  settings: RawStatus,
  objects: readonly string[],
  extruders: readonly string[],
): Fittings {
  const limit = (heater: string, otherwise: number) => {
    const maximum = Positive.parse(settings[heater]?.max_temp);
    return maximum === null ? otherwise : Math.max(0, Math.floor(maximum) - OVERSHOOT_C);
  };
  return {
    limits: {
      nozzleC: Math.min(...extruders.map((name) => limit(name, SAFE_LIMITS.nozzleC))),
      bedC: objects.includes('heater_bed') ? limit('heater_bed', SAFE_LIMITS.bedC) : 0,
      speeds: [],
    },
    light: findLight(settings, objects),
    canSkip: objects.includes('exclude_object'),
  };
}

export function isLit({ light }: Fittings, status: RawStatus): boolean | null {
  if (!light) return null;
  const { value, color_data } = LightStatus.parse(status[light.object] ?? {});
  return (value === null ? color_data?.flat() : [value])?.some((level) => level > 0) ?? null;
}
