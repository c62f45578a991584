import { expect, it } from 'vitest';
import { splitFileName } from './split-file-name.ts';

it.each([
  ['order-1042/bracket_left.gcode', ['order-', '1042/', 'bracket_', 'left.gcode']],
  ['parts\\lid.3mf', ['parts\\', 'lid.3mf']],
  ['gehaeusedeckelhinten.gcode', ['gehaeusedeckelhinten', '.gcode']],
  ['lid (copy 3).gcode', ['lid ', '(copy ', '3).gcode']],
  ['v2_gehaeusedeckel.gcode.3mf', ['v2_', 'gehaeusedeckel', '.gcode', '.3mf']],
  ['CableChainLink0.2mm+lid.gcode', ['Cable', 'Chain', 'Link0.2mm+', 'lid', '.gcode']],
  ['lid', ['lid']],
])('splits %s at natural break points', (file, parts) => {
  expect(splitFileName(file)).toEqual(parts);
});
