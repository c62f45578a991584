/** Output of real slicers. The files belong to other projects, so they are kept beside the repository. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FileMetadata } from '#shared/domain/files/schema.ts';
import { read } from './testing/read.ts';
import { externalFixture, needsExternalFixtures } from '../../test/support/external-fixtures.ts';

const load = (name: string) => readFileSync(externalFixture('slicer', name));
const fixtures = existsSync(externalFixture('slicer'))
  ? Object.entries(JSON.parse(load('expected.json').toString()) as Record<string, FileMetadata>)
  : [];

describe('files from real slicers', needsExternalFixtures('slicer'), () => {
  it.each(fixtures)('reads %s', async (name, { slicer, plates }) => {
    const actual = await read(load(name));
    expect(actual).toMatchObject({
      slicer,
      plates: plates.map((plate) => ({
        ...plate,
        // A weight that the file does not state may be calculated.
        filaments: plate.filaments.map(({ weightMg, ...rest }) => (weightMg ? { weightMg, ...rest } : rest)),
      })),
    });
    expect(actual.thumbnails.size).toBe(plates.filter(({ thumbnail }) => thumbnail).length);
  });

  it.each(fixtures.filter(([name]) => !name.includes('_head')))('refuses half of %s', async (name) => {
    const bytes = load(name);
    await expect(read(bytes.subarray(0, bytes.length / 2))).rejects.toMatchObject({ code: 'truncated' });
  });

  it.each([
    ['bambustudio-2.4_two-plates.gcode.3mf', [140.8, 140.8, 25.6], undefined],
    ['crealityprint-4.3.8.gcode', [114.3, 119.6, 30.4], undefined],
    ['cura-4.5.0.ufp', [126.9, 87.5, 8.3], true],
    ['ideamaker-4.2.0.gcode', [123.5, 110, 9.3], undefined],
    ['orcaslicer-2.3.1_third-slot.gcode', [10, 10, 10], undefined],
    ['prusaslicer-2.5.0_two-of-five-tools.gcode', [], true],
    ['prusaslicer-2.8.1.bgcode', [131.3, 111.3, 6.2], true],
    ['superslicer-2.3.56.gcode', [163, 158, null], undefined],
  ])('finds the size of %s, and whether its colour is a default', async (name, size, isDefault) => {
    const [plate] = (await read(load(name))).plates;
    expect(Object.values(plate?.requiredVolume ?? {})).toEqual(size);
    expect(plate?.filaments[0]?.defaultColour).toBe(isDefault);
  });

  it.each([
    ['bambustudio-2.4_four-filaments.gcode.3mf', 'Bambu Lab A1', 400, 1],
    ['crealityprint-4.3.8.gcode', 'K1 SE', null, 2],
    ['ideamaker-4.2.0.gcode', null, 400, 4],
    ['prusaslicer-2.8.1.bgcode', 'MK4S', 400, 1],
    ['simplify3d-4.0.0.gcode', null, 400, 4],
    ['superslicer-2.3.56.gcode', 'Voron_v2_300_aferburner', 400, 4],
  ])('finds the printer and objects in %s', async (name, printerModel, nozzleUm, objectCount) => {
    expect(await read(load(name))).toMatchObject({ printerModel, nozzleUm, plates: [{ objectCount }] });
  });
});
