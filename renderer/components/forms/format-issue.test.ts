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
  const messagesIn = (language: 'en' | 'de') =>
    new Set(
      [...issuesOf(language)].map(({ issue, name }) =>
        formatIssue(language === 'en' ? ENGLISH : GERMAN, issue, name),
      ),
    );

  it('says what to do about every bad input', () => {
    const messages = messagesIn('en');
    expect(messages.size).toBeGreaterThan(25);
    for (const message of messages)
      expect(message).toMatch(/\b(Enter|Fill|Check the|Choose|Type|Shorten|List|Use) /);
  });

  it('gives limits in the unit that is typed', () => {
    const limits = ['Enter 5 mm or less.', 'Enter 100 kg or less.', 'Enter more than 0.'];
    expect([...messagesIn('en')]).toEqual(expect.arrayContaining(limits));
  });

  it('is fully translated, with numbers for the locale', () => {
    const messages = [...messagesIn('de')];
    expect(messages.join()).not.toMatch(/Enter|forms\./);
    expect(messages).toContain('Eine Zahl wie 12,5 eingeben.');
    expect(messages).toContain('Ist 1000 oder 1,0 gemeint? Bitte eines davon eingeben.');
    expect(messages).toContain('Höchstens 10.000 eingeben.');
  });

  it('falls back to a generic message for an unknown reason', () => {
    const issue: z.core.$ZodIssue = { code: 'custom', path: [], message: 'odd', params: { reason: 'odd' } };
    expect(formatIssue(ENGLISH, issue, 'note')).toBe('Check what you entered here.');
  });
});

it("decimalOf returns the locale's decimal separator", () => {
  expect(['en', 'en-GB', 'de-CH', 'de', 'de-AT'].map(decimalOf)).toEqual(['.', '.', '.', ',', ',']);
});
