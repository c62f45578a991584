import { expect, it } from 'vitest';
import { downloadName } from './uploads.ts';

it.each([
  ['box.gcode.3mf', '3mf', 'box.gcode.3mf'],
  ['CLIP.GCODE', 'gcode', 'CLIP.gcode'],
  ['run.exe', 'gcode', 'run.exe.gcode'],
  ['../autostart\\a', 'ufp', '__autostart_a.ufp'],
] as const)('saves %s (%s) as %s', (name, format, expected) => {
  expect(downloadName({ name, format })).toBe(expected);
});
