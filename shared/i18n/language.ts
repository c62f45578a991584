/** Supported languages and locale negotiation. */

export const LANGUAGES = ['en', 'de'] as const;
export type Language = (typeof LANGUAGES)[number];

/** The user's setting: a language, or the system default. */
export const LANGUAGE_CHOICES = ['system', ...LANGUAGES] as const;
export type LanguageChoice = (typeof LANGUAGE_CHOICES)[number];

/** A catalogue language, and the locale for numbers and dates: `en`, `en-GB`, `de-AT`. */
export type ResolvedLocale = Readonly<{ language: Language; locale: string }>;

/**
 * Picks the language and locale for a user.
 * @param preferred the browser's or system's BCP 47 tags, in order of preference
 */
export function resolveLocale(choice: LanguageChoice, preferred: readonly string[]): ResolvedLocale {
  const supported = preferred.flatMap((tag) => {
    const language = LANGUAGES.find((candidate) => candidate === tag.split('-')[0]?.toLowerCase());
    return language === undefined || !isLocale(tag) ? [] : [{ language, locale: tag }];
  });
  if (choice === 'system') return supported[0] ?? { language: 'en', locale: 'en' };
  return supported.find(({ language }) => language === choice) ?? { language: choice, locale: choice };
}

function isLocale(tag: string): boolean {
  try {
    return Intl.getCanonicalLocales(tag).length === 1;
  } catch {
    return false;
  }
}

/** A catalogue section with the same keys as `T`, in another language. */
export type Translation<T> = { readonly [K in keyof T]: T[K] extends string ? string : Translation<T[K]> };
