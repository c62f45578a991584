/** Provides the main process with a translator for the chosen language, or the system's. */
import { resolveLocale } from '#shared/i18n/language.ts';
import { createTranslator, type Translator } from '#shared/i18n/translator.ts';
import type { Settings } from './settings.ts';

export type TranslatorStore = Readonly<{
  /** Returns the current translator. */
  translator: () => Translator;
  /** Calls `listener` when the language changes. Returns an unsubscribe function. */
  subscribe: (listener: (translator: Translator) => void) => () => void;
}>;

/** @param preferred the system's BCP 47 tags, most preferred first */
export function createTranslatorStore(
  settings: Pick<Settings, 'get' | 'subscribe'>,
  preferred: () => readonly string[],
): TranslatorStore {
  const listeners = new Set<(translator: Translator) => void>();
  const currentLocale = () => resolveLocale(settings.get().language, preferred());
  let translator = createTranslator(currentLocale());
  settings.subscribe(() => {
    const { language, locale } = currentLocale();
    if (language === translator.language && locale === translator.locale) return;
    translator = createTranslator({ language, locale });
    for (const listener of listeners) listener(translator);
  });
  return {
    translator: () => translator,
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
