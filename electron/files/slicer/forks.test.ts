/** ElegooSlicer, Creality Print and Orca-Flashforge. The files are built after their source code. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { interpret } from '../../printers/simulator/interpreter.ts';
import { toolLengths } from '../../printers/simulator/program.ts';
import { createTempDir } from '../../test/support/fixtures.ts';
import { buildProfile, extrudedMm } from '../usage/profile.ts';
import { judgeCompleteness } from './completeness.ts';
import { withFlushing } from './flush.ts';
import { zip } from './testing/files.ts';
import { forkGcode, type ForkProject } from './testing/forks.ts';
import { read } from './testing/read.ts';

/** Tool 1 is unused. Tool 2 prints 300 mm and tool 0 prints 200 mm, with two changes to tool 0 and one back. */
const PROJECT = {
  bed: [0, 0, 220, 220],
  heightMm: 250,
  filaments: [
    { type: 'PLA', name: 'Hyper PLA', colour: '#FF0000' },
    { type: 'ABS', name: 'CR-ABS', colour: '#FFFFFF' },
    { type: 'PETG', name: 'CR-PETG', colour: '#0000FF' },
  ],
  objects: [
    [10, 10, 20, 20],
    [50, 10, 20, 20],
  ],
  layers: [[2], [2, 0], [2], [0]],
  outlineMm: 50,
  time: '1h 2m 3s',
} as const;
/** From tool 2 to 0 it is 100 mm of filament, and back 200 mm. */
const MATRIX = { flush_volumes_matrix: '0,1,962.1,2,0,3,481.05,4,0', flush_multiplier: 0.5 };

const ELEGOO = { slicer: 'ElegooSlicer 1.3.2.9', maker: 'Elegoo', model: 'Centauri Carbon 2' } as const;
const CREALITY = { slicer: 'Creality_Print V6.0.3.1354', maker: 'Creality', model: 'K2 Plus' } as const;
const FLASHFORGE = { slicer: 'Orca-Flashforge 1.4.2', maker: 'Flashforge', model: 'AD5X' } as const;

type Printer = Pick<ForkProject, 'slicer' | 'maker' | 'model'> & Partial<ForkProject>;
const gcodeOf = (printer: Printer) =>
  forkGcode({ ...PROJECT, ...printer, settings: { ...MATRIX, ...printer.settings } });

const filamentsOf = async (file: string | Buffer) => (await read(file)).plates[0]!.filaments;
const lengthsOf = async (file: string | Buffer) =>
  (await filamentsOf(file)).map(({ lengthMm }) => Math.round(lengthMm!));

describe.each([
  ['ElegooSlicer', '1.3.2.9', ELEGOO, [360, 580]],
  ['OrcaSlicer', '2.3.2', { ...ELEGOO, slicer: 'OrcaSlicer 2.3.2' }, [360, 580]],
  ['Creality Print', '6.0.3.1354', CREALITY, [400, 500]],
  ['OrcaSlicer', '2.3.1', { ...CREALITY, slicer: 'OrcaSlicer 2.3.1', model: 'Hi' }, [400, 500]],
  ['Orca-Flashforge', '1.4.2', FLASHFORGE, [460, 430]],
  ['Flash Studio', '1.7.6', { ...FLASHFORGE, slicer: 'Flash Studio 1.7.6' }, [460, 430]],
] as const)('%s %s', (slicer, slicerVersion, printer, lengths) => {
  const gcode = gcodeOf(printer);
  const grams = lengths.map((mm) => expect.closeTo(mm * 2.9825, -1.3) as number);

  it.each([
    ['G-code', gcode],
    ['G-code with Windows line endings', gcode.replaceAll('\n', '\r\n')],
    [
      '3MF',
      zip({
        '3D/3dmodel.model': '<model><metadata name="Application">BambuStudio-2.2.0</metadata></model>',
        'Metadata/plate_1.gcode': gcode,
      }),
    ],
  ])('is read from %s, with the flushing', async (_, file) => {
    expect(await read(file)).toMatchObject({
      slicer,
      slicerVersion,
      printerModel: `${printer.maker} ${printer.model}`,
      nozzleUm: 400,
      plates: [
        {
          estimateSeconds: 3723,
          objectCount: 2,
          buildVolume: { widthMm: 220, depthMm: 220, heightMm: 250 },
          filaments: [
            { tool: 0, material: 'PLA', colourHex: '#ff0000', weightMg: grams[0] },
            { tool: 2, material: 'PETG', colourHex: '#0000ff', weightMg: grams[1] },
          ],
        },
      ],
    });
    expect(await lengthsOf(file)).toEqual(lengths);
  });

  it('uses what the simulated printer uses, layer by layer', async () => {
    const profile = buildProfile(Buffer.from(gcode), await filamentsOf(gcode))!;
    const program = interpret(Buffer.from(gcode));
    expect([profile.layers.length - 1, program.layers]).toEqual([4, 4]);
    expect(toolLengths(program).map(({ mm }) => Math.round(mm))).toEqual(lengths);
    for (const layer of [1, 2, 3, 4]) {
      const steps = program.steps.filter((step) => step.layer! <= layer);
      const used = [...extrudedMm(profile, 0, profile.layers[layer]!, [])];
      expect(used.map(([tool, mm]) => ({ tool, mm }))).toEqual(
        toolLengths({ ...program, steps }).map(({ tool, mm }) => ({
          tool,
          mm: expect.closeTo(mm, 0) as number,
        })),
      );
    }
  });

  it('is complete at once, and not if it is cut', async () => {
    const path = join(await createTempDir(), 'part.gcode');
    await writeFile(path, gcode);
    expect(await judgeCompleteness(path, 'gcode')).toBe('certain');
    for (const line of ['; EXECUTABLE_BLOCK_START\n', ';Z:0.2\n', ';Z:0.8\n']) {
      const part = gcode.slice(0, gcode.indexOf(line) + line.length);
      await expect(read(part)).rejects.toMatchObject({ code: 'truncated' });
      await writeFile(path, part);
      expect(await judgeCompleteness(path, 'gcode')).toBe('incomplete');
    }
  });
});

it('waits for the totals if they follow the commands', async () => {
  const path = join(await createTempDir(), 'part.gcode');
  await writeFile(path, gcodeOf(ELEGOO).replace(/; filament used.*/s, ''));
  expect(await judgeCompleteness(path, 'gcode')).toBe('likely');
});

describe('flushing', () => {
  it('says how much was added to what the slicer states', async () => {
    const flushed = async (printer: Printer) =>
      (await filamentsOf(gcodeOf(printer))).map((filament) => filament.flushMg);
    expect(await flushed(CREALITY)).toEqual([597, 597]);
    expect(await flushed(ELEGOO)).toEqual([undefined, undefined]);
  });

  it.each<[string, Printer]>([
    ['the file has its own moves for it', { ...CREALITY, settings: { multicolor_method: 1 } }],
    ['the printer changes heads', { ...FLASHFORGE, model: 'Creator 5 Pro' }],
    ['the multiplier is zero', { ...CREALITY, settings: { flush_multiplier: 0 } }],
    ['the matrix is not square', { ...CREALITY, settings: { flush_volumes_matrix: '0,9,9,9,9,9,9,9' } }],
    ['the matrix is too small', { ...CREALITY, settings: { flush_volumes_matrix: '0' } }],
    ['the matrix is damaged', { ...CREALITY, settings: { flush_volumes_matrix: '0,1,x,2,0,3,NaN,4,0' } }],
  ])('adds nothing if %s', async (_, printer) => {
    const gcode = gcodeOf(printer);
    expect(await lengthsOf(gcode)).toEqual([200, 300]);
    expect(toolLengths(interpret(Buffer.from(gcode))).map(({ mm }) => mm)).toEqual([200, 300]);
  });

  it("adds to a 3MF's summary", async () => {
    const file = zip({
      'Metadata/plate_1.gcode': gcodeOf(FLASHFORGE),
      'Metadata/slice_info.config': `<config><plate><metadata key="index" value="1"/><metadata key="prediction" value="60"/>
        <filament id="1" type="PLA" used_m="0.20" used_g="0.60"/><filament id="3" type="SILK" used_m="0.30" used_g="0.89"/>
        </plate></config>`,
    });
    expect(await filamentsOf(file)).toMatchObject([{ weightMg: 1375 }, { weightMg: 1278 }]);
  });

  it('finds each change once, wherever the chunks end', async () => {
    const program = Buffer.from('T0\nT0\nM104 T1\nT1 ; next\n; a long comment T0\nT10X\nT0\r\nT1\n');
    const filaments = [0, 1].map((tool) => ({ tool, lengthMm: 1, density: 1 }));
    const flushing = [
      [7, 1000],
      [3000, 7],
    ];
    for (let size = 1; size <= program.length; size++) {
      const chunks = Array.from({ length: Math.ceil(program.length / size) }, (_, n) =>
        program.subarray(n * size, (n + 1) * size),
      );
      const result = await withFlushing({ filaments, flushing }, () => Readable.from(chunks));
      expect(result.map(({ flushGrams }) => flushGrams)).toEqual([3, 2]);
    }
  });

  it('places a large flush at its change', async () => {
    const gcode = gcodeOf({ ...CREALITY, settings: { flush_multiplier: 2.5 } });
    const profile = buildProfile(Buffer.from(gcode), await filamentsOf(gcode))!;
    expect(extrudedMm(profile, 0, profile.layers[1]!, []).get(2)).toBeCloseTo(100, 0);
  });

  it('counts M6211 without any stated amounts', () => {
    const profile = buildProfile(Buffer.from(gcodeOf(ELEGOO)))!;
    expect([...profile.totalMm]).toEqual([
      [0, 360],
      [2, 580],
    ]);
  });
});

it('is not misled by the further totals of Creality Print 5', async () => {
  const gcode = gcodeOf(CREALITY).replace(
    '; estimated printing',
    '; total estimated time: 57m 45s\n; filament used [mm]: 500.00\n$&',
  );
  expect((await read(gcode)).plates[0]?.estimateSeconds).toBe(3723);
  expect(await lengthsOf(gcode)).toEqual([400, 500]);
});

it("is not misled by OrcaSlicer's start code for a K2, which imitates Creality Print", async () => {
  const gcode = gcodeOf({ ...CREALITY, slicer: 'OrcaSlicer 2.4.0' });
  const file = await read(gcode.replace('START_PRINT', '; generated by Creality_Print V7.0.1.4212\n$&'));
  expect(file.slicer).toBe('OrcaSlicer');
});

it("knows Creality Print's default colour", async () => {
  const filaments = [{ type: 'PLA', name: 'Hyper L-W PLA', colour: '#56DF3D' }];
  expect(await filamentsOf(gcodeOf({ ...CREALITY, filaments, layers: [[0]] }))).toMatchObject([
    { material: 'PLA-LW', defaultColour: true },
  ]);
});
