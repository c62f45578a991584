import { expect, it } from 'vitest';
import { printName, runName } from './names.ts';

it.each([
  ['customers/acme/bracket v2.gcode', 'bracket v2.gcode'],
  ['/usb/Gr%C3%BCn%20Vase.bgcode', 'Grün Vase.bgcode'],
  ['C:\\prints\\lid.gcode.3mf', 'lid.gcode.3mf'],
  ['15%_infill.gcode', '15%_infill.gcode'],
  ['/usb/cable_clip_0.4n_0.2mm_PLA_MK4S_48m.bgcode', 'cable clip'],
  ['cable_clip_PLA_48m26s', 'cable clip'],
  ['1/4 inch adapter', '1/4 inch adapter'],
  ['cable-tray-P-0042-m5x2k9a1.gcode.3mf', 'cable-tray.gcode.3mf'],
])('shows %s as %s', (reported, shown) => expect(runName(reported)).toBe(shown));

it("prefers the part's name to the printer's, and that to the name of a job without a part", () => {
  const job = { name: 'job.gcode', part: null };
  const print = { outside: { file: 'a/own.gcode' } };
  expect(printName(print, { name: 'Clip', part: 'PT-0001' })).toBe('Clip');
  expect(printName(print, job, { name: 'Lid' })).toBe('Lid');
  expect(printName(print, job)).toBe('own.gcode');
  expect(printName({ outside: { file: null } }, job)).toBe('job.gcode');
});
