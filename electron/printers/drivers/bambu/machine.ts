/** Reads a printer's nozzles, its storage and what occupies it outside a print, as Bambu Studio does. */
import type { BusyWith, Nozzle, Storage } from '#shared/contract/printer-status.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { bitsOf, type Hotend, type Print } from './messages.ts';
import { fedHotends, parkedHotends } from './rack.ts';

const STANDARD_NOZZLE_MM = 0.4;
const MAX_OTHER_SIZES = 6;
const SIDES = ['right', 'left'] as const;

const micrometres = (mm = 0) => (mm >= 0.001 && mm < 10 ? Math.round(mm * 1000) : null);

const toNozzle = (hotend: Hotend | undefined, side: Nozzle['side']): Nozzle => ({
  diameterUm: micrometres(hotend?.diameter),
  type: hotend?.type || null,
  side,
});

/** One nozzle of each other size that an H2C's right extruder can fetch from its rack. */
function otherSizes(status: Print, mounted: Hotend | undefined): Nozzle[] {
  const sizes = distinct(parkedHotends(status).map(({ diameter = 0 }) => diameter));
  return sizes
    .filter((size) => size !== mounted?.diameter)
    .toSorted((a, b) => a - b)
    .slice(0, MAX_OTHER_SIZES)
    .map((size) => ({ diameterUm: micrometres(size), type: null, side: 'right' }));
}

/** Extruder 0 is the right one. An H3C or P3C has one extruder, but each of its hotends is listed. */
export function nozzlesOf(status: Print): Nozzle[] {
  const { ams, device, nozzle_diameter, nozzle_type } = status;
  const fed = fedHotends(status);
  if (fed.length > 0) return fed.map((hotend) => toNozzle(hotend, null));
  const extruders = device?.extruder?.info ?? [];
  const fittedTo = (extruder: number) => {
    const nozzle = extruders.find(({ id }) => id === extruder)?.hnow ?? extruder;
    return device?.nozzle?.info?.find(({ id }) => id === nozzle);
  };
  const feedsLeft = ams?.ams?.some(({ info }) => info !== undefined && SIDES[bitsOf(info, 8, 4)] === 'left');
  if (extruders.length > 1 || (extruders.length === 0 && feedsLeft))
    return [
      ...SIDES.map((side, extruder) => toNozzle(fittedTo(extruder), side)),
      ...otherSizes(status, fittedTo(0)),
    ];
  const { diameter, type } = fittedTo(0) ?? {};
  // If the old and the new field disagree, the one that the firmware does not maintain still has its default.
  const mm =
    diameter === undefined || diameter === STANDARD_NOZZLE_MM ? (nozzle_diameter ?? diameter) : diameter;
  return mm === undefined
    ? []
    : [{ diameterUm: micrometres(mm), type: type || nozzle_type || null, side: null }];
}

/** The two bits in `aux` and `home_flag` mean none, normal, abnormal and read-only. */
export function storageOf({ sdcard, aux, home_flag }: Print): Storage | null {
  const codes = [
    ...(aux === undefined ? [] : [bitsOf(aux, 12, 2)]),
    ...(home_flag === undefined ? [] : [(home_flag >> 8) & 3]),
  ];
  if (sdcard === undefined && codes.length === 0) return null;
  // An H2D sometimes clears the bits although it has a drive (Bambuddy), so `sdcard` outranks them.
  const isPresent = sdcard ?? codes.includes(1);
  return {
    state: codes.some((code) => code > 1) ? 'unusable' : isPresent ? 'ready' : 'missing',
    freeBytes: null,
  };
}

/** The values of `stg_cur` outside a stage. An idle A1 or P1 may report 0, which otherwise means printing. */
export const NO_STAGE = [-1, 0, 255];
const STAGES: readonly (readonly [BusyWith['kind'], readonly number[]])[] = [
  ['heating', [2, 7, 15, 49, 54, 58, 63]],
  ['homing', [13, 59]],
  ['filament', [4, 22, 24, 77]],
  ['calibrating', [1, 3, 8, 9, 12, 18, 19, 25, 31, 36, 37, 38, 39, 40, 43, 46, 47, 48, 53, 56, 60, 61, 65]],
];
/** The upper byte of `ams_status`. 3 only assists the extruder, and remains after a print. Drying is not among them. */
const AMS_AT_REST = [0, 3];
/** Changing filament, reading a tag, calibrating and a cold pull. */
const AMS_TASKS: Partial<Record<number, BusyWith['kind']>> = {
  1: 'filament',
  2: 'filament',
  4: 'calibrating',
  7: 'filament',
};
const UPDATING = /^(UPGRADE_REQUEST|DOWNLOADING|PRE_FLASH_(START|SUCCESS)|FLASHING)$/;
const UPDATE_IN_PROGRESS = 2;

/** What a printer is doing although its `gcode_state` is at rest. */
export function taskOf({ upgrade_state, ams_status = 0, ams, stg_cur = 0 }: Print): BusyWith | null {
  const { status = '', dis_state } = upgrade_state ?? {};
  if (UPDATING.test(status) || dis_state === UPDATE_IN_PROGRESS) return { kind: 'other', text: status };
  const amsTask = (ams_status >> 8) & 0xff;
  if (!AMS_AT_REST.includes(amsTask)) {
    const kind = AMS_TASKS[amsTask];
    return kind ? { kind, text: '' } : { kind: 'other', text: `ams_status ${ams_status}` };
  }
  if (/[^0]/.test(ams?.tray_reading_bits ?? '')) return { kind: 'filament', text: '' };
  if (NO_STAGE.includes(stg_cur)) return null;
  const [kind] = STAGES.find(([, stages]) => stages.includes(stg_cur)) ?? [];
  return kind ? { kind, text: '' } : { kind: 'other', text: `stg_cur ${stg_cur}` };
}
