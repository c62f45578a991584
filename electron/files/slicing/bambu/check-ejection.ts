/** Finds an ejection that a script or a person added to the profile's file, and that its settings therefore lack. Pure. */
import { commandsIn, effectsOf } from '#shared/domain/ejection/gcode.ts';
import type { Difference, Expected } from './expected.ts';
import type { Gcode } from './gcode.ts';
import { outsideOf } from './template.ts';

/** The moves and macros after the last layer that come from none of the end templates. */
function addedMoves({ end, settings }: Gcode): string[] {
  const templates = ['filament_end_gcode', 'machine_end_gcode'].map((key) => settings.get(key) ?? '');
  return commandsIn(outsideOf(templates, end).join('\n'))
    .filter((command) => effectsOf(command).length > 0)
    .map(({ name }) => name);
}

/** A slice is marked as ejecting if its profile is, so the printer would start the next plate on top of its parts. */
export function lostEjection({ profile, ejects }: Expected, gcode: Gcode): Difference[] {
  // Some are the slicer's own, and the slice has as many of those.
  const lost = ejects ? addedMoves(profile)[addedMoves(gcode).length] : undefined;
  return lost === undefined ? [] : [{ code: 'addedEjection', detail: lost }];
}
