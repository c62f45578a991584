import { describe, expect, it } from 'vitest';
import { speechFor } from './language.ts';
import { createWords, ENGLISH } from './words.ts';

describe('the language that somebody gets', () => {
  it.each([
    ['system', ['de-AT', 'en'], 'de', 'de-AT'],
    ['system', ['fr-FR', 'en-GB', 'de'], 'en', 'en-GB'],
    ['system', ['fr', 'it'], 'en', 'en'],
    ['system', [], 'en', 'en'],
    ['de', ['en-US', 'de-CH'], 'de', 'de-CH'],
    ['de', ['en-US'], 'de', 'de'],
    ['en', ['DE', 'EN_broken'], 'en', 'en'],
  ] as const)('for %s, with %j, is that', (choice, preferred, language, locale) => {
    expect(speechFor(choice, preferred)).toEqual({ language, locale });
  });
});

describe('a text', () => {
  const german = createWords({ language: 'de', locale: 'de-DE' });

  it('is filled in as it is, whatever a name looks like', () => {
    for (const job of ['<b>J</b>', '{{printer}}', '$t(refusals.over)', 'a & b', '\u202eright', '🖨️']) {
      expect(ENGLISH.t('refusals.held', { job })).toBe(`${job} is on hold. Resume it first.`);
    }
  });

  it('has the plural of its language', () => {
    expect([1, 2].map((count) => german.t('units.days', { count }))).toEqual(['1 Tag', '2 Tage']);
  });

  it('of one language is no other’s', () => {
    expect(german.t('refusals.notUndoable')).not.toBe(ENGLISH.t('refusals.notUndoable'));
  });
});
