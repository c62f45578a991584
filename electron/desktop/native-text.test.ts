import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { escapeMenuLabel, sanitiseLine } from './native-text.ts';

describe('untrusted text in native UI', () => {
  const anyText = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: 'grapheme', maxLength: 60 }));

  it('becomes one well-formed line of bounded length, without controls or markup', async () => {
    await fc.assert(
      fc.property(anyText, fc.integer({ min: 1, max: 40 }), (text, maxLength) => {
        const line = sanitiseLine(text, maxLength);
        expect(line.length).toBeLessThanOrEqual(maxLength);
        expect(line.isWellFormed()).toBe(true);
        expect(line).not.toMatch(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066\u2067<>]/u);
        expect(line).toBe(line.trim());
        expect(sanitiseLine(line, maxLength)).toBe(line);
      }),
    );
  });

  it('leaves safe text unchanged', () => {
    expect(sanitiseLine('Ada’s Laser-PC & Co_1', 40)).toBe('Ada’s Laser-PC & Co_1');
  });

  it('truncates at grapheme boundaries', () => {
    expect(sanitiseLine('abcdef', 4)).toBe('abc…');
    expect(sanitiseLine('ab👩‍🔧cd', 6)).toBe('ab…');
  });

  it('removes bidi overrides and line breaks', () => {
    expect(sanitiseLine('a\u202egnp.exe\r\nb\u0000', 40)).toBe('a gnp.exe b');
  });

  it('keeps balanced bidi isolates and removes unbalanced ones', () => {
    expect(sanitiseLine('\u2068שלום\u2069 (J-1)', 40)).toBe('\u2068שלום\u2069 (J-1)');
    expect(sanitiseLine('a\u2069b\u2068', 40)).toBe('ab');
    expect(sanitiseLine('\u2068שלום\u2069 (J-1)', 5)).toBe('שלו…');
  });

  it('escapes ampersands in menu labels', () => {
    expect(escapeMenuLabel('Tom & Jerry && Co')).toBe('Tom && Jerry &&&& Co');
  });
});
