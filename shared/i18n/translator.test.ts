import { describe, expect, it } from 'vitest';
import { resolveLocale } from './language.ts';
import { createTranslator, ENGLISH, withNames } from './translator.ts';

describe('resolveLocale', () => {
  it.each([
    ['system', ['de-AT', 'en'], 'de', 'de-AT'],
    ['system', ['fr-FR', 'en-GB', 'de'], 'en', 'en-GB'],
    ['system', ['fr', 'it'], 'en', 'en'],
    ['system', [], 'en', 'en'],
    ['de', ['en-US', 'de-CH'], 'de', 'de-CH'],
    ['de', ['en-US'], 'de', 'de'],
    ['en', ['DE', 'EN_broken'], 'en', 'en'],
  ] as const)('resolves setting %s with preferences %j', (choice, preferred, language, locale) => {
    expect(resolveLocale(choice, preferred)).toEqual({ language, locale });
  });
});

describe('Translator', () => {
  const german = createTranslator({ language: 'de', locale: 'de-DE' });

  it('interpolates values literally', () => {
    for (const job of ['<b>J</b>', '{{printer}}', '$t(refusals.over)', 'a & b', '\u202eright', '🖨️']) {
      expect(ENGLISH.t('refusals.held', { job })).toBe(`${job} is on hold. Resume it first.`);
    }
  });

  it('uses the plural rules of its language', () => {
    expect([1, 2].map((count) => german.t('units.days', { count }))).toEqual(['1 Tag', '2 Tage']);
  });

  it('is independent of translators for other languages', () => {
    expect(german.t('refusals.notUndoable')).not.toBe(ENGLISH.t('refusals.notUndoable'));
  });
});

it.each([
  ['en', 'Office’s disk is not responding.'],
  ['de', /von Office/],
] as const)('names the host instead of "this computer" on another device (%s)', (language, expected) => {
  const { t } = withNames(createTranslator({ language, locale: language }), { host: 'Office' });
  expect(t('health.warnings.diskStalled')).toMatch(expected);
});

it('calls a slot what its printer calls it', () => {
  const { t } = withNames(ENGLISH, { slotName: (_, slot) => `A${slot}` });
  expect(t('filament.place.inSlot', { printer: 'P1S', slot: 2 })).toBe('In P1S, slot A2');
});
