/** Catalogue lookup and formatters for one language and locale. */
import { createInstance } from 'i18next';
import type { TFunction } from 'i18next';
import { CATALOGUE } from './catalogue.ts';
import { createFormats } from './formats.ts';
import type { Formats } from './formats.ts';
import { isolateRtl } from './bidi.ts';
import type { ResolvedLocale } from './language.ts';

export type Translator = ResolvedLocale &
  Formats &
  Readonly<{
    /** Looks up a catalogue text: `t('refusals.held', { job })`. */
    t: TFunction;
  }>;

/** @param isolate prepares each interpolated value for embedding in a sentence */
export function createTranslator({ language, locale }: ResolvedLocale, isolate = isolateRtl): Translator {
  const catalogue = createInstance({
    lng: language,
    fallbackLng: false,
    resources: { [language]: { translation: CATALOGUE[language] } },
    // Replaces HTML escaping, which React and the native menus do not need.
    interpolation: { escapeValue: true, escape: isolate },
    initAsync: false,
  });
  void catalogue.init();
  return { language, locale, t: catalogue.t, ...createFormats(locale, catalogue.t, isolate) };
}

/** The translator for REST and the CLI, which always use English. */
export const ENGLISH: Translator = createTranslator({ language: 'en', locale: 'en' }, (text) => text);
