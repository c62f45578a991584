/**
 * Stands in for the command lines of Bambu Studio and OrcaSlicer, and behaves as their source says. Its first argument is
 * a file with its `Behaviour`, which it reads on every run.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { strFromU8, unzipSync } from 'fflate';
import { type Block, imitate, PRESET, type Program, type Thing, type Values } from './imitation.ts';

export type Behaviour = Program &
  Readonly<{
    system?: 'linux' | 'windows' | 'macos';
    fault?:
      | 'crash'
      | 'crashAfterFile'
      | 'errorWithExit0'
      | 'noFile'
      | 'hang'
      | 'rearrange'
      | 'invalidValues'
      | 'emptyLayer'
      | 'crowded';
    /** Settings that it replaces without a word. */
    replaces?: Values;
    /** OrcaSlicer 2.5 takes these unless the project lists them as changed. */
    systemPreset?: Values;
  }>;

const [behaviourPath = '', ...args] = process.argv.slice(2);
const behaviour = JSON.parse(readFileSync(behaviourPath, 'utf8')) as Behaviour;
const { name, version, system = 'linux', fault } = behaviour;
const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
// An option that the program lacks is an error.
const { values: options, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: {
    help: flag,
    datadir: text,
    arrange: text,
    slice: text,
    outputdir: text,
    'allow-newer-file': flag,
    'min-save': flag,
    'export-3mf': text,
    ...(name === 'OrcaSlicer' && { logfile: text }),
  },
});
const output = (file: string) => join(options.outputdir ?? '', file);

function writeResult(code: number, message: string, warning = ''): void {
  const result = { return_code: code, error_string: message, sliced_plates: [{ warning_message: warning }] };
  if (name === 'BambuStudio' || system === 'linux')
    writeFileSync(output('result.json'), JSON.stringify(result));
}

function fail(code: number, message: string, exitCode = code): never {
  const { logfile } = options;
  if (typeof logfile === 'string') writeFileSync(logfile, `${message} in ${positionals[0]}\n`);
  writeResult(code, message);
  process.exit(exitCode);
}

const matchesOf = (xml: string, pattern: RegExp) =>
  Array.from(xml.matchAll(pattern), (match) => match.slice(1));

function thingsIn(model: string, config: string, filaments: number): Thing[] {
  const objectIn = (xml: string, id = '') =>
    new RegExp(`<object id="${id}".*?</object>`, 's').exec(xml)?.[0] ?? '';
  const onPlate = matchesOf(config, /"object_id" value="(\d+)"/g).flat();
  const items = matchesOf(model, /<item objectid="(\d+)" transform="([^"]+)"/g).filter(([id = '']) =>
    onPlate.includes(id),
  );
  const shiftMm = fault === 'rearrange' || options.arrange !== '0' ? 30 : 0;
  return items.map(([id, transform = '']) => {
    const matrix = transform.split(' ').map(Number);
    const parts = matchesOf(objectIn(config, id), /<part id="(\d+)".*?"extruder" value="(\d+)"/g);
    const blocks = parts.map(([mesh, extruder]): Block => {
      const vertices = matchesOf(objectIn(model, mesh), /<vertex x="(.+?)" y="(.+?)" z="(.+?)"/g);
      const spanOf = (axis: number, shift = 0) => {
        const along = vertices.map((vertex) =>
          vertex.reduce(
            (sum, mm, row) => sum + Number(mm) * (matrix[3 * row + axis] ?? 0),
            (matrix[9 + axis] ?? 0) + shift,
          ),
        );
        return [Math.min(...along), Math.max(...along)] as const;
      };
      return {
        x: spanOf(0, shiftMm),
        y: spanOf(1),
        z: spanOf(2),
        tool: Number(extruder) > filaments ? 0 : Number(extruder) - 1,
      };
    });
    return { id: Number(id), name: /"name" value="(.*?)"/.exec(objectIn(config, id))?.[1] ?? '', blocks };
  });
}

function settingsIn(model: string, json: string): Values {
  if (!model.includes(`"Application">${name}-`)) return { ...PRESET, printer_model: '' };
  const saved = Object.entries(JSON.parse(json) as Record<string, string | string[]>);
  const settings = Object.fromEntries(saved.map(([key, value]) => [key, [value].flat().join(';')]));
  const changed = settings['different_settings_to_system']?.split(';') ?? [];
  const refreshed = Object.entries(behaviour.systemPreset ?? {}).filter(([key]) => !changed.includes(key));
  return { ...settings, ...Object.fromEntries(refreshed), ...behaviour.replaces };
}

function slice(): void {
  const entries = unzipSync(readFileSync(positionals[0] ?? ''));
  const entry = (path: string) => strFromU8(entries[path] ?? new Uint8Array());
  const model = entry('3D/3dmodel.model');
  const settings = settingsIn(model, entry('Metadata/project_settings.config'));
  const things = thingsIn(
    model,
    entry('Metadata/model_settings.config'),
    settings['filament_type']?.split(';').length ?? 1,
  );
  const [first, second] = things.map(({ blocks }) => blocks[0]?.x ?? [0, 0]);
  if (settings['post_process']) fail(-19, 'Post-processing scripts are not supported.');
  if (fault === 'crash') process.kill(process.pid, 'SIGKILL');
  if (fault === 'invalidValues') fail(-18, 'Invalid values.');
  if (fault === 'emptyLayer') {
    writeResult(-100, 'Slicing failed.', 'A layer is empty.\nObject: test1');
    process.exit(-100);
  }
  if (fault === 'crowded' && first && second && second[0] - first[1] < 8) fail(-101, 'Paths cross.');
  const { gcode, packaged } = imitate(behaviour, settings, things);
  if (fault !== 'noFile') {
    writeFileSync(output('plate_1.gcode'), gcode);
    if (options['export-3mf']) writeFileSync(output(options['export-3mf']), packaged);
  }
  if (fault === 'crashAfterFile') process.kill(process.pid, 'SIGKILL');
  if (fault === 'errorWithExit0') fail(-100, 'Slicing failed.', 0);
  writeResult(0, 'Success.');
  if (fault === 'hang') setInterval(() => undefined, 60_000);
}

if (!options.help) slice();
else if (system !== 'windows') process.stdout.write(`${name}-${version}:\nUsage: …\n`);
