/** One file of each format and dialect. testing/README.md says where the files and the expected values come from. */
import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { decode } from 'jpeg-js';
import { PNG } from 'pngjs';
import { describe, expect, it } from 'vitest';
import { decodeBgcode } from './bgcode.ts';
import { readLayout } from './plate-layout.ts';
import { fixturePath, listFixtures } from './testing/files.ts';
import { read } from './testing/read.ts';

const load = (name: string) => readFileSync(fixturePath(name));

const BLUE = '#2060c0';
const GREY = '#333333';
const RED = '#c02020';
type Text = string | null;
const filament = (
  tool: number,
  material: Text,
  colourHex: Text,
  weightMg: number | null,
  lengthMm: number | null,
  rest = {},
) => ({ tool, material, colourHex, weightMg, lengthMm, ...rest });
const volume = (widthMm: number, depthMm: number, heightMm: number | null) => ({
  widthMm,
  depthMm,
  heightMm,
});

const USUAL = { index: 1, objectCount: 2, partCount: 1, thumbnail: true };
const PRUSA = { ...USUAL, buildVolume: volume(250, 210, 220) };
const CURA = { ...USUAL, estimateSeconds: 44, requiredVolume: volume(72.8, 55.8, 1.9) };
const IMITATION = { ...PRUSA, estimateSeconds: 3723, requiredVolume: volume(70, 40, 1) };
const ORCA = { ...IMITATION, plateType: 'Textured PEI Plate' };
const BAMBU_PLA = filament(0, 'PLA', BLUE, 1790, 600, { profileId: 'GFL99' });
const BAMBU_PETG = filament(2, 'PETG', RED, 1370, 450, { profileId: 'GFG99' });

type Expected = [[slicer: Text, version: Text, printer: Text, nozzleUm: number | null], ...plates: object[]];
const EXPECTED: Record<string, Expected> = {
  'bambustudio-two-nozzles.gcode.3mf': [
    ['BambuStudio', '02.04.00.70', 'Bambu Lab H2D', 600],
    {
      ...ORCA,
      estimateSeconds: 1200,
      filaments: [
        { ...BAMBU_PLA, side: 'right' },
        { ...BAMBU_PETG, side: 'left', nozzleUm: 400 },
      ],
    },
  ],
  'bambustudio-two-plates.gcode.3mf': [
    ['BambuStudio', '02.04.00.70', 'Bambu Lab P1S', 400],
    { ...ORCA, estimateSeconds: 1200, filaments: [BAMBU_PLA, BAMBU_PETG] },
    {
      ...ORCA,
      index: 3,
      estimateSeconds: 600,
      objectCount: 1,
      requiredVolume: volume(40, 40, 1),
      filaments: [filament(1, 'ABS', GREY, 1250, 500, { profileId: 'GFB99' })],
    },
  ],
  'crealityprint-4.gcode': [
    ['Creality Print', '4.3.8.7079', 'K1 Max', null],
    { ...IMITATION, filaments: [filament(0, 'PLA', null, 2983, 1000)] },
  ],
  // It states 38 and 57 mm³, of 2.85 mm filament with 1.24 and 1.27 g/cm³.
  'cura-griffin.ufp': [
    ['Cura', '5.0.0', 'Ultimaker S5', 400],
    {
      ...CURA,
      filaments: [
        filament(0, 'PLA', '#ffc924', 47, 5.957, { defaultColour: true }),
        filament(1, 'PETG', RED, 72, 8.935, { nozzleUm: 800 }),
      ],
    },
  ],
  'cura-marlin.gcode': [
    ['Cura', '5.0.0', null, null],
    {
      ...CURA,
      thumbnail: false,
      filaments: [filament(0, null, null, null, 16.09), filament(1, null, null, null, 24.105)],
    },
  ],
  'cura-ultigcode.gcode': [
    ['Cura', '5.0.0', null, 400],
    {
      index: 1,
      estimateSeconds: 18,
      objectCount: 1,
      partCount: 1,
      thumbnail: false,
      requiredVolume: volume(57.8, 55.8, 0.9),
      filaments: [filament(0, null, null, null, null, { volumeMm3: 38 })],
    },
  ],
  // A metre is 2.405 cm³, here with 1.1 g/cm³.
  'ideamaker.gcode': [
    ['ideaMaker', '4.2.0.5250', null, 400],
    { ...IMITATION, thumbnail: false, filaments: [filament(0, null, null, 2646, 1000)] },
  ],
  'orcaslicer.gcode': [
    ['OrcaSlicer', '2.3.1', 'Voron 2.4 250', 400],
    { ...ORCA, filaments: [filament(2, 'PETG', RED, 3050, 1000)] },
  ],
  'prusaslicer-klipper.gcode': [
    ['PrusaSlicer', '2.9.2', 'Voron 2.4', 400],
    {
      ...PRUSA,
      estimateSeconds: 48,
      partCount: 2,
      requiredVolume: volume(136.5, 108, null),
      filaments: [filament(0, 'PETG', BLUE, 110, 36.7)],
    },
  ],
  'prusaslicer-mmu.gcode': [
    ['PrusaSlicer', '2.9.2', 'MK4SMMU3', 400],
    {
      ...PRUSA,
      estimateSeconds: 184,
      objectCount: 1,
      changer: 'MMU3',
      requiredVolume: volume(129, 108, null),
      filaments: [filament(1, 'PLA', BLUE, 190, 62.09), filament(3, 'PLA', RED, 220, 73.65)],
    },
  ],
  'prusaslicer-unsliced.3mf': [['PrusaSlicer', '2.9.2', null, null]],
  'prusaslicer-xl.bgcode': [
    ['PrusaSlicer', '2.9.2', 'XL5', 400],
    {
      ...PRUSA,
      estimateSeconds: 515,
      partCount: 2,
      requiredVolume: volume(145, 110, 9),
      filaments: [filament(0, 'PLA', BLUE, 1860, 622.68), filament(2, 'PETG', RED, 350, 114.52)],
    },
  ],
  'simplify3d.gcode': [
    ['Simplify3D', '4.1.2', null, 400],
    { ...PRUSA, estimateSeconds: 3720, thumbnail: false, filaments: [filament(0, 'PLA', null, 3010, 1000)] },
  ],
  'slic3r.gcode': [
    [null, null, null, 500],
    {
      index: 1,
      estimateSeconds: null,
      objectCount: null,
      thumbnail: false,
      buildVolume: { widthMm: 200, depthMm: 200, heightMm: null },
      filaments: [],
    },
  ],
  'superslicer.gcode': [
    ['SuperSlicer', '2.5.59', 'Voron_v2_250', 600],
    { ...IMITATION, requiredVolume: volume(70, 40, null), filaments: [filament(0, 'ABS', BLUE, 2500, 1000)] },
  ],
};

it.each(listFixtures())('reads %s', async (name) => {
  const { format, slicer, slicerVersion, printerModel, nozzleUm, plates } = await read(load(name));
  expect(format).toBe(name.split('.').at(-1));
  expect([[slicer, slicerVersion, printerModel, nozzleUm], ...plates]).toEqual(EXPECTED[name]);
});

it.each(listFixtures().filter((name) => EXPECTED[name]?.[0][0]))('refuses half of %s', async (name) => {
  const bytes = load(name);
  await expect(read(bytes.subarray(0, bytes.length / 2))).rejects.toMatchObject({ code: 'truncated' });
});

describe.each(['stored', 'deflate', 'heatshrink11', 'heatshrink12'])('binary G-code, %s', (compression) => {
  const source = load('prusaslicer-klipper.gcode');
  /** MeatPack drops spaces and comments. */
  const commands = (gcode: Buffer) => gcode.toString().replace(/;.*| /g, '').split('\n').filter(Boolean);

  it.each(['plain', 'meatpack', 'meatpack-comments'])('is the same as its text if %s', async (encoding) => {
    const bytes = load(`bgcode/${compression}-${encoding}.bgcode`);
    const text = await read(source);
    expect(await read(bytes)).toEqual({ ...text, format: 'bgcode' });
    const readAt = (at: number, length: number) => Promise.resolve(bytes.subarray(at, at + length));
    expect(commands(await buffer(decodeBgcode(readAt, bytes.length)))).toEqual(commands(source));
  });
});

describe("PrusaSlicer's thumbnails", () => {
  const thumbnailOf = async (file: string | Buffer) =>
    Buffer.from((await read(file)).thumbnails.get(1)!.bytes);

  it('have the same pixels in QOI as in PNG', async () => {
    const gcode = load('prusaslicer-mmu.gcode').toString();
    const [comment, base64 = ''] = /; thumbnail begin.*([^]*); thumbnail end/.exec(gcode)!;
    const converted = PNG.sync.read(await thumbnailOf(gcode.replace(comment, '')));
    expect(converted.data).toEqual(PNG.sync.read(Buffer.from(base64, 'base64')).data);
  });

  it('can be decoded as JPEG and as PNG', async () => {
    const size = { width: 32, height: 24 };
    expect(decode(await thumbnailOf(load('prusaslicer-klipper.gcode')))).toMatchObject(size);
    expect(PNG.sync.read(await thumbnailOf(load('prusaslicer-xl.bgcode')))).toMatchObject(size);
  });
});

it("places a plate's objects by a picture with a pixel for every 5 mm", async () => {
  const { objects } = await readLayout(fixturePath('bambustudio-two-plates.gcode.3mf'), 1);
  expect(objects.map(({ name, outline }) => `${name} ${outline.join(' ')}`)).toEqual([
    'clip 8,8 8,7 4,7 4,8',
    'lid 14,8 14,7 10,7 10,8',
  ]);
});
