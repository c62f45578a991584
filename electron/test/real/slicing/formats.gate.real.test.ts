/** Each format of a model, through the real PrusaSlicer. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  binaryStlOf,
  box,
  meshXml,
  modelXml,
  objOf,
  textStlOf,
  threeMfOf,
} from '../../../files/models/testing/models.ts';
import { heightOf, openShop } from './open-shop.ts';
import { lacksSlicer, provenFile, STEP_SAMPLE } from './prusa-slicer.ts';

const CLIP = box(15, 10, 2);

describe.skipIf(lacksSlicer)('a model', () => {
  it('is sliced from STL, OBJ, 3MF and STEP, with a picture and in any colour', async () => {
    const { slice } = await openShop(await provenFile('Box', { 'filament-colour': '#C81E1E' }));
    const object = `<object id="1">${meshXml(CLIP)}</object>`;
    for (const model of [binaryStlOf(CLIP), textStlOf(CLIP), objOf(CLIP), threeMfOf(modelXml(object))]) {
      const { state, plate } = await slice(model, 2);
      expect([state, plate?.quantity, plate?.file.printerModel]).toEqual([null, 2, 'Box']);
      expect(heightOf(plate)).toBeCloseTo(2, 0);
      expect(plate?.filaments).toMatchObject([{ material: 'PLA', defaultColour: true }]);
    }
    const { state, plate, warnings } = await slice(readFileSync(STEP_SAMPLE));
    expect([state, plate?.quantity, warnings]).toEqual([null, 1, []]);
  });
});
