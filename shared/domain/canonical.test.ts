import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonical, isSameValue } from './canonical.ts';

/** Recursively reverses the key order of every object. */
function reverseKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reverseKeys);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, inner]) => [key, reverseKeys(inner)]),
  );
}

it('produces the same output regardless of key order', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      expect(canonical(reverseKeys(value))).toBe(canonical(value));
    }),
  );
});

it('produces equivalent JSON', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      expect(JSON.parse(canonical(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

it('sorts keys by code unit and omits undefined values', () => {
  expect(canonical({ b: 1, a: undefined, B: [{ z: null, y: 'é' }] })).toBe(
    '{"B":[{"y":"é","z":null}],"b":1}',
  );
});

it('encodes strings, keys and numbers like JSON.stringify', async () => {
  const text = fc.string({
    unit: fc.oneof(fc.constantFrom('"', '\\', '\n', '\u007f', '\ud800', 'é'), fc.string()),
  });
  await fc.assert(
    fc.property(text, fc.oneof(text, fc.double(), fc.boolean()), (key, value) => {
      expect(canonical({ [`_${key}`]: value })).toBe(JSON.stringify({ [`_${key}`]: value }));
    }),
  );
});

it('takes two objects for the same exactly if they are serialised alike', async () => {
  const values = [fc.constantFrom(undefined, null, NaN, 0, -0, '0')];
  const object = fc.object({ key: fc.constantFrom('0', 'length'), values, maxDepth: 1, maxKeys: 2 });
  await fc.assert(
    fc.property(object, object, (a, b) => {
      expect(isSameValue(a, b)).toBe(canonical(a) === canonical(b));
      expect(isSameValue(a, reverseKeys(a))).toBe(true);
    }),
    { numRuns: 1_000 },
  );
});
