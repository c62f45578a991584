/** OrcaSlicer's command line, as of 2.4.2 and 2.5. */
import type { Slicer } from '../slicer.ts';
import { familyMember } from './session.ts';

export const ORCA_SLICER: Slicer = familyMember({
  name: 'OrcaSlicer',
  logArguments: (path) => ['--logfile', path],
  // It writes a result only on Linux.
  needsResult: false,
  clearanceKey: 'extruder_clearance_radius',
  solidPattern: 'rectilinear',
  // Objects are recognised by their labels, and these are only comments.
  fixedSettings: { gcode_label_objects: '1' },
});
