import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hashOf, HashSum } from './digest.ts';
import { keyItem, IdempotencyKeys, MAX_KEYS } from './idempotency-keys.ts';
import { EXPIRY_AGE } from './sessions.ts';

const answer = (id: string) => ({ ok: true, id }) as const;

it('expires keys after a day and evicts the oldest at capacity', () => {
  const keys = new IdempotencyKeys(new HashSum());
  const use = (key: string, age: number) => keys.applyOnce(key, 'command', age, () => answer(key));
  for (let n = 0; n < MAX_KEYS + 5; n++) use(`key ${n}`, n);
  expect([...keys.records()]).toHaveLength(MAX_KEYS);
  expect([...keys.records()][0]?.key).toBe('key 5');
  use('later', MAX_KEYS + 2 + EXPIRY_AGE);
  expect(Array.from(keys.records(), ({ key }) => key)).toEqual([
    `key ${MAX_KEYS + 2}`,
    `key ${MAX_KEYS + 3}`,
    `key ${MAX_KEYS + 4}`,
    'later',
  ]);
});

it('keeps the digest in step with the stored keys', async () => {
  const use = fc.record({ key: fc.constantFrom('a', 'b', 'c', 'd'), after: fc.nat(EXPIRY_AGE + 9) });
  await fc.assert(
    fc.property(fc.array(use, { maxLength: 30 }), (uses) => {
      const digest = new HashSum();
      const keys = new IdempotencyKeys(digest);
      let age = 0;
      for (const { key, after } of uses) {
        age += after;
        keys.applyOnce(key, 'command', age, () => answer(`${key} at ${age}`));
      }
      const sum = new HashSum();
      for (const record of keys.records()) sum.add(hashOf(keyItem(record)));
      expect(digest.toString()).toBe(sum.toString());
      expect([...keys.records()].every((record) => record.age >= age - EXPIRY_AGE)).toBe(true);
    }),
  );
});

it('recognises a key until it is evicted', () => {
  const keys = new IdempotencyKeys(new HashSum());
  const use = (n: number, resultId: string) =>
    keys.applyOnce(`key ${n}`, 'command', 0, () => answer(resultId));
  const answered = (resultId: string) => ({ kind: 'answered', answer: answer(resultId) });
  for (let n = 0; n < 3.5 * MAX_KEYS; n++) {
    use(n, `first ${n}`);
    if (n % 97 !== 0) continue;
    // At capacity, every lookup first evicts the oldest key.
    const oldest = Math.max(0, n - MAX_KEYS + 2);
    for (const known of [n, oldest]) expect(use(known, 'again')).toEqual(answered(`first ${known}`));
  }
  expect(use(2.5 * MAX_KEYS, 'again')).toEqual(answered('again'));
  expect(use(2.5 * MAX_KEYS, 'once more')).toEqual(answered('again'));
});

it('round-trips keys and results with arbitrary text', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', '"', '\\', 'ü', '😀', '\n', '\ud800'), maxLength: 4 });
  await fc.assert(
    fc.property(fc.uniqueArray(text), fc.constantFrom('', 'a', '"', 'ü\\', '😀'), (all, prefix) => {
      const keys = new IdempotencyKeys(new HashSum());
      for (const key of all) keys.applyOnce(key, 'command', 0.1, () => answer(key));
      expect([...keys.records()]).toEqual(
        all.map((key) => ({ key, command: 'command', age: 0.1, answer: answer(key) })),
      );
      expect([...keys.resultsByKeyPrefix(prefix)]).toEqual(
        all.filter((key) => key.startsWith(prefix)).map((key) => [key.slice(prefix.length), answer(key)]),
      );
      for (const key of all)
        expect(keys.applyOnce(key, 'another', 0.1, () => answer(''))).toEqual({ kind: 'keyReused' });
    }),
  );
});
