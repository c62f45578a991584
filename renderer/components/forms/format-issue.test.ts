import { describe, expect, it } from 'vitest';
import type { z } from 'zod';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { formsOf } from '../../test/support/forms.ts';
import { formatIssue } from './format-issue.ts';
import { decimalOf } from './schemas/use-schemas.ts';

const GERMAN = createTranslator({ language: 'de', locale: 'de' });

/** Inputs that cover every kind of validation failure. */
const INVALID_INPUTS = [
  '',
  ' ',
  '__proto__',
  'a\u0000b',
  'a\u202eb',
  '\ud800',
  'x'.repeat(2_000),
  'NaN',
  '1e308',
  'red',
  '-1',
  '0',
  '0,001',
  '0.5',
  '0,5',
  '1.5',
  '1,5',
  '65',
  '501',
  '9'.repeat(300),
  '1.000',
  '1,000',
  '1969-01-01T00:00',
  '2300-01-01T00:00',
  '9999:59',
  '2:70',
  '0:00',
  '-99',
  '99',
  '#12345',
  Array(60).fill('a').join(','),
  Array(60).fill('0.4').join(', '),
  Array(60).fill('#000000').join(','),
];

/** Yields every issue that the forms report for the invalid inputs. */
function* issuesOf(language: 'en' | 'de') {
  for (const [kind, { fields, schema }] of Object.entries(formsOf(language === 'en' ? '.' : ',')))
    for (const bad of INVALID_INPUTS)
      for (const form of [
        { filament: '', withReel: 'yes', retry: '', autoDispatch: '' },
        { withReel: '', retry: '', autoDispatch: '' },
      ]) {
        const values = { ...Object.fromEntries(fields.map((field) => [field, bad])), ...form };
        for (const issue of schema.safeParse(values).error?.issues ?? [])
          yield { kind, bad, issue, name: String(issue.path[0]) };
      }
}

describe('formatIssue', () => {
  it("matches the contract's message in English", () => {
    let compared = 0;
    for (const { issue, name } of issuesOf('en')) {
      if (issue.code === 'custom' && issue.message === 'Invalid input') continue;
      compared += 1;
      // The API writes 10000, the UI 10,000.
      expect(formatIssue(ENGLISH, issue, 'It', name).replace(/(\d),(?=\d{3})/g, '$1')).toBe(
        `It ${issue.message}.`,
      );
    }
    expect(compared).toBeGreaterThan(500);
  });

  it('gives a specific, fully translated message in German', () => {
    const messages = new Set<string>();
    for (const { issue, name } of issuesOf('de')) messages.add(formatIssue(GERMAN, issue, 'Feld', name));
    expect(messages.size).toBeGreaterThan(30);
    for (const message of messages) {
      expect(message).toMatch(/^Feld.+\.$/);
      expect(message).not.toMatch(
        /\b(must|be|not|at (most|least)|number|than|is|write|the)\b|ist ungültig|forms\./,
      );
    }
  });

  it('formats numbers for the locale', () => {
    const messages = [...issuesOf('de')].map(({ issue, name }) => formatIssue(GERMAN, issue, 'Feld', name));
    expect(messages).toContain('Feld muss eine Zahl wie 120 oder 12,5 sein.');
    expect(messages).toContain('Feld ist mehrdeutig: 1000 oder 1,0 eingeben.');
    expect(messages).toContain('Feld: höchstens 10.000 mm.');
  });

  it('falls back to a generic message for an unknown reason', () => {
    const issue: z.core.$ZodIssue = { code: 'custom', path: [], message: 'odd', params: { reason: 'odd' } };
    expect(formatIssue(ENGLISH, issue, 'It', 'note')).toBe('It is not valid.');
  });
});

it("decimalOf returns the locale's decimal separator", () => {
  expect(['en', 'en-GB', 'de-CH', 'de', 'de-AT'].map(decimalOf)).toEqual(['.', '.', '.', ',', ',']);
});
