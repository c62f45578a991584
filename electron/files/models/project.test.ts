import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/fixtures.ts';
import { readModel } from './read.ts';
import { box, meshXml, modelXml, threeMfOf } from './testing/models.ts';

const OBJECT = `<object id="1">${meshXml(box(30, 20, 10))}</object>`;
const withEntry = (name: string, content: string) =>
  threeMfOf(modelXml(OBJECT), { [`Metadata/${name}`]: content });
const orca = (config: string) => withEntry('model_settings.config', `<config>${config}</config>`);
const prusa = (config: string) =>
  withEntry('Slic3r_PE_model.config', `<config><object id="9">${config}</object></config>`);
const bambu = (settings: object) => withEntry('project_settings.config', JSON.stringify(settings));
const set = (key: string, value: string | number) => `<metadata key="${key}" value="${value}"/>`;
const volume = (content: string) => `<volume firstid="0" lastid="11">${content}</volume>`;
const parts = (object: number, ...filaments: number[]) =>
  orca(
    `<object id="1">${set('extruder', object)}${filaments.map((n) => `<part id="1" subtype="normal_part">${set('extruder', n)}</part>`).join('')}</object>`,
  );
const painted = (attributes: string, resources = '') =>
  threeMfOf(
    modelXml(
      resources + OBJECT.replace('<triangle ', `$&${attributes} `).replace('id="1"', '$& pid="5" pindex="0"'),
    ),
  );
const palette = (second: string) =>
  `<m:colorgroup id="5"><m:color color="#FF0000"/><m:color color="${second}"/></m:colorgroup>`;
const PLATE = '<plate><model_instance/><model_instance/></plate>';
const STANDARD = { print_settings_id: '0.20mm Standard @BBL X1C', wall_loops: '2' };

async function meshOf(content: Buffer) {
  const path = join(await createTempDir(), 'model');
  await writeFile(path, content);
  return (await readModel({ path, format: '3mf' })).mesh;
}

it.each([
  ['two plates', orca(PLATE + PLATE), 'plates'],
  [
    'a negative part',
    orca('<object id="1"><part id="2" subtype="negative_part"/></object>'),
    'negativeVolumes',
  ],
  ['a negative volume', prusa(volume(set('volume_type', 'NegativeVolume'))), 'negativeVolumes'],
  ['a modifier', prusa(volume(set('volume_type', 'ParameterModifier'))), 'modifiers'],
  ['colours from PrusaSlicer', painted('slic3rpe:mmu_segmentation="8"'), 'painting'],
  ['colours from Bambu Studio', painted('paint_color="8"'), 'painting'],
  ['a texture', painted('', '<m:texture2dgroup id="5"/>'), 'painting'],
  ['colours from a CAD program', painted('p1="1"', palette('#00FF00')), 'filaments'],
  ['parts in two filaments', parts(1, 1, 2), 'filaments'],
  ['a part in another filament than the rest', prusa(volume('') + volume(set('extruder', 2))), 'filaments'],
  [
    'objects in two filaments',
    orca(`<object id="1"></object><object id="2">${set('extruder', 2)}</object>`),
    'filaments',
  ],
  [
    'a change of colour',
    withEntry('custom_gcode_per_layer.xml', '<layer top_z="1.8" type="2"/>'),
    'filaments',
  ],
  [
    'a pause',
    withEntry('Prusa_Slicer_custom_gcode_per_print_z.xml', '<code print_z="2" type="1"/>'),
    'pauses',
  ],
  ['an object’s own infill', prusa(set('fill_density', '100%')), 'settings'],
  ['a plate in vase mode', orca(`<plate>${set('spiral_mode', 'true')}</plate>`), 'settings'],
  ['a support enforcer', prusa(volume(set('volume_type', 'SupportEnforcer'))), 'settings'],
  ['painted supports', painted('paint_supports="4"'), 'settings'],
  ['variable layers', withEntry('Slic3r_PE_layer_heights_profile.txt', 'object_id=1|0;0.1'), 'settings'],
  ['PrusaSlicer’s settings', withEntry('Slic3r_PE.config', '; perimeters = 6\n'), 'settings'],
  [
    'a changed preset',
    bambu({ ...STANDARD, different_settings_to_system: ['brim_type;wall_loops', ''] }),
    'settings',
  ],
  ['another preset', bambu({ ...STANDARD, print_settings_id: '0.20mm Strength @BBL X1C' }), 'settings'],
  ['settings of no preset', bambu({ sparse_infill_density: '100%' }), 'settings'],
  ['damaged settings', withEntry('project_settings.config', '{'), 'settings'],
  ['Cura’s settings', painted('', '<metadata name="cura:infill_sparse_density">100</metadata>'), 'settings'],
  ['something unknown', withEntry('PrusaSlicer3_project.json', '{}'), 'settings'],
])('says what a project with %s loses', async (_, content, loses) => {
  const mesh = await meshOf(content);
  expect([mesh?.loses, mesh?.alsoLoses]).toEqual([loses, undefined]);
});

it.each([
  [
    'a plate and an empty one',
    orca(`${PLATE}<plate>${set('plater_name', 'Lid')}${set('spiral_mode', 0)}</plate>`),
  ],
  ['every part in the second filament', parts(2, 0, 2)],
  ['its only part in another filament than its object', parts(1, 2)],
  ['one colour', painted('p1="1"', palette('#ff0000ff'))],
  [
    'an empty list of pauses',
    withEntry('custom_gcode_per_layer.xml', '<plate><mode value="SingleExtruder"/></plate>'),
  ],
  ['a picture', withEntry('plate_1.png', 'png')],
  ['only its filaments', bambu({ filament_colour: ['#000000', '#FFFFFF'], filament_type: ['PLA', 'PLA'] })],
  ['the standard preset', bambu({ ...STANDARD, different_settings_to_system: ['', 'hot_plate_temp'] })],
])('finds no loss in a project with %s', async (_, content) => {
  expect(await meshOf(content)).toEqual({ sizeMm: [30, 20, 10], triangles: 12, isOpen: false });
});

it('lists every loss, and counts the objects', async () => {
  const model = modelXml(
    OBJECT.replace('<triangle ', '$&paint_color="8" '),
    '<item objectid="1"/>'.repeat(2),
  );
  const mesh = await meshOf(threeMfOf(model, { 'Metadata/custom_gcode_per_layer.xml': '<layer type="1"/>' }));
  expect(mesh).toMatchObject({ loses: 'painting', alsoLoses: ['pauses'], objects: 2 });
});
