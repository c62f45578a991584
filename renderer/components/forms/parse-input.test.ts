import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { MAX_MG } from '#shared/domain/quantities.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { formatIssue } from './format-issue.ts';
import { formatListInput, formatNumberListInput, formatNumberInput } from './format-input.ts';
import { amounts, blankAsNull, grams, list, MILLIMETRES, optionalId } from './parse-input.ts';

const mg = z.int().min(0, 'must not be negative').max(MAX_MG, 'must be at most 100 kg');
const amount = grams(mg, '.');
const german = grams(mg, ',');

/** Returns the first issue in English, or `accepted`. */
function errorFor(schema: z.ZodType, typed: unknown): string {
  const [issue] = schema.safeParse(typed).error?.issues ?? [];
  return issue ? formatIssue(ENGLISH, issue, 'weightMg') : 'accepted';
}

describe('grams', () => {
  it.each([
    ['120', 120_000],
    ['12.5', 12_500],
    ['12,5', 12_500],
    ['  7 ', 7_000],
    ['0.001', 1],
    ['12.', 12_000],
    ['007', 7_000],
    ['100000', MAX_MG],
  ])('parses %s as %i mg', (typed, mg) => {
    expect(amount.parse(typed)).toBe(mg);
  });

  it.each([
    '1e3',
    '1e308',
    'NaN',
    'Infinity',
    '-1',
    '+1',
    '0x10',
    '1.2345',
    '1.2.3',
    '1,000.5',
    '١٢',
    '1 2',
    '.5',
  ])('rejects %s', (typed) => {
    expect(errorFor(amount, typed)).toBe('Enter a number like 12.5.');
  });

  it.each([
    ['12,500', '12.500'],
    ['1,000', '1.000'],
    [' 999,125 ', '999.125'],
  ])('rejects as ambiguous %s in English and %s in German', (english, other) => {
    expect(errorFor(amount, english)).toMatch(/^Do you mean \d+ or \d+\.\d+\?/);
    expect(errorFor(german, other)).toContain('Do you mean');
    // With the locale's own decimal separator there is no ambiguity.
    expect(amount.parse(other)).toBe(german.parse(english));
  });

  it('accepts either separator if it cannot be a thousands separator', () => {
    for (const schema of [amount, german]) {
      expect(schema.parse('0,125')).toBe(125);
      expect(schema.parse('0.125')).toBe(125);
      expect(schema.parse('1.25')).toBe(1_250);
      expect(schema.parse('1,25')).toBe(1_250);
      expect(schema.parse('1000')).toBe(1_000_000);
      expect(errorFor(schema, '1.000.000')).toMatch(/Enter a number/);
    }
  });

  it('reports arbitrarily large values as too large', () => {
    expect(errorFor(amount, '100000.001')).toBe('Enter 100 kg or less.');
    expect(errorFor(amount, '999999999999999')).toBe('Enter 100 kg or less.');
    expect(errorFor(amount, '9'.repeat(400))).toBe('Enter 100 kg or less.');
  });

  it('reports blank input as empty', () => {
    expect(errorFor(amount, '')).toBe('Fill this in.');
    expect(errorFor(amount, '   ')).toBe('Fill this in.');
  });

  it('round-trips any formatted amount', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: MAX_MG }), (mg) => {
        expect(amount.parse(formatNumberInput(mg, '.', 1_000))).toBe(mg);
        expect(german.parse(formatNumberInput(mg, ',', 1_000))).toBe(mg);
      }),
    );
  });

  it('rejects the input or returns whole milligrams within bounds', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.double().map(String), fc.bigInt().map(String)), (typed) => {
        const { data } = amount.safeParse(typed);
        if (data === undefined) return;
        expect(Number.isSafeInteger(data)).toBe(true);
        expect(data).toBeGreaterThanOrEqual(0);
        expect(data).toBeLessThanOrEqual(MAX_MG);
      }),
    );
  });
});

describe('optionalId', () => {
  it('parses blank input as undefined', () => {
    for (const typed of ['', '  ']) expect(optionalId.parse(typed)).toBeUndefined();
  });

  it("trims the id and applies the contract's rules", () => {
    expect(optionalId.parse(' MK4S-1 ')).toBe('MK4S-1');
    expect(errorFor(optionalId, 'x'.repeat(65))).toBe('Shorten this to 64 characters.');
    expect(errorFor(optionalId, '__proto__')).toBe('PrintRaft uses this word itself. Choose another.');
    expect(errorFor(optionalId, 'a\u0000b')).toBe('Type this again: it has hidden characters.');
    expect(errorFor(optionalId, '\ud800')).toBe('Type this again: it has hidden characters.');
  });
});

describe('amounts', () => {
  const schema = z.array(z.int().min(50));
  const typed = { '.': '0.4, 0.6', ',': '0,4; 0,6' };

  it('splits on commas, or on semicolons with decimal commas', () => {
    for (const decimal of ['.', ','] as const) {
      const several = amounts(schema, MILLIMETRES, decimal);
      for (const text of [...Object.values(typed), '0.4;0.6'])
        expect(several.parse(text)).toEqual([400, 600]);
      expect(several.parse(formatNumberListInput([400, 600], decimal, 1_000))).toEqual([400, 600]);
      expect(several.parse(formatNumberListInput([400], decimal, 1_000))).toEqual([400]);
      expect(several.parse('')).toEqual([]);
    }
  });

  it('does not split on a decimal comma', () => {
    expect(amounts(schema, MILLIMETRES, ',').parse('1,2')).toEqual([1_200]);
    expect(amounts(schema, MILLIMETRES, ',').parse('0,4, 0,6')).toEqual([400, 600]);
  });

  it('shows an example for invalid input', () => {
    expect(errorFor(amounts(schema, MILLIMETRES, '.'), '0.4 and 0.6')).toBe('Enter numbers like 0.4, 0.6.');
  });
});

it('blankAsNull parses blank input as null', () => {
  const known = blankAsNull(z.string().max(2).nullable());
  expect(known.parse(' ')).toBeNull();
  expect(known.parse(' ab ')).toBe('ab');
  expect(errorFor(known, 'abc')).toBe('Shorten this to 2 characters.');
});

it('list round-trips items that contain commas', () => {
  const stringList = list(z.array(z.string()));
  for (const tags of [[], ['dry', 'fast'], ['PLA, dry'], ['PLA, dry', 'fast']])
    expect(stringList.parse(formatListInput(tags))).toEqual(tags);
});
