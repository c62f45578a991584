/** Full plates from the profiles that come with PrusaSlicer, with a skirt, a brim and organic supports. */
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { printer } from '#shared/domain/testing/shop-fixture.ts';
import { binaryStlOf, box, shelf, type Solid } from '../../../files/models/testing/models.ts';
import { SlicingShop } from '../../../files/slicing/testing/slicing-shop.ts';
import { Scanner } from '../../../files/usage/scanner.ts';
import { lacksSlicer, provenFile, PRUSA_SLICER, STOCK, stockFile } from './prusa-slicer.ts';

const AIDS = {
  skirts: 2,
  'brim-width': 3,
  'support-material': 1,
  'support-material-auto': 1,
  'support-material-style': 'organic',
};
type Point = readonly [x: number, y: number];

async function fill(proven: Buffer, solid: Solid, quantity: number, shop = new SlicingShop()) {
  const { add, library } = await shop.startSlicer('node-1', PRUSA_SLICER);
  shop.do({ type: 'file.edit', id: await add('proven.gcode', proven), profile: 'automatic' });
  const { state, plates } = await shop
    .orderModel(await add('model.stl', binaryStlOf(solid)), quantity)
    .settled();
  const [plate] = plates;
  const gcode = plate ? await text((await library.openGcode(plate.fileId, 1)).stream) : '';
  /** Where the layers extrude. */
  const points: Point[] = [];
  const features = new Set<string>();
  const scanner = new Scanner({
    setFeature: (comment) => void features.add(comment),
    add: (head, section) => {
      if (section !== 'custom') head.trace((_fromX, _fromY, x, y) => points.push([x, y]));
    },
  });
  scanner.write(Buffer.from(gcode));
  return { state, plate, points, features, objects: scanner.finish()?.objectNames.length };
}

const within =
  (left: number, front: number, right: number, back: number) =>
  ([x, y]: Point) =>
    x >= left && x <= right && y >= front && y <= back;

describe.skipIf(lacksSlicer)('a full plate', { timeout: 300_000 }, () => {
  it.each([
    ['an MK4S', STOCK.mk4s, within(0, 0, 250, 210), 20],
    ['an Ender-3 V2', STOCK.ender3, within(0, 0, 220, 220), 16],
    ['a round bed', STOCK.q5, ([x, y]: Point) => Math.hypot(x, y) <= 100, 9],
  ])('for %s has every move on the bed', async (_, presets, isOnBed, least) => {
    const { state, plate, points, features, objects } = await fill(
      await stockFile(presets, AIDS),
      shelf(30, 24, 8),
      100,
    );
    expect([state, plate?.slice?.isFull, objects]).toEqual([null, true, plate?.quantity]);
    expect([...features]).toEqual(expect.arrayContaining([';TYPE:Skirt/Brim', ';TYPE:Support material']));
    expect(points.filter((point) => !isOnBed(point)).slice(0, 3)).toEqual([]);
    expect(plate?.quantity).toBeGreaterThanOrEqual(least);
  });

  it('keeps the supports of each copy clear of the next', async () => {
    // The slicer's own 6 mm are too few for these supports, and the bed has no room to spare for a guess.
    const proven = await provenFile('Box', {
      ...AIDS,
      skirts: 0,
      'brim-width': 0,
      'support-material-buildplate-only': 1,
      'bed-shape': '0x0,110x0,110x70,0x70',
    });
    const { state, plate, points } = await fill(proven, shelf(20, 16, 18), 20);
    expect([state, points.every(within(0, 0, 110, 70))]).toEqual([null, true]);
    // Twelve bare shelves would fit.
    expect(plate?.quantity).toSatisfy((count: number) => count >= 4 && count < 12);
  });

  it('is refused if the skirt of one copy would run off the bed', async () => {
    const { state, plate } = await fill(await provenFile('Box', { skirts: 1 }), box(195, 195, 0.6), 2);
    expect([state, plate]).toMatchObject([{ code: 'failed', problem: { code: 'offBed' } }, undefined]);
  });

  it.each([
    ['parts within it', box(60, 31, 0.6), 3, within(110, 0, 190, 200)],
    ['a wider part on its middle', box(90, 90, 0.6), 1, within(100, 0, 200, 200)],
  ])('for a printer that clears a strip has %s', async (_, solid, least, isInPlace) => {
    const strip = {
      selfClearing: true,
      ejectSnippet: 'SWEEP',
      clears: 'area',
      clearsFromXMm: 110,
      clearsToXMm: 190,
    } as const;
    const shop = new SlicingShop().do(printer('S', strip));
    const { plate, points } = await fill(
      await provenFile('MK4S', { skirts: 1, 'skirt-distance': 2 }),
      solid,
      12,
      shop,
    );
    expect(plate?.quantity).toBeGreaterThanOrEqual(least);
    expect([plate?.slice?.isFull, points.every(isInPlace)]).toEqual([true, true]);
  });
});
