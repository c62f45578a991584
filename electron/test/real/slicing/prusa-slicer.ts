/** The real PrusaSlicer 2.9, which `.ci/run` unpacks. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { binaryStlOf, box } from '../../../files/models/testing/models.ts';
import { createTempDir } from '../../support/fixtures.ts';

export const PRUSA_SLICER = '/opt/prusaslicer/prusa-slicer';
/** One of OpenCASCADE's samples, which come with it. */
export const STEP_SAMPLE = '/opt/prusaslicer/root/usr/share/opencascade/data/step/screw.step';

/** For `describe.skipIf`. Always false in CI, where a missing slicer must fail the test. */
export const lacksSlicer = process.env.CI === undefined && !existsSync(PRUSA_SLICER);

/** Cold and fast, with end code that leaves the printer homed. */
const SETTINGS = {
  'gcode-flavor': 'klipper',
  'gcode-label-objects': 'firmware',
  'use-relative-e-distances': 1,
  'start-gcode': 'G28',
  'end-gcode': 'M104 S0',
  'bed-shape': '0x0,200x0,200x200,0x200',
  'filament-density': 1.24,
  temperature: 0,
  'first-layer-temperature': 0,
  'first-layer-speed': 100,
  cooling: 0,
  skirts: 0,
};

/** Slices a cube as a shop would, to give a file that can be a profile. */
export async function provenFile(
  printerModel: string,
  settings: Record<string, string | number> = {},
): Promise<Buffer> {
  const cwd = await createTempDir();
  await writeFile(join(cwd, 'cube.stl'), binaryStlOf(box(5, 5, 1)));
  const all = { ...SETTINGS, 'printer-model': printerModel, ...settings };
  const flags = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
  await promisify(execFile)(PRUSA_SLICER, [...flags, '-g', '-o', 'cube.gcode', 'cube.stl'], { cwd });
  return readFile(join(cwd, 'cube.gcode'));
}
