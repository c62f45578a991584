import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Positions } from './positions.ts';

const id = fc.nat(900).map((n) => `J-${n}`);
const ids = fc.array(id, { maxLength: 700, size: 'max' });

it.each([
  ['its own hash', undefined],
  ['one by which most ids collide', (one: string) => -one.length],
])('knows where each id came last, and none that never came, with %s', (_which, hash) => {
  fc.assert(
    fc.property(ids, ids, (filed, asked) => {
      const positions = new Positions((position) => filed[position], hash);
      filed.forEach((one, position) => positions.set(one, position));
      expect(asked.map((one) => positions.get(one) ?? -1)).toEqual(
        asked.map((one) => filed.lastIndexOf(one)),
      );
    }),
    { numRuns: 40 },
  );
});

it('hardly ever looks at another id to tell that one is new', () => {
  let looks = 0;
  const positions = new Positions((position) => ((looks += 1), `J-${position}`));
  for (let n = 0; n < 100_000; n++) positions.set(`J-${n}`, n);
  expect(looks).toBeLessThan(1_000);
});
