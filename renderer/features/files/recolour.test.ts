import { expect, it } from 'vitest';
import { recolour } from './recolour.ts';

const CLEAR = [0, 0, 0, 0];
const BED = [70, 70, 72, 255];
const ORANGE = [
  [240, 120, 20, 255],
  [120, 60, 10, 255],
];

function painted(hex: string, ...picture: number[][]): number[][] {
  const pixels = Uint8ClampedArray.from(picture.flat());
  recolour(pixels, hex);
  return picture.map((_, n) => [...pixels.subarray(4 * n, 4 * n + 4)]);
}

it.each([
  ['orange', ORANGE],
  ['white', [250, 125].map((grey) => [grey, grey, grey, 255])],
  ['black', [27, 13].map((grey) => [grey, grey, grey, 255])],
])('gives the lit face of a part drawn in %s the colour, and keeps the other darker', (_, faces) => {
  expect(painted('#0064c8', CLEAR, ...faces)).toEqual([CLEAR, [0, 100, 200, 255], [0, 50, 100, 255]]);
});

it('keeps the faces of a black part apart, and those of a white part light', () => {
  expect(painted('#000000', CLEAR, ...ORANGE).map(([red]) => red)).toEqual([0, 58, 32]);
  expect(painted('#ffffff', CLEAR, ...ORANGE).map(([red]) => red)).toEqual([0, 255, 179]);
});

it('leaves the bed and a grey backdrop alone', () => {
  expect(painted('#0064c8', BED, ...ORANGE).slice(0, 2)).toEqual([BED, [0, 100, 200, 255]]);
});

it.each([
  ['a grey part on a grey backdrop', [BED, [200, 200, 200, 255]]],
  ['a coloured backdrop', [[20, 40, 160, 255], ...ORANGE]],
  ['nothing', [CLEAR]],
])('leaves a picture of %s as it is', (_, picture) => {
  expect(painted('#0064c8', ...picture)).toEqual(picture);
});
