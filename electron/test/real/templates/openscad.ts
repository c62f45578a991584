/** The real OpenSCAD, which `.ci/run --all` installs, and the guide's template. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const OPENSCAD = '/usr/bin/openscad';

/** For `describe.skipIf`. Always false in CI, where a missing program must fail the test. */
export const lacksOpenScad = process.env.CI === undefined && !existsSync(OPENSCAD);

export const NAME_TAG = readFileSync(
  join(import.meta.dirname, '../../../../docs/guide/name-tag.scad'),
  'utf8',
);
