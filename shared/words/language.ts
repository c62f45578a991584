/** The languages that PrintRaft speaks, and which of them somebody gets. Pure. */

export const LANGUAGES = ['en', 'de'] as const;
export type Language = (typeof LANGUAGES)[number];

/** What somebody chose: a language, or that of their system. */
export const LANGUAGE_CHOICES = ['system', ...LANGUAGES] as const;
export type LanguageChoice = (typeof LANGUAGE_CHOICES)[number];

/** A language, and the place by whose habits numbers and dates are written: `en`, `en-GB`, `de-AT`. */
export type Speech = Readonly<{ language: Language; locale: string }>;

/**
 * What is spoken to somebody.
 * @param preferred BCP 47 tags, the dearest first, as a browser or a desktop lists them
 */
export function speechFor(choice: LanguageChoice, preferred: readonly string[]): Speech {
  const own = preferred.flatMap((tag) => {
    const language = LANGUAGES.find((each) => each === tag.split('-')[0]?.toLowerCase());
    return language === undefined || !isLocale(tag) ? [] : [{ language, locale: tag }];
  });
  if (choice === 'system') return own[0] ?? { language: 'en', locale: 'en' };
  return own.find(({ language }) => language === choice) ?? { language: choice, locale: choice };
}

function isLocale(tag: string): boolean {
  try {
    return Intl.getCanonicalLocales(tag).length === 1;
  } catch {
    return false;
  }
}

/** The texts of an area in another language: the same keys, other words. */
export type Translation<T> = { readonly [K in keyof T]: T[K] extends string ? string : Translation<T[K]> };
