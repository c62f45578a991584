import { expect, it } from 'vitest';
import { printName, runName } from './names.ts';

it.each([
  ['customers/acme/bracket v2.gcode', 'bracket v2.gcode'],
  ['/usb/Gr%C3%BCn%20Vase.bgcode', 'Grün Vase.bgcode'],
  ['C:\\prints\\lid.gcode.3mf', 'lid.gcode.3mf'],
  ['15%_infill.gcode', '15%_infill.gcode'],
  ['1/4 inch adapter', '1/4 inch adapter'],
  ['cable-tray-P-0042-m5x2k9a1.gcode.3mf', 'cable-tray.gcode.3mf'],
])('shows %s as %s', (reported, shown) => expect(runName(reported)).toBe(shown));

it("prefers the printer's name to the job's", () => {
  const job = { file: 'job.gcode' };
  expect(printName({ outside: { file: 'a/own.gcode' } }, job)).toBe('own.gcode');
  expect(printName({ outside: { file: null } }, job)).toBe('job.gcode');
});
