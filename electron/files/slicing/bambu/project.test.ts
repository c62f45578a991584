/** The project that Bambu Studio and OrcaSlicer get, against files that they wrote. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { externalFixture, needsExternalFixtures } from '../../../test/support/external-fixtures.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { box } from '../../models/testing/models.ts';
import { writeProject } from '../../models/write-project.ts';
import { reachOf } from '../../slicer/hull.ts';
import { PRESET, type Values } from '../testing/imitation.ts';
import { plateSettings } from './bed.ts';
import type { Member } from './call.ts';
import { readSliced } from './files.ts';
import { changesFor, projectSettings } from './settings.ts';

const MEMBER: Member = {
  name: 'OrcaSlicer',
  logArguments: () => [],
  needsResult: false,
  clearanceKey: 'extruder_clearance_radius',
  solidPattern: 'rectilinear',
  fixedSettings: {},
};
const preset = (changes: Values = {}) => new Map(Object.entries({ ...PRESET, ...changes }));
const fixture = (name: string) => externalFixture('slicer', name);

/** Each element with the elements around it, and each of its attributes and keys, as in `config/object/metadata key=name`. */
function vocabularyOf(xml: string): Set<string> {
  const open: string[] = [];
  const words = new Set<string>();
  for (const [, closes, name = '', attributes = ''] of xml.matchAll(/<(\/?)([\w:]+)([^>]*)>/g)) {
    if (!closes) open.push(name);
    for (const [, attribute, value] of attributes.matchAll(/([\w:]+)="([^"]*)"/g))
      words.add(
        `${open.join('/')} ${attribute}${name === 'metadata' && attribute !== 'value' ? `=${value}` : ''}`,
      );
    if (closes || attributes.endsWith('/')) open.pop();
  }
  return words;
}

describe('a project', needsExternalFixtures('slicer'), () => {
  it('has only what the real unsliced project of the same profile has, and its settings', async () => {
    const real = unzipSync(await readFile(fixture('bambustudio-2.4_unsliced.3mf')));
    const { gcode, saved } = await readSliced(fixture('bambustudio-2.4_four-filaments.gcode.3mf'), true);
    const { vertices, faces } = box(10, 10, 10);
    const triangles = Float32Array.from(faces.flat().flatMap((corner) => vertices[corner] ?? []));
    const path = join(await createTempDir(), 'project.3mf');
    const profile = {
      application: `BambuStudio-${gcode.version}`,
      settings: projectSettings(gcode.settings, saved, {}),
    };
    const copies = [{ name: 'copy1', x: 123, y: 123, isTurned: false }];
    await writeProject(path, [{ bodies: [{ triangles, tool: 0 }], copies }], { slicer: 'bambu', profile });
    const ours = unzipSync(await readFile(path));
    const textOf = (files: typeof real, ...names: string[]) =>
      names.map((name) => strFromU8(files[name] ?? new Uint8Array())).join('');

    expect(Object.keys(ours).filter((name) => !(name in real))).toEqual([]);
    const xml = ['[Content_Types].xml', '_rels/.rels', '3D/3dmodel.model', 'Metadata/model_settings.config'];
    const known = vocabularyOf(textOf(real, ...xml, '3D/Objects/object_1.model'));
    // The 3MF standard has the first, and the program writes the second once an object has several parts.
    expect([...vocabularyOf(textOf(ours, ...xml)).difference(known)]).toEqual([
      'model/resources/object name',
      'config/object/part/metadata key=extruder',
    ]);
    const application = /<metadata name="Application">.*/;
    expect(application.exec(textOf(ours, ...xml))?.[0]).toBe(application.exec(textOf(real, ...xml))?.[0]);

    const [theirs = {}, own = {}] = [real, ours].map(
      (files) => JSON.parse(textOf(files, 'Metadata/project_settings.config')) as Record<string, unknown>,
    );
    const changed = Object.keys(theirs).filter((key) => String(theirs[key]) !== String(own[key]));
    expect(changed.filter((key) => !key.startsWith('printhost'))).toEqual([
      'different_settings_to_system',
      'print_compatible_printers',
    ]);
    // The programs take a picture for RGBA, and scale it down to 128 pixels.
    for (const [name, bytes] of Object.entries(ours).filter(([entry]) => entry.endsWith('.png'))) {
      const png = Buffer.from(bytes);
      expect([name, png.readUInt32BE(16) >= 128, png[25]]).toEqual([name, true, 6]);
    }
  });

  it("takes plain G-code's settings without the derived ones, and purges as the profile does at most", async () => {
    const { gcode } = await readSliced(fixture('orcaslicer-2.3.1_third-slot.gcode'), false);
    const settings = projectSettings(gcode.settings, undefined, changesFor(MEMBER, gcode.settings, AS_DRAWN));
    expect(settings).toMatchObject({
      wipe_tower_x: '165.000',
      flush_multiplier: '1',
      flush_volumes_matrix: '0,381,289,385,381,0,430,344,289,430,0,280,385,344,280,0',
      different_settings_to_system: Array.from(
        { length: 6 },
        () => expect.stringContaining(';machine_start_gcode;') as unknown,
      ),
    });
    expect(settings).not.toHaveProperty('bed_shape');
  });

  it("keeps off an X1's excluded corner and its priming lines", async () => {
    const { gcode } = await readSliced(fixture('bambustudio-2.4_two-plates.gcode.3mf'), true);
    const frontOf = (settings: typeof gcode.settings) =>
      -reachOf(plateSettings(MEMBER, settings, gcode.start)?.bed ?? [], [0, -1]);
    expect(frontOf(gcode.settings)).toBeCloseTo(28);
    expect(frontOf(new Map([...gcode.settings, ['bed_exclude_area', '']]))).toBeGreaterThan(12);
  });
});

it('offers the bed beside an excluded corner to a part that is too deep to stand behind it', () => {
  const { bed = [], otherBeds = [] } = plateSettings(MEMBER, preset(), []) ?? {};
  const frontLeftOf = (outline: typeof bed) => [-reachOf(outline, [-1, 0]), -reachOf(outline, [0, -1])];
  expect([bed, ...otherBeds].map((outline) => frontLeftOf(outline).map((mm) => Math.round(mm) + 0))).toEqual([
    [18, 0],
    [0, 28],
  ]);
});

it.each([
  ['a frame', '0x0,256x0,256x256,0x256,0x0,3x3,3x253,253x253,253x3,3x3', [3, 3, 253, 253]],
  ['two corners', '0x256,0x250,40x250,40x256,256x256,256x30,244x30,244x0,256x0,256x256', [0, 0, 244, 250]],
  ['nothing', '0x0', [0, 0, 256, 256]],
])('finds the bed if its excluded area is %s', (_, area, expected) => {
  const { bed = [] } = plateSettings(MEMBER, preset({ bed_exclude_area: area }), []) ?? {};
  const edges = [-reachOf(bed, [-1, 0]), -reachOf(bed, [0, -1]), reachOf(bed, [1, 0]), reachOf(bed, [0, 1])];
  expect(edges.map((mm) => Math.round(mm) + 0)).toEqual(expected);
});

it('keeps off a priming line that is 20 mm from the edge', () => {
  const start = ['G1 X20 Y40', 'G1 X20 Y170 E12'];
  expect(-reachOf(plateSettings(MEMBER, preset(), start)?.bed ?? [], [-1, 0])).toBeCloseTo(22);
});

it("leaves out a profile's scripts, plugins and printer key", () => {
  const withheld = {
    post_process: ['/bin/script'],
    slicing_pipeline_plugin: ['x'],
    printhost_apikey: 'secret',
  };
  const inBlock = preset({ post_process: '/bin/script', plugins: 'x' });
  for (const settings of [projectSettings(preset(), withheld, {}), projectSettings(inBlock, undefined, {})]) {
    expect(settings['post_process']).toEqual([]);
    expect(JSON.stringify(settings)).not.toMatch(/script|plugin|secret/);
  }
});

it("takes the plate's own build plate and order of printing, and not the project's", () => {
  const saved = { curr_bed_type: 'Cool Plate', print_sequence: 'by layer', wall_loops: '3' };
  expect(projectSettings(preset({ print_sequence: 'by object' }), saved, {})).toMatchObject({
    curr_bed_type: 'Textured PEI Plate',
    print_sequence: 'by object',
    wall_loops: '3',
  });
});

it('gives supports that nobody has to paint, and a pattern that can be solid', () => {
  const settings = { ...AS_DRAWN, supports: true, infillPercent: 100 };
  expect(changesFor(MEMBER, preset({ support_type: 'tree(manual)' }), settings)).toMatchObject({
    enable_support: '1',
    support_type: 'tree(auto)',
    sparse_infill_density: '100%',
    sparse_infill_pattern: 'rectilinear',
  });
});

it('leaves room for the print head between objects that are printed one after another', () => {
  const sequential = {
    print_sequence: 'by object',
    extruder_clearance_radius: '68',
    extruder_clearance_height_to_rod: '34',
  };
  expect(plateSettings(MEMBER, preset(sequential), [])).toMatchObject({
    distanceMm: 69,
    maxHeightOfSeveralMm: 34,
    standsAlone: true,
  });
});
