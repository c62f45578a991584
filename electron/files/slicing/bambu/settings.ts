/** Turns a profile's settings into those of a project for Bambu Studio or OrcaSlicer. Pure. */
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import type { Project } from '../slicer.ts';
import type { Member } from './call.ts';
import type { Settings } from '../gcode.ts';

/** OrcaSlicer adds these to the block for printers that look for PrusaSlicer's names. They are no settings. */
export const DERIVED = [
  'bed_shape',
  'first_layer_bed_temperature',
  'first_layer_temperature',
  'first_layer_height',
];

/** A plate may override these, or the slicer adapts them to it, so only its G-code says how the profile was sliced. */
const OF_PLATE = [
  'curr_bed_type',
  'print_sequence',
  'spiral_mode',
  'first_layer_print_sequence',
  'other_layers_print_sequence',
  'other_layers_print_sequence_nums',
  'enable_prime_tower',
  'independent_support_layer_height',
  'wipe_tower_x',
  'wipe_tower_y',
];

/** What would run a program, or has a printer's address or key. */
export const isWithheld = (key: string): boolean => /^post_process$|plugin|^print_?host/.test(key);

/** OrcaSlicer's own defaults, which the library reads as "any colour". */
const NO_COLOURS = ['#F2754E', '#26A69A'];

/** The values of a setting that has one for each filament or nozzle. */
export const listOf = (settings: Settings, key: string): string[] => settings.get(key)?.split(/[,;]/) ?? [];

/**
 * A plate is printed in any colours, so a change purges as much as the profile's does in the worse direction. With 170 mm³
 * from white to black and 600 back, both get 600. The block's volumes already include the multiplier.
 */
function purgesOf(profile: Settings, filaments: number): Record<string, string> {
  const volumes = listOf(profile, 'flush_volumes_matrix').map(Number);
  if (volumes.length !== filaments ** 2) return {};
  const opposite = (at: number) => volumes[(at % filaments) * filaments + Math.floor(at / filaments)] ?? 0;
  return {
    flush_volumes_matrix: volumes.map((volume, at) => Math.max(volume, opposite(at))).join(),
    flush_multiplier: '1',
    ...(profile.has('flush_multiplier_fast') && { flush_multiplier_fast: '1' }),
  };
}

/** What PrintRaft changes in a profile, as the settings block will spell it. */
export function changesFor(
  member: Member,
  profile: Settings,
  { supports, infillPercent }: SliceSettings,
): Record<string, string> {
  const filaments = listOf(profile, 'filament_type');
  const colours = filaments.map((_, tool) => NO_COLOURS[tool % NO_COLOURS.length]).join(';');
  const supportType = profile.get('support_type');
  return {
    ...member.fixedSettings,
    ...purgesOf(profile, filaments.length),
    filament_colour: colours,
    ...(profile.has('filament_multi_colour') && { filament_multi_colour: colours }),
    ...(supports !== null && { enable_support: String(Number(supports)) }),
    // Manual supports grow only where a person has painted them.
    ...(supports && supportType && { support_type: supportType.replace('(manual)', '(auto)') }),
    ...(infillPercent !== null && { sparse_infill_density: `${infillPercent}%` }),
    ...(infillPercent === 100 && { sparse_infill_pattern: member.solidPattern }),
  };
}

export const towerSettings = ({ tower }: Pick<Project, 'tower'>): Record<string, string> =>
  tower
    ? { wipe_tower_x: tower.x.toFixed(3), wipe_tower_y: tower.y.toFixed(3), wipe_tower_rotation_angle: '0' }
    : {};

/**
 * The content of `project_settings.config`. Both programs take any value as one string in the block's notation.
 * @param saved that of the profile, if it is a 3MF. It has values for every kind of nozzle, which the block lacks.
 */
export function projectSettings(
  profile: Settings,
  saved: Readonly<Record<string, unknown>> | undefined,
  changes: Readonly<Record<string, string>>,
): Record<string, unknown> {
  const fromBlock = [...profile].filter(([key]) => (saved ? OF_PLATE.includes(key) : !DERIVED.includes(key)));
  const all = Object.entries({ ...saved, ...Object.fromEntries(fromBlock), ...changes });
  const kept = Object.fromEntries(all.filter(([key]) => !isWithheld(key)));
  // OrcaSlicer 2.5 takes each setting from its system presets, unless it is listed as changed.
  const changed = Object.keys(kept).join(';');
  // The process comes before the filaments, and the printer after them.
  const presets = listOf(profile, 'filament_type').length + 2;
  return {
    ...kept,
    name: 'project_settings',
    from: 'project',
    post_process: [],
    // A process for other printers would be refused, although the profile was sliced with it.
    print_compatible_printers: [],
    different_settings_to_system: Array.from({ length: presets }, () => changed),
  };
}
