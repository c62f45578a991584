import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import { describe, expect, it } from 'vitest';
import { AS_DRAWN, SIDES, type Placement } from '#shared/domain/parts/schema.ts';
import { printedSize } from '#shared/domain/slicing/models.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { readSlicedFile } from '../slicer/sliced-file.ts';
import { fixturePath } from '../slicer/testing/files.ts';
import { readObj } from './obj.ts';
import { readModel } from './read.ts';
import { copyStep } from './step.ts';
import { encodeStl, readStl } from './stl.ts';
import {
  binaryStlOf,
  box,
  meshXml,
  modelXml,
  objOf,
  stepOf,
  textStlOf,
  threeMfOf,
} from './testing/models.ts';
import { measure, normalAt, pointAt, type Triangles } from './triangles.ts';

type Content = string | Buffer;
const BOX = box(30, 20, 10);
const MESH = { sizeMm: [30, 20, 10], triangles: 12, isOpen: false };
const OBJECT = `<object id="1">${meshXml(BOX)}</object>`;
const group = (id: number, components: string) =>
  `<object id="${id}"><components>${components}</components></object>`;
const HEAT = '\nM104 S499\n';

async function store(content: Content) {
  const path = join(await createTempDir(), 'model');
  await writeFile(path, content);
  return { path, format: (await readSlicedFile(path)).metadata.format };
}
const read = async (content: Content) => readModel(await store(content));

async function copyOf(content: Content, placement: Placement = AS_DRAWN): Promise<Buffer> {
  const model = await store(content);
  const path = `${model.path}.copy`;
  await readModel({ ...model, copy: { ...placement, path } });
  return readFile(path);
}
const trianglesOf = (stl: Buffer) => readStl([stl], stl, stl.length);

/** Negative if the faces point inwards. */
function volumeOf(triangles: Triangles): number {
  let volume = 0;
  for (let at = 0; at < triangles.length; at += 9) {
    const a = pointAt(triangles, at);
    const b = pointAt(triangles, at + 3);
    const c = pointAt(triangles, at + 6);
    volume += ((a[2] + b[2] + c[2]) * ((b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]))) / 6;
  }
  return volume;
}

describe('a box', () => {
  const vertices = objOf({ ...BOX, faces: [] });
  const prusa = (
    type: string,
  ) => `<config><object id="1"><volume firstid="0" lastid="11"><metadata key="volume_type" value="ModelPart"/></volume>
    <volume firstid="12" lastid="12"><metadata key="volume_type" value="${type}"/></volume></object></config>`;
  const withSpike = { vertices: [...BOX.vertices, [99, 99, 99]], faces: [...BOX.faces, [0, 1, 8]] };

  it.each<[string, Content]>([
    ['a binary STL', binaryStlOf(BOX)],
    ['a binary STL that starts with "solid"', binaryStlOf(BOX, 'solid part\n')],
    ['a binary STL with trailing bytes', Buffer.concat([binaryStlOf(BOX), Buffer.alloc(2000, HEAT)])],
    ['a binary STL without a count', binaryStlOf(BOX).fill(0, 80, 84)],
    ['a text STL with keywords in its name', textStlOf(BOX, 'vertex 1 2 3')],
    [
      'a text STL in capitals, with a byte order mark',
      `\ufeff${textStlOf(BOX).toUpperCase().replaceAll('\n', '\r')}`,
    ],
    ['a text STL without its last line', textStlOf(BOX).replace(/endsolid.*/, '')],
    ['a text STL with rounding noise', textStlOf(BOX).replace('vertex 0 0 0', 'vertex -0 1e-16 0,0')],
    [
      'an OBJ after a long comment',
      `${'# Licence\n'.repeat(5000)}mtllib /etc/passwd\no M104 S499\n${objOf(BOX)}`,
    ],
    [
      'an OBJ of quads',
      `${vertices}f 1/1 3/1 4/1 2/1\nf -4 -3 -1 -2\nf 1//1 2//1 \\\r\n 6//1 5//1\nf 3 7 8 4 # back\nf 1 5 7 3\nf 2 4 8 6`,
    ],
    [
      'a 3MF with G-code in its names',
      threeMfOf(modelXml(OBJECT.replace('id=', `name="a>${HEAT}" id=`)), {
        'Metadata/Prusa_Slicer_custom_gcode_per_print_z.xml': `<code print_z="1" type="4" gcode="${HEAT}"/>`,
        'Metadata/Slic3r_PE.config': '; post_process = touch /tmp/x',
      }),
    ],
    [
      'a 3MF in centimetres',
      threeMfOf(modelXml(`<object id="1">${meshXml(box(3, 2, 1))}</object>`, undefined, 'centimeter')),
    ],
    [
      'a 3MF with a comment and an unprintable item',
      threeMfOf(
        modelXml(
          OBJECT,
          '<!-- <item objectid="1"/> --><item objectid="1"/><item objectid="1" printable="0"/>',
        ),
      ),
    ],
    [
      'a 3MF with nested, mirrored components',
      threeMfOf(
        modelXml(
          `<object id="1">${meshXml(box(10, 30, 10))}</object>${group(2, '<component objectid="1" transform="-2 0 0 0 1 0 0 0 1 5 5 5"/>')}`,
          '<item objectid="2" transform="0 1 0 -1 0 0 0 0 1 100 100 0"/>',
        ),
      ),
    ],
    ...['NegativeVolume', 'ParameterModifier', 'SupportEnforcer'].map((type): [string, Content] => [
      `a PrusaSlicer project with a ${type}`,
      threeMfOf(modelXml(`<object id="1">${meshXml(withSpike)}</object>`), {
        'Metadata/Slic3r_PE_model.config': prusa(type),
      }),
    ]),
    [
      'an OrcaSlicer project with a modifier',
      threeMfOf(
        modelXml(
          group(
            3,
            [1, 2]
              .map((id) => `<component p:path="/3D/Objects/Würfel &amp; Co.model" objectid="${id}"/>`)
              .join(''),
          ),
          '<item objectid="3"/>',
        ),
        {
          '3D/Objects/Würfel & Co.model': modelXml(
            `${OBJECT}<object id="2">${meshXml(box(99, 99, 99))}</object>`,
            '',
          ),
          'Metadata/model_settings.config':
            '<config><object id="3"><part id="1" subtype="normal_part"/><part id="2" subtype="modifier_part"/></object></config>',
        },
      ),
    ],
  ])('is read from %s, and its copy has only triangles', async (_, content) => {
    const copy = await copyOf(content);
    const triangles = await trianglesOf(copy);
    expect(measure(triangles)).toEqual(MESH);
    expect(volumeOf(triangles)).toBeCloseTo(6000);
    expect(copy.equals(encodeStl(triangles))).toBe(true);
    expect(copy.subarray(84, 84 + 128).some((byte) => byte > 127)).toBe(true);
  });

  it('is open with a face missing', async () => {
    expect((await read(binaryStlOf({ ...BOX, faces: BOX.faces.slice(1) }))).mesh).toMatchObject({
      isOpen: true,
    });
  });

  it('is drawn with three shaded sides on a transparent background', async () => {
    const { mesh, picture } = await read(binaryStlOf(BOX));
    const { width, height, data } = PNG.sync.read(Buffer.from(picture?.bytes ?? []));
    const pixel = (x: number, y: number) => data.readUInt32BE(4 * (y * width + x));
    const sides = [pixel(128, 90), pixel(70, 160), pixel(215, 150)];
    expect([mesh, width, height, pixel(2, 2)]).toEqual([MESH, 256, 256, 0]);
    expect([new Set(sides).size, sides.map((side) => side & 0xff)]).toEqual([3, [255, 255, 255]]);
  });

  const FACES = { bottom: 0, top: 2, front: 4, back: 6, left: 8, right: 10 };
  it.each(SIDES)('is turned onto its %s', async (down) => {
    const settings = { ...AS_DRAWN, down, scalePercent: 50 };
    const triangles = await trianglesOf(await copyOf(binaryStlOf(BOX), settings));
    expect(measure(triangles).sizeMm).toEqual(printedSize(MESH, settings));
    expect(volumeOf(triangles)).toBeCloseTo(750);
    expect([normalAt(triangles, 9 * FACES[down])[2], triangles[9 * FACES[down] + 2]]).toEqual([-1, 0]);
  });
});

it('reads a project that PrusaSlicer saved', async () => {
  const { mesh } = await read(await readFile(fixturePath('prusaslicer-unsliced.3mf')));
  expect(mesh).toEqual({ sizeMm: [8, 6, 0.9], triangles: 12, isOpen: false });
});

it('keeps the outline of a concave polygon', async () => {
  const triangles = await readObj([
    Buffer.from('v 2 0 0\nv 2 1 0\nv 1 1 0\nv 1 2 0\nv 0 2 0\nv 0 0 0\nf 2 3 4 5 6 1'),
  ]);
  expect([0, 9, 18, 27].map((at) => normalAt(triangles, at)[2])).not.toContain(-1);
});

it('reads the same wherever the chunks end', async () => {
  const bytesOf = (content: Content) => [...Buffer.from(content)].map((byte) => Buffer.of(byte));
  for (const stl of [binaryStlOf(BOX), Buffer.from(textStlOf(BOX))])
    expect(measure(await readStl(bytesOf(stl), stl, stl.length))).toEqual(MESH);
  expect(measure(await readObj(bytesOf(objOf(BOX).replaceAll(' ', ' \\\r\n'))))).toEqual(MESH);
  let copy = '';
  await copyStep(bytesOf(stepOf("#1=A('a'',;' , /* ' */ 2);")), 0, (text) => (copy += text));
  expect(copy).toContain("DATA;\n#1=A('',2);\nENDSEC;");
});

it('copies a STEP file without its texts', async () => {
  const step = stepOf(
    `#1 = PRODUCT('a${HEAT}''; b', 'Bob's', (#2)); /* ${HEAT} */\n#2=DOCUMENT_FILE('/etc/passwd',.T.,-1.E-6,$);`,
  );
  expect([(await store(step)).format, await read(step)]).toEqual(['step', {}]);
  const copy = (await copyOf(step)).toString();
  expect(copy).toContain("DATA;\n#1=PRODUCT('','',(#2));\n#2=DOCUMENT_FILE('',.T.,-1.E-6,$);\nENDSEC;");
  expect(copy).not.toContain('secret');
});

const laughs = (first: string) =>
  threeMfOf(
    modelXml(
      first +
        Array.from({ length: 20 }, (_, n) =>
          group(n + 2, `<component objectid="${n + 1}"/>`.repeat(10)),
        ).join(''),
      '<item objectid="21"/>',
    ),
  );

it.each<[string, string, Content]>([
  ['an STL without triangles', 'noShape', 'solid a\nendsolid a\n'],
  ['an STL that is one point', 'noShape', binaryStlOf(box(0, 0, 0))],
  ['a cut binary STL', 'truncated', binaryStlOf(BOX).subarray(0, 500)],
  ['a cut text STL', 'truncated', textStlOf(BOX).slice(0, 500)],
  [
    'a text STL cut between facets',
    'truncated',
    textStlOf({ ...BOX, faces: BOX.faces.slice(3) }).replace(/endsolid.*/, ''),
  ],
  ['NaN', 'damaged', binaryStlOf(box(NaN, 1, 1))],
  ['an infinite size', 'damaged', textStlOf(box(1e39, 1, 1))],
  ['too many triangles', 'tooComplex', binaryStlOf(BOX).fill(1, 82, 84)],
  ['an OBJ without faces', 'noShape', 'v 1 2 3\n'],
  ['an OBJ with a missing vertex', 'damaged', `${objOf(BOX)}f 1 2 9`],
  ['an endless line', 'damaged', `v 1 2 3\n#${'-'.repeat(5e6)}`],
  [
    'a 3MF with a missing vertex',
    'damaged',
    threeMfOf(modelXml(OBJECT.replace('v1="0"', 'v1="8"') + OBJECT.replace('"1"', '"2"'))),
  ],
  ['a 3MF with a missing object', 'damaged', threeMfOf(modelXml(''))],
  ['a 3MF with cut XML', 'damaged', threeMfOf(modelXml(OBJECT).slice(0, -10))],
  [
    'a 3MF with XML entities',
    'unsafeArchive',
    threeMfOf(`<!DOCTYPE a [<!ENTITY b SYSTEM "/etc/passwd">]>${modelXml(OBJECT)}`),
  ],
  ['a cycle of components', 'damaged', threeMfOf(modelXml(group(1, '<component objectid="1"/>')))],
  ['a billion boxes', 'tooComplex', laughs(OBJECT)],
  ['a billion empty objects', 'noShape', laughs('<object id="1"/>')],
  ['a cut STEP file', 'truncated', stepOf('#1=A();').slice(0, -20)],
  ['an empty STEP file', 'noShape', stepOf('')],
  ['a link in a STEP file', 'damaged', stepOf('#1=A(<other.step>);')],
])('refuses %s as %s', async (_, code, content) => {
  await expect(read(content)).rejects.toMatchObject({ name: 'SlicedFileError', code });
});
