import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { asLabel, oneLine } from './native-text.ts';

describe("untrusted text in native UI", () => {
  const any = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: 'grapheme', maxLength: 60 }));

  it('becomes one well-formed line of bounded length, without controls or markup', () => {
    fc.assert(
      fc.property(any, fc.integer({ min: 1, max: 40 }), (text, most) => {
        const line = oneLine(text, most);
        expect(line.length).toBeLessThanOrEqual(most);
        expect(line.isWellFormed()).toBe(true);
        expect(line).not.toMatch(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066\u2067<>]/u);
        expect(line).toBe(line.trim());
        expect(oneLine(line, most)).toBe(line);
      }),
    );
  });

  it("leaves safe text unchanged", () => {
    expect(oneLine('Ada’s Laser-PC & Co_1', 40)).toBe('Ada’s Laser-PC & Co_1');
  });

  it("truncates at grapheme boundaries", () => {
    expect(oneLine('abcdef', 4)).toBe('abc…');
    expect(oneLine('ab👩‍🔧cd', 6)).toBe('ab…');
  });

  it("removes bidi overrides and line breaks", () => {
    expect(oneLine('a\u202egnp.exe\r\nb\u0000', 40)).toBe('a gnp.exe b');
  });

  it("keeps balanced bidi isolates and removes unbalanced ones", () => {
    expect(oneLine('\u2068שלום\u2069 (J-1)', 40)).toBe('\u2068שלום\u2069 (J-1)');
    expect(oneLine('a\u2069b\u2068', 40)).toBe('ab');
    expect(oneLine('\u2068שלום\u2069 (J-1)', 5)).toBe('שלו…');
  });

  it("escapes ampersands in menu labels", () => {
    expect(asLabel('Tom & Jerry && Co')).toBe('Tom && Jerry &&&& Co');
  });
});
