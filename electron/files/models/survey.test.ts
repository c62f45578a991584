import { describe, expect, it } from 'vitest';
import { survey } from './survey.ts';
import { box } from './testing/models.ts';

type Box = readonly [x: number, y: number, z: number, width: number, depth: number, height: number];

function body(...boxes: readonly Box[]): Float32Array {
  const corners = boxes.flatMap(([x, y, z, ...size]) => {
    const { vertices, faces } = box(...size);
    return faces
      .flat()
      .flatMap((corner) => vertices[corner]?.map((mm, axis) => mm + ([x, y, z][axis] ?? 0)) ?? []);
  });
  return Float32Array.from(corners);
}

const PLATE: Box = [0, 0, 0, 20, 10, 2];
const SOUND = { pieces: 1, floats: false, hangingMm2: 0 };

describe('a survey', () => {
  it.each<[string, Box[]]>([
    ['a letter on its plate', [PLATE, [2, 2, 2, 2, 6, 1]]],
    ['a letter that hovers by less than a layer', [PLATE, [2, 2, 2.01, 2, 6, 1]]],
    ['a letter that juts out by less than 1 mm', [PLATE, [18.8, 2, 2, 2, 6, 1]]],
    [
      'a bridge',
      [
        [0, 0, 0, 2, 10, 2],
        [18, 0, 0, 2, 10, 2],
        [0, 0, 2, 20, 10, 1],
      ],
    ],
    ['a speck beside the plate', [PLATE, [22, 2, 0, 0.4, 0.4, 1]]],
  ])('finds nothing wrong with %s', (_, boxes) => {
    expect(survey([body(...boxes)])).toMatchObject(SOUND);
  });

  it('finds a letter in the air beside its plate', () => {
    expect(survey([body(PLATE, [24, 2, 2, 2, 6, 1])])).toMatchObject({ pieces: 2, floats: true });
  });

  it('counts letters that stand apart or touch only at an edge', () => {
    const letters = body([0, 0, 0, 2, 6, 2], [3, 0, 0, 2, 6, 2], [5, 6, 0, 2, 6, 2]);
    expect(survey([letters])).toMatchObject({ pieces: 3, floats: false });
  });

  it('measures what hangs over the edge of a plate, less the first millimetre', () => {
    expect(survey([body(PLATE, [18, 2, 2, 6, 5, 1])])).toMatchObject({
      pieces: 1,
      hangingMm2: expect.closeTo(15) as number,
    });
  });

  it('finds a plate that a descender lifts off the bed', () => {
    expect(survey([body(PLATE, [2, 2, -1, 2, 2, 4])]).hangingMm2).toBeCloseTo(184);
  });

  it('joins the colours, and says how much of the whole each is', () => {
    const letters = body([2, 2, 2, 2, 5, 5], [6, 2, 2, 2, 5, 5]);
    expect(survey([body(PLATE), letters])).toMatchObject({ ...SOUND, shares: [0.8, 0.2] });
  });

  it('knows a shape in any order of its triangles, but not with a letter moved', () => {
    const shape = (...boxes: Box[]) => survey([body(...boxes)]).shape;
    expect(shape([2, 2, 2, 2, 6, 1], PLATE)).toBe(shape(PLATE, [2, 2, 2, 2, 6, 1]));
    expect(shape([2.01, 2, 2, 2, 6, 1], PLATE)).not.toBe(shape(PLATE, [2, 2, 2, 2, 6, 1]));
  });
});
