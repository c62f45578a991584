/** Bambu Studio's command line, as of 2.9. */
import type { Slicer } from '../slicer.ts';
import { familyMember } from './session.ts';

export const BAMBU_STUDIO: Slicer = familyMember({
  name: 'BambuStudio',
  logArguments: () => [],
  // It writes a result on every system, so a run without one has crashed.
  needsResult: true,
  clearanceKey: 'extruder_clearance_max_radius',
  solidPattern: 'zig-zag',
  fixedSettings: {},
});
