import { expect, it } from 'vitest';
import { splitName } from './split-name.ts';

it.each([
  ['bin_PETG_MK4S_2h11m.gcode', 'bin_PETG_MK4S', '_2h11m'],
  ['bin_PLA_P1S_1d2h11m.gcode.3mf', 'bin_PLA_P1S_', '1d2h11m'],
  ['Halterung für Kabel.gcode.3mf #2', 'Halterung für K', 'abel'],
  ['bin', '', 'bin'],
])('cuts %s without losing anything', (name, head, tail) => {
  const parts = splitName(name);
  expect(parts).toMatchObject({ head, tail });
  expect(parts.head + parts.tail + parts.extension + parts.plate).toBe(name);
});
