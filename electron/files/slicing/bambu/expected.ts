/** What the parts of the check compare, and what they find. */
import type { SliceProblem } from '#shared/domain/slicing/schema.ts';
import type { PlacedObject } from '../slicer.ts';
import type { Gcode, Settings } from '../gcode.ts';

/** `detail` has only numbers, commands and the slicer's own terms, and never a person's text. */
export type Difference = Pick<SliceProblem, 'code' | 'detail'>;

export type Expected = Readonly<{
  profile: Gcode;
  /** The profile's, with PrintRaft's changes. */
  settings: Settings;
  tools: readonly number[];
  objects: readonly PlacedObject[];
  /** A person has marked the profile's file as ejecting its part. */
  ejects: boolean;
}>;
