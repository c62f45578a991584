import { describe, expect, it } from 'vitest';
import { CATALOGUE } from './catalogue.ts';
import { LANGUAGES } from './language.ts';

type Texts = { readonly [key: string]: string | Texts };

/** Flattens a catalogue to dotted keys such as `refusals.held`. */
function flatten(texts: Texts, path = ''): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(texts).flatMap(([key, value]): (readonly [string, string])[] =>
      typeof value === 'string' ? [[path + key, value]] : [...flatten(value, `${path}${key}.`)],
    ),
  );
}

const placeholdersOf = (text: string) =>
  [...text.matchAll(/\{\{(\w+)\}\}/g)].map(([, name]) => name ?? '').sort();

const english = flatten(CATALOGUE.en);

describe.each(LANGUAGES)('the catalogue in %s', (language) => {
  const texts = flatten(CATALOGUE[language]);

  it('has exactly the English keys', () => {
    expect([...texts.keys()].sort()).toEqual([...english.keys()].sort());
  });

  it('uses the same placeholders as English', () => {
    for (const [key, text] of texts) {
      // A plural form such as “1 day” may omit the count.
      const actual = new Set(placeholdersOf(text));
      const expected = new Set(placeholdersOf(english.get(key) ?? ''));
      if (/_(one|other)$/.test(key)) [actual, expected].forEach((names) => names.delete('count'));
      expect([key, [...actual]]).toEqual([key, [...expected]]);
    }
  });

  it('has no empty or untrimmed text', () => {
    for (const [key, text] of texts) expect([key, text]).toEqual([key, text.trim() || '(empty)']);
  });

  it('has every plural form that the language requires', () => {
    const expected = new Intl.PluralRules(language).resolvedOptions().pluralCategories;
    const plural = [...texts.keys()].filter((key) => key.endsWith('_other'));
    for (const key of plural)
      for (const category of expected) expect(texts.has(key.replace(/other$/, category))).toBe(true);
  });
});

it('has no untranslated English sentences in German', () => {
  const german = flatten(CATALOGUE.de);
  const same = [...english].filter(
    ([key, text]) => /\w{4,} \w{3,} \w{3,}/.test(text) && german.get(key) === text,
  );
  expect(same).toEqual([]);
});
