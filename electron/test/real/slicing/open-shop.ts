/** A shop that slices models with the real PrusaSlicer. */
import { text } from 'node:stream/consumers';
import type { LibraryPlate } from '#shared/domain/parts/plates.ts';
import { AS_DRAWN, type SliceSettings } from '#shared/domain/parts/schema.ts';
import { meshOf, modelWarnings } from '#shared/domain/slicing/models.ts';
import { SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { provenFile, PRUSA_SLICER } from './prusa-slicer.ts';

export async function openShop(proven?: Buffer) {
  const shop = new SlicingShop();
  const { add, library } = await shop.startSlicer('node-1', PRUSA_SLICER);
  const id = await add('proven.gcode', proven ?? (await provenFile('Box')));
  shop.do({ type: 'file.edit', id, profile: 'automatic' });
  async function slice(
    model: Buffer | string,
    quantity = 1,
    settings: Partial<SliceSettings> = {},
    name = 'model',
  ) {
    const ordered = shop.orderModel(await add(name, model), quantity, settings);
    const { state, plates } = await ordered.settled();
    const [plate] = plates;
    const mesh = meshOf(shop, ordered.part());
    const gcode = plate ? await text((await library.openGcode(plate.fileId, 1)).stream) : '';
    return { state, plates, plate, gcode, warnings: mesh && modelWarnings(mesh, AS_DRAWN, []) };
  }
  return { shop, add, slice };
}

export const heightOf = (plate?: LibraryPlate) => plate?.plate.scan?.heightMm;
