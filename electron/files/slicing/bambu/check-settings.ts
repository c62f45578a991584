/** Compares a slice's settings block with the profile's. Pure. */
import { isSameValue } from '#shared/domain/canonical.ts';
import { distinct } from '#shared/lib/arrays.ts';
import type { Difference, Expected } from './expected.ts';
import type { Gcode } from '../gcode.ts';
import { DERIVED, isWithheld } from './settings.ts';

/** What the program works out or notes for itself. None of it changes what one nozzle prints. */
const BOOKKEEPING = new Set([
  ...DERIVED,
  'different_settings_to_system',
  'inherits_group',
  'print_compatible_printers',
  'upward_compatible_machine',
  'extruder_colour',
  'filament_colour_type',
  'extruder_ams_count',
  'extruder_nozzle_stats',
  'filament_map',
  'filament_map_2',
  'filament_map_mode',
  'filament_nozzle_map',
  'filament_volume_map',
  'filament_self_index',
  // The tower may be moved onto the bed, and the outlines show where it stands.
  'wipe_tower_x',
  'wipe_tower_y',
  // It follows from the tower.
  'independent_support_layer_height',
  // Bambu Studio notes whether any object has one, also by a setting of its own.
  'has_scarf_joint_seam',
  // Bambu Studio turns it off in projects from before 2.7.
  'skirt_per_object',
]);

/** The settings that no version may drop, by the problem that a change is. */
const VITAL: readonly (readonly [Difference['code'], RegExp])[] = [
  [
    'otherPrinter',
    /^(?:printer_model|nozzle_diameter|printable_(?:area|height)|curr_bed_type|gcode_flavor)$/,
  ],
  ['otherFilament', /^filament_(?:type|diameter|ids)$/],
  ['otherTemperature', /^(?:nozzle_temperature|\w+_plate_temp)(?:_initial_layer)?$|^chamber_temperatures?$/],
  ['otherGcode', /_gcode$/],
];

/** Values that later versions of OrcaSlicer spell otherwise, as `key: old → new`. */
const RESPELLED =
  /^(?:ironing_angle: -1 → 0|wall_direction: auto → ccw|tree_support_wall_count: -1 → 0|\w+_pattern: zig-zag → rectilinear|enable_power_loss_recovery: (?:1 → enable|0 → disable))$/;

const valuesOf = (text: string) => text.split(/[,;]/).map((value) => value.replace(/\\?"/g, '').trim());

/** Loading a value may change its quotes and spaces. A later version may keep one for each nozzle, so `50` equals `50,50`. */
function isSame(wanted: string, found: string): boolean {
  const values = [wanted, found].map(valuesOf);
  return isSameValue(values[0], values[1]) || distinct(values.flat()).length === 1;
}

/** A note, a preset's name or a template may hold a person's text. */
function describe(key: string, ...values: (string | undefined)[]): string {
  const isPlain =
    !/_id$|_gcode$|notes$|name|custom|profile/.test(key) && values.every((value = '') => value.length <= 60);
  return isPlain ? `${key}: ${values.map((value) => value ?? '–').join(' → ')}` : key;
}

export function changedSettings({ profile, settings, tools }: Expected, gcode: Gcode): Difference[] {
  // The tower is dropped if nothing needs it.
  const needsTower = tools.length > 1 && settings.get('print_sequence') !== 'by object';
  const isFree = (key: string) =>
    BOOKKEEPING.has(key) || isWithheld(key) || (key === 'enable_prime_tower' && !needsTower);
  const isLater = gcode.version !== profile.version;
  const changes = distinct([...settings.keys(), ...gcode.settings.keys()]).flatMap((key) => {
    const wanted = settings.get(key);
    const found = gcode.settings.get(key);
    const rank = VITAL.findIndex(([, pattern]) => pattern.test(key));
    const code = VITAL[rank]?.[0] ?? (isLater ? 'olderProfile' : 'otherSettings');
    const detail = describe(key, wanted, found);
    // Another version has other settings, and a person approves its first plate. New G-code is never taken on trust.
    const isAdded = wanted === undefined && (code !== 'otherGcode' || isSame('', found ?? ''));
    const isRetired = found === undefined && rank < 0 && isLater;
    const isKept = wanted !== undefined && found !== undefined && isSame(wanted, found);
    if (isFree(key) || isAdded || isRetired || isKept || (isLater && RESPELLED.test(detail))) return [];
    return { rank: rank < 0 ? VITAL.length : rank, code, detail };
  });
  return changes.sort((a, b) => a.rank - b.rank).map(({ code, detail }) => ({ code, detail }));
}
