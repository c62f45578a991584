/**
 * `npm run samples`: slices the files in electron/cli/demo/samples. They have no start code and must not be printed.
 * Needs Debian's prusa-slicer and cura-engine, and the definitions from its cura package (or CURA_DEFINITIONS).
 * On the command line, the slicers write neither thumbnails nor packages, so this script adds them.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { materialProfile, thumbnailComment, zip } from '#electron/files/slicer/testing/files.ts';
import { draw, loadRenderer } from '../../icons/draw.ts';
import { forkSamples } from './forks.ts';
import { BRACKET, CLIP, copies, LID, type Model, SIGN, SPACER, toAmf, toStl, toSvg, tray } from './models.ts';

type Filament = Readonly<{ material: string; colour: string; density: number }>;

const pla = (colour: string): Filament => ({ material: 'PLA', colour, density: 1.24 });
const petg = (colour: string): Filament => ({ material: 'PETG', colour, density: 1.27 });
const ORANGE = petg('#FF6F1E');
const TEAL = petg('#77C4C9');
const BLUE = pla('#3F5B7B');
const WHITE = pla('#FDFDFD');
const ASA: Filament = { material: 'ASA', colour: '#F2F2F2', density: 1.07 };

const THUMBNAIL_PIXELS = 256;
const WARNING = '; PrintRaft sample. Do not print.';
const DEFINITIONS = process.env.CURA_DEFINITIONS ?? '/usr/share/cura/resources/definitions';

const directory = mkdtempSync(join(tmpdir(), 'printraft-samples-'));
process.on('exit', () => rmSync(directory, { recursive: true }));

function runSlicer(command: string, args: string[]): { gcode: string; log: string } {
  const { status, stderr, error } = spawnSync(command, [...args, '-o', 'out.gcode'], {
    cwd: directory,
    encoding: 'utf8',
  });
  if (status !== 0) throw error ?? new Error(`${command} failed:\n${stderr.slice(-1000)}`);
  return { gcode: readFileSync(join(directory, 'out.gcode'), 'utf8'), log: stderr };
}

const picture = (models: Model[], filaments: Filament[]) =>
  draw(
    toSvg(
      models,
      filaments.map(({ colour }) => colour),
    ),
    THUMBNAIL_PIXELS,
  ).png;

const assignments = (settings: Record<string, string | number>) =>
  Object.entries(settings).map(([key, value]) => `${key}=${value}`);

function prusaSlicer(printer: string, models: Model[], filaments: Filament[]): string {
  // Thick layers and little infill keep the files small.
  const settings = assignments({
    printer_model: printer,
    nozzle_diameter: filaments.map(() => 0.4).join(),
    filament_diameter: filaments.map(() => 1.75).join(),
    filament_density: filaments.map(({ density }) => density).join(),
    filament_type: filaments.map(({ material }) => material).join(';'),
    filament_colour: filaments.map(({ colour }) => colour).join(';'),
    layer_height: 0.3,
    first_layer_height: 0.3,
    extrusion_width: 0.55,
    perimeters: 2,
    top_solid_layers: 1,
    bottom_solid_layers: 1,
    fill_density: '10%',
    fill_pattern: 'rectilinear',
    fill_angle: 0,
    gap_fill_enabled: 0,
    skirts: 0,
    gcode_label_objects: 1,
    start_gcode: WARNING,
  });
  writeFileSync(join(directory, 'settings.ini'), settings.join('\n'));
  writeFileSync(join(directory, 'model.amf'), toAmf(models));
  const { gcode } = runSlicer('prusa-slicer', ['--export-gcode', '--load', 'settings.ini', 'model.amf']);
  return gcode.replace('\n', `\n${thumbnailComment(picture(models, filaments), THUMBNAIL_PIXELS)}`);
}

function curaEngine(model: Model): string {
  const settings = assignments({
    layer_height: 0.3,
    material_diameter: 1.75,
    adhesion_type: 'none',
    center_object: 'true',
    top_layers: 1,
    bottom_layers: 1,
    initial_bottom_layers: 1,
    infill_line_distance: 8,
    machine_start_gcode: WARNING,
  }).flatMap((setting) => ['-s', setting]);
  writeFileSync(join(directory, 'model.stl'), toStl(model));
  const definitions = ['fdmprinter', 'fdmextruder'].flatMap((name) => [
    '-j',
    join(DEFINITIONS, `${name}.def.json`),
  ]);
  const { gcode, log } = runSlicer('CuraEngine', [
    'slice',
    '-v',
    ...definitions,
    ...settings,
    '-e0',
    ...settings,
    '-l',
    'model.stl',
  ]);
  // The engine logs the final header, and Cura puts it in place of the provisional one.
  const header = /;FLAVOR:.*\n(?:;.*\n)+/;
  const final = header.exec(log)?.[0];
  if (final === undefined) throw new Error('CuraEngine did not log its header.');
  return gcode.replace(header, final);
}

await loadRenderer();
const samples = {
  'corner-bracket.gcode': prusaSlicer('MK4S', [BRACKET], [ORANGE]),
  'corner-bracket-xl.gcode': prusaSlicer('XL5', [BRACKET], [ORANGE]),
  'cable-clips.gcode': prusaSlicer('MK4S', copies(CLIP, 4, 28), [BLUE]),
  'first-aid-sign.gcode': prusaSlicer('XL5', [SIGN], [WHITE, ORANGE]),
  'parts-box.gcode.3mf': zip({
    'Metadata/plate_1.gcode': prusaSlicer('Bambu Lab X1 Carbon', [tray(70, 50, 30)], [TEAL]),
    'Metadata/plate_2.gcode': prusaSlicer('Bambu Lab X1 Carbon', [LID], [WHITE]),
  }),
  'drawer-tray.gcode': prusaSlicer('Creality K1 Max', [tray(60, 60, 20)], [WHITE]),
  'sensor-case.gcode': prusaSlicer('Voron 2.4 350', [tray(36, 36, 20)], [ASA]),
  'screw-bin.gcode.3mf': zip({
    'Metadata/plate_1.gcode': prusaSlicer('Bambu Lab P1S', [tray(40, 40, 30)], [TEAL]),
  }),
  'spacer.gcode': curaEngine(SPACER),
  'pen-cup.ufp': zip({
    '/3D/model.gcode': curaEngine(tray(40, 40, 50)),
    '/Metadata/thumbnail.png': picture([tray(40, 40, 50)], [BLUE]),
    '/Materials/pla.xml.fdm_material': materialProfile({ ...BLUE, guid: 'sample-pla', diameter: 1.75 }),
  }),
  ...forkSamples((model, colour) => picture([model], [pla(colour)])),
};
for (const [name, content] of Object.entries(samples)) {
  writeFileSync(new URL(`../../../electron/cli/demo/samples/${name}`, import.meta.url), content);
}
