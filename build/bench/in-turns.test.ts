import { expect, it } from 'vitest';
import { inTurns, ratioOf } from './in-turns.ts';

it.each([0.8, 1, 1.25])('finds a ratio of %f on a machine that gets slower all the time', async (ratio) => {
  let speed = 1_000;
  const measured = (own: number) => () => Promise.resolve(own * (speed *= 0.95));
  const { median, least, most } = ratioOf(await inTurns(5, measured(ratio), measured(1)));
  expect(median).toBeCloseTo(ratio, 2);
  expect(most / least).toBeLessThan(1.11);
});
