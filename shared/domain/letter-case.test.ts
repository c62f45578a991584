import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { MaterialName } from './filaments/schema.ts';
import { lowerCase, upperCase } from './letter-case.ts';
import { productKey } from './state/keys.ts';
import { sameText } from './text.ts';

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

describe('case conversion', () => {
  it('matches Unicode 15.1 for every code point', () => {
    const all = Array.from({ length: 0x110000 }, (_, point) => `${String.fromCodePoint(point)} `).join('');
    // Hashes of the built-in conversions in Electron 33, which has Unicode 15.1.
    expect(sha256(lowerCase(all))).toBe('25ae5c2d5cc51d50ce338c40c1dd503298a3d216549ba8a2d11047e7fd2d2bcb');
    expect(sha256(upperCase(all))).toBe('b0fceeb5c33344a089580f03b81964fa4b828153f3be7dc288551be8336697a5');
  });

  it.each([
    'Weiß',
    'Żółty',
    'İnci',
    'Белый 白',
    'ΜΠΛΕ ΟΥΡΑΝΟΣ',
    'ΟΥΡΑΝΟ\u0301Σ',
    'Α.Σ.',
    'ΚΑΦΕ‘Σ',
    'ΑʼΣ',
    'PLA+ 🌈 – Silk',
  ])('matches the built-in conversion of "%s"', (text) => {
    expect([lowerCase(text), upperCase(text)]).toEqual([text.toLowerCase(), text.toUpperCase()]);
  });

  it('ignores case pairs added in later Unicode versions', () => {
    const lower = '\u019b';
    const upper = '\ua7dc';
    expect(MaterialName.parse(`pla ${lower}`)).toBe(`PLA ${lower}`);
    expect(sameText(lower, upper)).toBe(false);
    expect(productKey({ material: 'PLA', maker: upper, colour: upper })).not.toContain(lower);
  });
});
