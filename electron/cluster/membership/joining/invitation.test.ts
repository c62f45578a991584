import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzRuns } from '#shared/testing/depth.ts';
import { toAnchor, matchesAnchor } from './trust-anchor.ts';
import { decodeBase32, encodeBase32 } from './base32.ts';
import type { InvitationContents } from './invitation-codec.ts';
import { formatInvitation, parseInvitation } from './invitation.ts';
import { deriveInvitationId } from './secrets.ts';

const bytes16 = fc.uint8Array({ minLength: 16, maxLength: 16 });
const host = fc.oneof(
  fc.ipV4(),
  fc.ipV6(),
  fc.constant('fe80::1%eth0'),
  fc.domain(),
  fc.constant('cnc-pc.local'),
);
const contents: fc.Arbitrary<InvitationContents> = fc.record({
  authority: bytes16.map((bytes) => Buffer.from(bytes).toString('base64url')),
  secret: bytes16,
  addresses: fc.array(fc.record({ host, port: fc.integer({ min: 1, max: 65_535 }) }), { maxLength: 4 }),
  shop: fc.option(fc.stringMatching(/^[a-zäöüA-Z&<>']( ?[a-zäöüA-Z&<>']){0,10}$/), { nil: null }),
});

const outcome = (text: string) => {
  const parsed = parseInvitation(text);
  return parsed.ok ? 'ok' : parsed.fault;
};

/** Normalises text as the parser does. */
const normalise = (text: string) =>
  text.replaceAll(/[\s-]/g, '').toUpperCase().replaceAll('O', '0').replaceAll(/[IL]/g, '1');

describe("Crockford's base 32", () => {
  it('round-trips any bytes with no bits left over', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
        expect(decodeBase32(encodeBase32(bytes))).toEqual({ bytes, rest: 0 });
      }),
    );
  });

  it('rejects U and non-ASCII letters', () => {
    // The last is the Kelvin sign, which lower-cases to a Latin k.
    for (const letter of ['U', 'u', 'ı', 'é', '\u212a']) expect(decodeBase32(letter)).toBeNull();
  });
});

describe('invitation text', () => {
  it('round-trips the contents and derives the ID', async () => {
    await fc.assert(
      fc.property(contents, (sample) => {
        const invitation = { ...sample, id: deriveInvitationId(sample.secret) };
        expect(parseInvitation(formatInvitation(sample))).toEqual({ ok: true, invitation });
      }),
    );
  });

  it('is short enough to type with one address', () => {
    const text = formatInvitation({
      authority: randomBytes(16).toString('base64url'),
      secret: randomBytes(16),
      addresses: [{ host: '192.168.1.20', port: 7100 }],
      shop: 'Workshop',
    });
    expect(text).toMatch(/^PR1(-[0-9A-HJKMNP-TV-Z]{1,5})+$/);
    expect(text.length).toBeLessThan(130);
  });

  it('tolerates lower case, look-alike letters, whitespace and other dashes', async () => {
    await fc.assert(
      fc.property(contents, fc.constantFrom('', ' ', '\n', '\r\n', '–', '\u200b'), (sample, separator) => {
        const text = formatInvitation(sample);
        const mangled = `  ${text
          .toLowerCase()
          .replaceAll('0', 'o')
          .replaceAll('1', 'l')
          .replaceAll('-', separator)}\n`;
        expect(parseInvitation(mangled)).toEqual(parseInvitation(text));
      }),
    );
  });

  it('detects any single changed character', async () => {
    await fc.assert(
      fc.property(
        contents,
        fc.nat(),
        fc.string({ unit: 'grapheme-ascii', minLength: 1, maxLength: 1 }),
        (sample, at, other) => {
          const text = formatInvitation(sample);
          const changed = text.slice(0, at % text.length) + other + text.slice((at % text.length) + 1);
          fc.pre(normalise(changed) !== normalise(text));
          expect(outcome(changed)).not.toBe('ok');
        },
      ),
      { numRuns: fuzzRuns(1_000) },
    );
  });

  it('detects every substitution at every position of a sample', async () => {
    const text = formatInvitation((await fc.sample(contents, { seed: 1, numRuns: 1 }))[0]!);
    const outcomes = new Set<unknown>();
    for (let at = 4; at < text.length; at++) {
      for (const letter of '0123456789ABCDEFGHJKMNPQRSTVWXYZU') {
        if (text[at] === '-' || letter === text[at]) continue;
        outcomes.add(outcome(text.slice(0, at) + letter + text.slice(at + 1)));
      }
    }
    expect(['invitationMistyped', 'invitationIncomplete']).toEqual(expect.arrayContaining([...outcomes]));
  });

  it('detects transposed characters', async () => {
    await fc.assert(
      fc.property(contents, fc.nat(), (sample, position) => {
        const text = normalise(formatInvitation(sample));
        const at = 3 + (position % (text.length - 4));
        const swapped = text.slice(0, at) + text[at + 1]! + text[at]! + text.slice(at + 2);
        fc.pre(swapped !== text);
        expect(outcome(swapped)).not.toBe('ok');
      }),
    );
  });

  it('reports truncation at any position', async () => {
    await fc.assert(
      fc.property(contents, (sample) => {
        const text = formatInvitation(sample);
        for (let end = 1; end < text.length; end++)
          expect(outcome(text.slice(0, end))).toBe('invitationIncomplete');
      }),
      { numRuns: fuzzRuns(20) },
    );
  });

  it('reports a missing character after the header as truncation', async () => {
    await fc.assert(
      fc.property(contents, fc.nat(), (sample, position) => {
        const text = normalise(formatInvitation(sample));
        const at = 8 + (position % (text.length - 8));
        expect(outcome(text.slice(0, at) + text.slice(at + 1))).toBe('invitationIncomplete');
      }),
    );
  });

  it('rejects trailing characters', async () => {
    await fc.assert(
      fc.property(contents, fc.constantFrom('0', 'Z', '00000', '!'), (sample, suffix) => {
        expect(outcome(formatInvitation(sample) + suffix)).toBe('invitationMistyped');
      }),
    );
  });

  it('distinguishes a newer version from a mistyped one', async () => {
    const text = formatInvitation((await fc.sample(contents, { seed: 2, numRuns: 1 }))[0]!);
    expect(outcome('PR2-ABCDE-FGHJK')).toBe('invitationTooNew');
    expect(outcome(text.replace('PR1', 'PR2'))).toBe('invitationMistyped');
    expect(outcome(text.replace('PR1', 'PR0'))).toBe('invitationMistyped');
  });

  it('rejects unrelated text', () => {
    for (const text of [
      '',
      '   ',
      'hello',
      'https://example.com/PR1-ABC',
      'x'.repeat(100_000),
      '192.168.1.2',
    ])
      expect(outcome(text)).toBe('notAnInvitation');
  });

  it('never throws, whatever follows the prefix', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(outcome(`PR1-${text}`)).not.toBe('ok');
      }),
    );
    // Valid base 32 with arbitrary contents.
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), (body) => {
        expect(['ok', 'invitationTooNew', 'invitationMistyped', 'invitationIncomplete']).toContain(
          outcome(`PR1${encodeBase32(body)}`),
        );
      }),
    );
  });

  it('truncates a long shop name at a character boundary', async () => {
    const sample = (await fc.sample(contents, { seed: 3, numRuns: 1 }))[0]!;
    const parsed = parseInvitation(formatInvitation({ ...sample, shop: '🖨️'.repeat(5_000) }));
    if (!parsed.ok) throw new Error(parsed.message);
    expect(parsed.invitation.shop).toMatch(/^(🖨\ufe0f?)+$/u);
    expect(Buffer.byteLength(parsed.invitation.shop!)).toBeLessThanOrEqual(32);
  });

  it('omits a shop name with control characters', async () => {
    const sample = (await fc.sample(contents, { seed: 5, numRuns: 1 }))[0]!;
    expect(parseInvitation(formatInvitation({ ...sample, shop: 'My\u202e\nshop' }))).toMatchObject({
      invitation: { shop: null },
    });
  });

  it('keeps only the first four addresses', async () => {
    const sample = (await fc.sample(contents, { seed: 4, numRuns: 1 }))[0]!;
    const addresses = Array.from({ length: 9 }, (_, n) => ({ host: `10.0.0.${n}`, port: 7100 }));
    expect(parseInvitation(formatInvitation({ ...sample, addresses }))).toMatchObject({
      invitation: { addresses: addresses.slice(0, 4) },
    });
  });
});

describe('matchesAnchor', () => {
  it('matches only the fingerprint that the anchor came from', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 32, maxLength: 32 }), fc.nat(15), (hash, at) => {
        const fingerprint = Buffer.from(hash).toString('base64url');
        const other = Buffer.from(hash);
        other[at]! ^= 1;
        expect(matchesAnchor(fingerprint, toAnchor(fingerprint))).toBe(true);
        expect(matchesAnchor(fingerprint, fingerprint)).toBe(true);
        expect(matchesAnchor(other.toString('base64url'), toAnchor(fingerprint))).toBe(false);
      }),
    );
  });

  it('rejects an anchor that is too short', () => {
    const fingerprint = randomBytes(32).toString('base64url');
    expect(matchesAnchor(fingerprint, '')).toBe(false);
    expect(matchesAnchor(fingerprint, fingerprint.slice(0, 20))).toBe(false);
  });
});
