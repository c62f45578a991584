import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Digest, type Item, itemOf } from './digest.ts';

const sha256 = (item: string) => BigInt(`0x${createHash('sha256').update(item).digest('hex')}`);
const MODULUS = 2n ** 256n;
const text = fc.oneof(fc.constantFrom('a', 'b', 'c'), fc.string({ unit: 'binary', maxLength: 8 }));
/** Adds an item, removes one, reads the digest or flushes it. */
const step = fc.oneof(
  fc.record({ add: text }),
  fc.record({ remove: fc.nat() }),
  fc.constantFrom('look' as const, 'make room' as const),
);

describe("Digest", () => {
  it('is the sum modulo 2^256 of the SHA-256 of its items', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), fc.nat(9), (steps, waiting) => {
        const digest = new Digest(waiting);
        const there: { text: string; item: Item }[] = [];
        for (const one of steps) {
          // Reading the digest must not change it.
          if (one === 'look') digest.toString();
          else if (one === 'make room') digest.makeRoom(2).next();
          else if ('add' in one) {
            const item = itemOf(() => one.add);
            digest.add(item);
            there.push({ text: one.add, item });
          } else for (const { item } of there.splice(one.remove % (there.length + 1), 1)) digest.remove(item);
        }
        const sum = there.reduce((before, { text }) => before + sha256(text), 0n) % MODULUS;
        expect(digest.toString()).toBe(sum.toString(16).padStart(64, '0'));
      }),
    );
  });

  it("is zero for an empty state", () => {
    expect(new Digest().toString()).toBe('0'.repeat(64));
  });

  it("serialises a long-lived item once and a short-lived item never", () => {
    const digest = new Digest();
    const asked: string[] = [];
    const add = (text: string) => {
      const item = itemOf(() => (asked.push(text), text));
      digest.add(item);
      return item;
    };
    add('stays');
    for (let n = 0; n < 100_000; n++) digest.remove(add('goes'));
    digest.toString();
    digest.toString();
    expect(asked).toEqual(['stays']);
  });
});
