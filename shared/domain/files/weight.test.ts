import { expect, it } from 'vitest';
import { weightOf } from './weight.ts';

const METRE = { weightMg: null, lengthMm: 1000 };

it.each([
  ['PLA', 2983],
  ['petg', 3055],
  ['Matte ABS+', 2501],
  ['PA6-CF', 2742],
  ['Wood', 2983],
])('estimates a metre of %s at %i mg', (material, mg) => {
  expect(weightOf(METRE, material)).toBe(mg);
});

it('prefers the stated weight, then the volume', () => {
  expect(weightOf({ ...METRE, weightMg: 5, volumeMm3: 1000 }, 'PLA')).toBe(5);
  expect(weightOf({ ...METRE, volumeMm3: 1000 }, 'PLA')).toBe(1240);
});

it('needs a material and a plausible amount', () => {
  expect(weightOf(METRE, null)).toBeNull();
  expect(weightOf({ ...METRE, lengthMm: null }, 'PLA')).toBeNull();
  expect(weightOf({ ...METRE, lengthMm: 1e12 }, 'PLA')).toBeNull();
});
