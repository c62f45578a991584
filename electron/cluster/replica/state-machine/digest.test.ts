import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Digest, type DigestItem, createDigestItem } from './digest.ts';

const sha256 = (item: string) => BigInt(`0x${createHash('sha256').update(item).digest('hex')}`);
const MODULUS = 2n ** 256n;
const text = fc.oneof(fc.constantFrom('a', 'b', 'c'), fc.string({ unit: 'binary', maxLength: 8 }));
/** Adds an item, removes one, reads the digest or flushes it. */
const step = fc.oneof(
  fc.record({ add: text }),
  fc.record({ remove: fc.nat() }),
  fc.constantFrom('look' as const, 'make room' as const),
);

describe('Digest', () => {
  it('is the sum modulo 2^256 of the SHA-256 of its items', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), fc.nat(9), (steps, waiting) => {
        const digest = new Digest(waiting);
        const present: { text: string; item: DigestItem }[] = [];
        for (const operation of steps) {
          // Reading the digest must not change it.
          if (operation === 'look') digest.toString();
          else if (operation === 'make room') digest.reserve(2).next();
          else if ('add' in operation) {
            const item = createDigestItem(() => operation.add);
            digest.add(item);
            present.push({ text: operation.add, item });
          } else
            for (const { item } of present.splice(operation.remove % (present.length + 1), 1))
              digest.remove(item);
        }
        const sum = present.reduce((before, { text }) => before + sha256(text), 0n) % MODULUS;
        expect(digest.toString()).toBe(sum.toString(16).padStart(64, '0'));
      }),
    );
  });

  it('is zero for an empty state', () => {
    expect(new Digest().toString()).toBe('0'.repeat(64));
  });

  it('serialises a long-lived item once and a short-lived item never', () => {
    const digest = new Digest();
    const serialised: string[] = [];
    const add = (text: string) => {
      const item = createDigestItem(() => {
        serialised.push(text);
        return text;
      });
      digest.add(item);
      return item;
    };
    add('stays');
    for (let n = 0; n < 100_000; n++) digest.remove(add('goes'));
    digest.toString();
    digest.toString();
    expect(serialised).toEqual(['stays']);
  });
});
