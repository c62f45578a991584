import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Hull, type Outline, reachOf, type Vector } from '../slicer/hull.ts';
import { fitPlate } from './prusa/fit.ts';
import { arrange, isWithin, type Layout, rectangle, roomIn, type Shape, toBed } from './layout.ts';

const BED = roomIn(rectangle(0, 0, 250, 210));
const circle = (radius: number): Outline =>
  Array.from({ length: 72 }, (_, n) => [
    radius * Math.cos((n * Math.PI) / 36),
    radius * Math.sin((n * Math.PI) / 36),
  ]);

function hullOf(points: Outline): Outline {
  const hull = new Hull();
  for (const [x, y] of points) hull.add(x, y);
  return hull.outline();
}

const shapeOf = (outline: Outline): Shape => ({
  reach: (direction) => reachOf(outline, direction),
  pitch: ([x, y]) => reachOf(outline, [x, y]) + reachOf(outline, [-x, -y]) + 6,
});

const copiesOf = (outline: Outline, { isTurned, places }: Layout): Outline[] =>
  places.map(([x, y]) =>
    outline.map((point) => toBed(point, isTurned)).map((point) => [point[0] + x, point[1] + y]),
  );

/** The widest gap between two convex shapes, to within a degree. */
const gapBetween = (a: Outline, b: Outline) =>
  Math.max(...circle(1).map(([x, y]) => -reachOf(b, [-x, -y]) - reachOf(a, [x, y])));

const areApart = (copies: readonly Outline[], mm: number) =>
  copies.every((a, n) => copies.slice(n + 1).every((b) => gapBetween(a, b) >= mm - 0.001));

describe('arrange', () => {
  it.each<[string, Outline, number]>([
    ['labels', rectangle(0, 0, 45, 20), 40],
    ['discs, in staggered rows', circle(15), 42],
    [
      'slanted rods, side by side',
      [
        [0, 2],
        [2, 0],
        [62, 60],
        [60, 62],
      ],
      45,
    ],
    ['a part as large as the bed', rectangle(0, 0, 250, 210), 1],
    ['a part that fits only when turned', rectangle(0, 0, 150, 240), 1],
  ])('fills a bed with %s', (_, outline, least) => {
    const copies = copiesOf(outline, arrange(shapeOf(outline), BED, 100));
    expect(copies.length).toBeGreaterThanOrEqual(least);
    expect([isWithin(copies.flat(), BED), areApart(copies, 6)]).toEqual([true, true]);
  });

  it('puts one copy in the middle, and none that is too large', () => {
    const { isTurned, places } = arrange(shapeOf(rectangle(0, 0, 50, 10)), BED, 1);
    expect([isTurned, places]).toEqual([false, [[expect.closeTo(100), expect.closeTo(100)]]]);
    expect(arrange(shapeOf(rectangle(0, 0, 251, 10)), BED, 1).places).toEqual([]);
  });

  it('keeps any shape apart and on any bed', async () => {
    const point = fc.tuple(fc.integer({ min: 0, max: 90 }), fc.integer({ min: 0, max: 90 }));
    const beds = fc.constantFrom(BED, roomIn(circle(100)), roomIn(rectangle(-20, 200, 60, 0)));
    await fc.assert(
      fc.property(
        fc.array(point, { minLength: 3, maxLength: 6 }),
        beds,
        fc.integer({ min: 1, max: 20 }),
        (points, bed, wanted) => {
          const copies = copiesOf(points, arrange(shapeOf(points), bed, wanted));
          return copies.length <= wanted && isWithin(copies.flat(), bed) && areApart(copies, 6);
        },
      ),
      { numRuns: 30 },
    );
  });
});

describe('fitPlate', () => {
  const outline = rectangle(0, 0, 20, 16);

  /** Plays a slicer whose supports make each copy `body`, with a skirt of 5 mm. */
  async function fit(body: Outline, copies: number, crashesAbove = Infinity) {
    const counts: number[] = [];
    const slice = (layout: Layout) => {
      const placed = copiesOf(body, layout);
      const bodies = hullOf(placed.flat());
      const whole = hullOf(
        bodies.flatMap(([x, y]) => circle(5).map((corner): Vector => [x + corner[0], y + corner[1]])),
      );
      counts.push(placed.length);
      return Promise.resolve({
        outlines: { whole, bodies },
        hasConflict: !areApart(placed, 0) || placed.length > crashesAbove,
      });
    };
    await fitPlate({
      outline,
      settings: { distanceMm: 6, leastDistanceMm: 6, rimMm: 5, hasSupports: true },
      room: BED,
      copies,
      slice,
    });
    return counts;
  }

  it('slices once if the supports stay close, or if there is room to spare', async () => {
    expect(await fit(outline, 100)).toEqual([81]);
    expect(await fit(rectangle(-7, -7, 27, 23), 4)).toEqual([4]);
  });

  it('moves copies closer if that fills the plate much better', async () => {
    const slice = (layout: Layout) =>
      Promise.resolve({ layout, outlines: { whole: [], bodies: [] }, hasConflict: false });
    const settings = { distanceMm: 6, leastDistanceMm: 2.5, rimMm: 6.6, hasSupports: false };
    const label = rectangle(0, 0, 45, 20);
    const plateOf = async (copies: number) =>
      copiesOf(label, (await fitPlate({ outline: label, settings, room: BED, copies, slice })).layout);
    expect(await plateOf(100)).toHaveLength(40);
    expect(areApart(await plateOf(28), 6)).toBe(true);
  });

  it('leaves room only where the supports need it', async () => {
    // Copies of 32 by 16 mm fit in seven columns and nine rows.
    expect(await fit(rectangle(0, 0, 32, 16), 100)).toEqual([
      81,
      expect.toSatisfy((count: number) => count >= 63),
    ]);
  });

  it('ends with one copy if more keep failing, and refuses that if it fails too', async () => {
    expect(await fit(outline, 10, 1)).toEqual([10, 10, 8, 1]);
    await expect(fit(outline, 10, 0)).rejects.toMatchObject({ problem: { code: 'badOutput' } });
    await expect(fit(rectangle(0, 0, 245, 16), 3)).rejects.toMatchObject({ problem: { code: 'offBed' } });
  });
});
