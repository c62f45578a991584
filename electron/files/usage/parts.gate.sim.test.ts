/** What the summary and the scan together say about a plate's parts, and about its sameness. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { readSlicedFile } from '../slicer/sliced-file.ts';
import { zip } from '../slicer/testing/files.ts';
import { scanPlate } from './read.ts';

async function read(content: string | Buffer) {
  const path = join(await createTempDir(), 'upload');
  await writeFile(path, content);
  const { format, plates } = (await readSlicedFile(path)).metadata;
  const scans = await Promise.all(plates.map((plate) => scanPlate({ path, format, plate })));
  return { summaries: plates, scanned: scans.map(({ plate }) => plate) };
}

/** Three layers, in each of which every label is followed by a move. */
const layers = (labels: string[], x = 10) =>
  [1, 2, 3]
    .flatMap((z) => [';LAYER_CHANGE', ...labels.map((label, n) => `${label}\nG1 X${x + n} Y5 Z${z} E1 F900`)])
    .join('\n');
const program = (body: string) => `M83\n${body}\nM104 S0\nM140 S0\nM84\n`;
const comments = (...names: string[]) => names.map((name) => `; printing object ${name}`);
const meshes = (...names: string[]) => [...names, 'NONMESH'].map((name) => `;MESH:${name}`);
const klipper = (...names: string[]) =>
  names.map((name, n) => `EXCLUDE_OBJECT_DEFINE NAME=${name} CENTER=${n},5`);
const m486 = (...names: string[]) => names.map((name, n) => `M486 S${n}\nM486 A${name}`);

type ProjectPlate = Readonly<{ gcode: string; names?: string[]; colour?: string; type?: string }>;

function project(...plates: ProjectPlate[]): Buffer {
  const summaries = plates.map(({ names = [], colour = '#FF0000', type = 'PLA' }, n) => {
    const objects = names.map((name) => `<object name="${name}" skipped="false"/>`).join('');
    const filament = `<filament id="1" type="${type}" color="${colour}" used_m="0.01" used_g="0.03"/>`;
    return `<plate><metadata key="index" value="${n + 1}"/>${objects}${filament}</plate>`;
  });
  return zip({
    'Metadata/slice_info.config': `<config>${summaries.join('')}</config>`,
    ...Object.fromEntries(plates.map(({ gcode }, n) => [`Metadata/plate_${n + 1}.gcode`, gcode])),
  });
}

describe('the count of parts', () => {
  const counts = async (content: string | Buffer) => {
    const { summaries, scanned } = await read(content);
    return [summaries[0]?.partCount, scanned[0]?.partCount];
  };

  it.each<[string, string[], number | undefined]>([
    ['instances', comments('nut id:0 copy 0', 'nut id:0 copy 1', 'nut id:0 copy 2'), 3],
    ['a model that was added twice', comments('nut id:0 copy 0', 'nut id:1 copy 0'), 2],
    ['a box and its lid', comments('box id:0 copy 0', 'lid id:1 copy 0'), 1],
    ['two boxes with two feet each', meshes('box', 'box(1)', 'foot', 'foot(1)', 'foot(2)', 'foot(3)'), 2],
    ['two boxes and three lids', meshes('box', 'box(1)', 'lid', 'lid(1)', 'lid(2)'), 1],
    ['numbered models', meshes('tile_1.stl', 'tile_2.stl', 'tile.stl'), 1],
    ['the pieces of a split model', klipper('a.stl_1_id_0_copy_0', 'a.stl_2_id_1_copy_0'), 1],
    ['a filled bed', klipper('a.stl_id_0_copy_0', 'a.stl_1_id_1_copy_0', 'a.stl_2_id_2_copy_0'), 3],
    ['instances for Klipper', klipper("'nut_(Instance_1)'", "'nut_(Instance_2)'"), 2],
    ['equal names for Klipper', klipper("'nut'", "'nut'"), 2],
    ['instances for Marlin', m486('nut (Instance 1)', 'nut (Instance 2)'), 2],
    ['equal names for Marlin', m486('box', 'lid', 'box', 'lid'), 2],
    ['two kinds of label', [...klipper('a_stl', 'a_stl_1'), ...meshes('a.stl', 'a.stl(1)')], 2],
    ['ideaMaker', [';TOTAL_NUM: 2', ';PRINTING: a.stl', ';PRINTING: a(1).stl', ';PRINTING: NON-OBJECT'], 2],
    ['one object without a name', ['M486 S0'], 1],
    ['objects without names', ['M486 S0', 'M486 S1'], undefined],
    ['numbers as names', meshes('0_0', '0_1'), undefined],
    ['no labels', [''], undefined],
  ])('is read from %s', async (what, labels, count) => {
    const header = what === 'ideaMaker' ? ';Sliced by ideaMaker 4.2.0\n;Print Time: 60\n' : '';
    expect(await counts(header + program(layers(labels)))).toEqual([count, count]);
  });

  it.each<[string, string[], true | undefined]>([
    ['copies', ['Clip', 'Clip'], undefined],
    ['a filled bed', ['Clip', 'Clip 2', 'Clip 3'], undefined],
    ['boxes and as many lids', ['Box', 'Lid', 'Box', 'Lid'], undefined],
    ['clips and a test cube', ['Clip', 'Clip', 'Clip', 'Cube'], true],
    ['clips and two test cubes', ['Clip', 'Clip', 'Clip', 'Clip', 'Cube', 'Cube'], true],
    ['the pieces of a split model', ['clips.stl_1', 'clips.stl_2', 'clips.stl_3'], true],
    ['numbered bodies', ['Body1.stl', 'Body2.stl'], true],
  ])('is in doubt or not for %s', async (_, names, countInDoubt) => {
    const labels = comments(...names.map((name, n) => `${name} id:${n} copy 0`));
    for (const content of [project({ gcode: program(layers([''])), names }), program(layers(labels))])
      expect((await read(content)).scanned[0]?.countInDoubt).toBe(countInDoubt);
  });

  it('comes from a project’s list if its labels do not tell the copies apart', async () => {
    const gcode = program(layers(comments('nut id:0 copy 0', 'nut id:0 copy 0')));
    expect(await counts(project({ gcode, names: ['nut', 'nut'] }))).toEqual([2, 2]);
  });

  it('is corrected by labels that only the scan reads', async () => {
    const travel = 'G1 X1 Y1\n'.repeat(300_000);
    const nuts = layers(comments('nut id:0 copy 0', 'nut id:0 copy 1'));
    const bolt = layers(comments('bolt id:1 copy 0'), 50);
    expect(await counts(program(`${nuts}\n${travel}${bolt}\n${travel}G1 X9 E1`))).toEqual([2, 1]);
  });

  it('is multiplied by the repeats of a looped plate, unless it is unknown', async () => {
    expect(await counts(program(layers(m486('nut', 'nut'))).repeat(3))).toEqual([2, 6]);
    expect(await counts(program(layers([''])).repeat(3))).toEqual([undefined, undefined]);
  });
});

it('reads the names of a project’s plates', async () => {
  const plate = (id: number, name: string) =>
    `<plate><metadata key="plater_id" value="${id}"/><metadata key="plater_name" value="${name}"/></plate>`;
  const gcode = program(layers(['']));
  const { scanned } = await read(
    zip({
      'Metadata/model_settings.config': `<config>${plate(1, '')}${plate(2, 'Unsliced')}${plate(3, 'Nuts &amp; bolts')}</config>`,
      'Metadata/plate_1.gcode': gcode,
      'Metadata/plate_3.gcode': gcode,
    }),
  );
  expect(scanned.map(({ name }) => name)).toEqual([undefined, 'Nuts & bolts']);
});

describe('the digest', () => {
  const digests = async (content: string | Buffer) =>
    (await read(content)).scanned.map(({ scan }) => scan?.digest ?? expect.unreachable());
  const gcode = program(`; exported at noon\nM109 S210\n${layers(['M624 AQAAAAAAAAA=', 'M486 S1'])}`);

  it.each([
    ['the time of the export', gcode.replace('noon', 'night')],
    ['a picture', `; thumbnail begin 1x1 4\n; AAAA\n; thumbnail end\n\n${gcode}`],
    ['comments on commands', gcode.replaceAll('\n', ' ; why\n')],
    ['line endings', gcode.replaceAll('\n', '\r\n')],
    ['the ids of objects', gcode.replaceAll('AQAA', 'AgAA').replaceAll('M486 S1', 'M486 S7')],
  ])('ignores %s', async (_, other) => {
    expect(await digests(other)).toEqual(await digests(gcode));
  });

  it.each([
    ['X10', 'X10.001'],
    ['X10 Y5', 'X5 Y10'],
    ['E1', 'E1.00001'],
    ['F900', 'F901'],
    ['G1', 'G2'],
    ['S210', 'S215'],
    ['M104', 'M601\nM104'],
  ])('changes if %j becomes %j', async (before, after) => {
    const long = gcode + 'G1 X1\n'.repeat(10_000);
    expect(await digests(program(long.replace(before, after)))).not.toEqual(await digests(program(long)));
  });

  it.each([{ gcode: gcode.replace('X10', 'X20') }, { colour: '#0000FF' }, { type: 'PETG' }])(
    'changes only for the plate of a project that has changed (%#)',
    async (change) => {
      const before = await digests(project({ gcode }, { gcode }));
      const after = await digests(project({ gcode }, { gcode, ...change }));
      expect(after[0]).toBe(before[0]);
      expect(after[1]).not.toBe(before[1]);
    },
  );
});
