/** Finds an ejection that a script or a person added to the profile's file, and that its settings therefore lack. Pure. */
import { commandsIn, effectsOf } from '#shared/domain/ejection/gcode.ts';
import { outsideOf } from './gcode-template.ts';
import type { Gcode } from './gcode.ts';

/** As PrusaSlicer names them, and then as Bambu Studio and OrcaSlicer do. */
const END_TEMPLATES = ['end_filament_gcode', 'end_gcode', 'filament_end_gcode', 'machine_end_gcode'];

/** The moves and macros after the last layer that come from none of the end templates. */
function addedMoves({ end, settings }: Gcode): string[] {
  const templates = END_TEMPLATES.map((key) => settings.get(key) ?? '');
  return commandsIn(outsideOf(templates, end).join('\n'))
    .filter((command) => effectsOf(command).length > 0)
    .map(({ name }) => name);
}

/**
 * Returns the first move of the profile's ejection that the slice lacks. A slice is marked as ejecting if its profile is,
 * so the printer would start the next plate on top of its parts.
 */
export function lostEjection(profile: Gcode, slice: Gcode): string | undefined {
  // Some are the slicer's own, and the slice has as many of those.
  return addedMoves(profile)[addedMoves(slice).length];
}
