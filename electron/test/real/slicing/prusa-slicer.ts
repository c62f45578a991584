/** The real PrusaSlicer 2.9, which `.ci/run` unpacks. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { binaryStlOf, box } from '../../../files/models/testing/models.ts';
import { createTempDir } from '../../support/fixtures.ts';

export const PRUSA_SLICER = '/opt/prusaslicer/prusa-slicer';
/** One of OpenCASCADE's samples, which come with it. */
export const STEP_SAMPLE = '/opt/prusaslicer/root/usr/share/opencascade/data/step/screw.step';

const VENDORS = '/opt/prusaslicer/root/usr/share/PrusaSlicer/profiles';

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

type Settings = Record<string, string | number>;

async function sliceCube(cwd: string, presets: readonly string[], settings: Settings): Promise<Buffer> {
  await writeFile(join(cwd, 'cube.stl'), binaryStlOf(box(5, 5, 1)));
  const flags = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
  await promisify(execFile)(PRUSA_SLICER, [...presets, ...flags, '-g', '-o', 'cube.gcode', 'cube.stl'], {
    cwd,
  });
  return readFile(join(cwd, 'cube.gcode'));
}

/** Slices a cube as a shop would, to give a file that can be a profile. */
export const provenFile = async (printerModel: string, settings: Settings = {}): Promise<Buffer> =>
  sliceCube(await createTempDir(), [], { ...SETTINGS, 'printer-model': printerModel, ...settings });

/** Presets that come with the slicer. */
export const STOCK = {
  mk4s: {
    vendor: 'PrusaResearch',
    model: 'MK4S',
    printer: 'Original Prusa MK4S 0.4 nozzle',
    print: '0.20mm SPEED @MK4S 0.4',
    material: 'Prusament PLA @MK4S',
  },
  ender3: {
    vendor: 'Creality',
    model: 'ENDER3V2',
    printer: 'Creality Ender-3 V2 (0.4 mm nozzle)',
    print: '0.20 mm NORMAL (0.4 mm nozzle) @CREALITY',
    material: 'Generic PLA @CREALITY',
  },
  q5: {
    vendor: 'FLSun',
    model: 'Q5',
    printer: 'FLSun Q5',
    print: '0.20mm SPEED @FLSUN',
    material: 'Generic PLA @FLSUN',
  },
};

/** Like `provenFile`, for a user who has installed these presets. */
export async function stockFile(
  { vendor, model, printer, print, material }: typeof STOCK.mk4s,
  settings: Settings,
) {
  const cwd = await createTempDir();
  await cp(join(VENDORS, `${vendor}.ini`), join(cwd, 'vendor', `${vendor}.ini`));
  await writeFile(
    join(cwd, 'PrusaSlicer.ini'),
    `[vendor:${vendor}]\nmodel:${model} = 0.4\n[filaments]\n${material} = 1\n`,
  );
  const presets = ['--printer-profile', printer, '--print-profile', print, '--material-profile', material];
  return sliceCube(cwd, ['--datadir', cwd, ...presets], settings);
}

/** The settings of a proven file that has two filaments. */
export const TWO_TOOLS = {
  'nozzle-diameter': '0.4,0.4',
  'filament-type': 'PLA;PLA',
  'filament-density': '1.24,1.24',
  'infill-extruder': 2,
  'solid-infill-extruder': 2,
  'wipe-tower': 1,
  'layer-gcode': 'G92 E0',
};
