/** Catalogue lookup and formatters for one language and locale. */
import { createInstance } from 'i18next';
import type { TFunction } from 'i18next';
import { CATALOGUE } from './catalogue.ts';
import { createFormats } from './formats.ts';
import type { Formats } from './formats.ts';
import { isolated } from './isolate.ts';
import type { Speech } from './language.ts';

export type Words = Speech &
  Formats &
  Readonly<{
    /** Looks up a catalogue text: `t('refusals.held', { job })`. */
    t: TFunction;
  }>;

/** @param isolate prepares each interpolated value for embedding in a sentence */
export function createWords({ language, locale }: Speech, inSentence = isolated): Words {
  const catalogue = createInstance({
    lng: language,
    fallbackLng: false,
    resources: { [language]: { translation: CATALOGUE[language] } },
    // Replaces HTML escaping, which React and the native menus do not need.
    interpolation: { escapeValue: true, escape: inSentence },
    initAsync: false,
  });
  void catalogue.init();
  return { language, locale, t: catalogue.t, ...createFormats(locale, catalogue.t, inSentence) };
}

/** The translator for REST and the CLI, which always use English. */
export const ENGLISH: Words = createWords({ language: 'en', locale: 'en' }, (text) => text);
