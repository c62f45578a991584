import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createCommitment, deriveDigits, verifyOpening } from './digits.ts';
import { type Binding, encodeTranscript } from './transcript.ts';

const seeded = (text: string) => createHash('sha256').update(text).digest('base64url');
const binding: Binding = {
  clusterId: 'c'.repeat(32),
  joiner: { node: 'n-1', name: 'Laser-PC', key: seeded('joiner') },
  memberKey: seeded('member'),
  joinerNonce: seeded('1'),
  memberNonce: seeded('2'),
};
const bits = fc
  .uint8Array({ minLength: 32, maxLength: 32 })
  .map((bytes) => Buffer.from(bytes).toString('base64url'));

describe('deriveDigits', () => {
  it('is uniformly distributed', () => {
    // Chi-squared test on fixed inputs. With 99 degrees of freedom, 148 corresponds to p = 0.001.
    const counts = new Map<string, number>();
    const lengths = new Set<number>();
    const draws = 20_000;
    for (let n = 0; n < draws; n++) {
      const digits = deriveDigits(seeded(`a${n}`), seeded(`b${n}`), binding);
      lengths.add(digits.length);
      for (const bucket of [digits.slice(0, 2), `-${digits.slice(4)}`])
        counts.set(bucket, (counts.get(bucket) ?? 0) + 1);
    }
    expect([...lengths]).toEqual([6]);
    for (const side of [true, false]) {
      const found = [...counts]
        .filter(([bucket]) => bucket.startsWith('-') === side)
        .map(([, count]) => count);
      const expected = draws / 100;
      expect(found).toHaveLength(100);
      expect(found.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0)).toBeLessThan(148);
    }
  });

  it('depends on every field of the binding', () => {
    const baseline = deriveDigits(seeded('a'), seeded('b'), binding);
    const { joiner } = binding;
    for (const other of [
      { ...binding, clusterId: 'd'.repeat(32) },
      { ...binding, memberKey: joiner.key },
      { ...binding, joiner: { ...joiner, key: binding.memberKey } },
      { ...binding, joiner: { ...joiner, name: 'Laser-PC ' } },
      { ...binding, joiner: { ...joiner, node: 'n-2' } },
      { ...binding, joinerNonce: binding.memberNonce },
      { ...binding, memberNonce: binding.joinerNonce },
    ])
      expect(deriveDigits(seeded('a'), seeded('b'), other)).not.toBe(baseline);
    expect(deriveDigits(seeded('b'), seeded('a'), binding)).not.toBe(baseline);
  });
});

describe('verifyOpening', () => {
  it('requires the same nonce, side and binding as the commitment', async () => {
    await fc.assert(
      fc.property(bits, bits, (nonce, other) => {
        fc.pre(nonce !== other);
        const commitment = createCommitment(nonce, 'joiner', binding);
        expect(verifyOpening(nonce, commitment, 'joiner', binding)).toBe(true);
        expect(verifyOpening(other, commitment, 'joiner', binding)).toBe(false);
        expect(verifyOpening(nonce, commitment, 'member', binding)).toBe(false);
        expect(verifyOpening(nonce, commitment, 'joiner', { ...binding, memberKey: other })).toBe(false);
      }),
    );
  });
});

describe('encodeTranscript', () => {
  it('differs for different purposes or fields', async () => {
    const text = fc.string({ unit: 'binary' });
    const purpose = fc.oneof(
      fc.record({ purpose: fc.constant('authority' as const) }),
      fc.record({ purpose: fc.constant('invitation' as const), invitation: text }),
      fc.record({
        purpose: fc.constant('commitment' as const),
        by: fc.constantFrom('joiner' as const, 'member' as const),
        opening: text,
      }),
      fc.record({ purpose: fc.constant('digits' as const), joinerOpening: text, memberOpening: text }),
    );
    const key = (value: unknown) => JSON.stringify(value, Object.keys(Object(value) as object).sort());
    await fc.assert(
      fc.property(purpose, purpose, (first, second) => {
        fc.pre(key(first) !== key(second));
        expect(Buffer.compare(encodeTranscript(binding, first), encodeTranscript(binding, second))).not.toBe(
          0,
        );
      }),
    );
  });
});
