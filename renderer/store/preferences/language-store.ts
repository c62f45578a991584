/**
 * This window's language: the system's or the user's choice, persisted in `localStorage`. In the desktop app,
 * the app setting takes precedence because it also covers menus and notifications.
 */
import { create } from 'zustand';
import { LANGUAGE_CHOICES, type LanguageChoice, resolveLocale } from '#shared/i18n/language.ts';
import { createTranslator, type Names, type Translator, withNames } from '#shared/i18n/translator.ts';

const KEY = 'printraft.language';

function loadChoice(): LanguageChoice {
  try {
    const saved = localStorage.getItem(KEY);
    return LANGUAGE_CHOICES.find((choice) => choice === saved) ?? 'system';
  } catch {
    return 'system';
  }
}

type LanguageState = Readonly<{
  choice: LanguageChoice;
  /** The system's BCP 47 tags, most preferred first. */
  preferred: readonly string[];
  names: Partial<Names>;
  translator: Translator;
}>;

export const useLanguage = create<LanguageState>()(() => {
  const choice = loadChoice();
  const preferred = typeof navigator === 'undefined' ? [] : navigator.languages;
  return { choice, preferred, names: {}, translator: createTranslator(resolveLocale(choice, preferred)) };
});

/** Returns the translator. The component re-renders when the language or a printer's name changes. */
export function useTranslator(): Translator {
  return useLanguage(({ translator }) => translator);
}

/** Sets the document language for the browser and screen readers. */
export function applyLanguage({ locale }: Translator): void {
  document.documentElement.lang = locale;
}

/** @param preferred overrides the system languages reported by the browser */
export function setLanguage(choice: LanguageChoice, preferred?: readonly string[]): void {
  const current = useLanguage.getState();
  const resolved = resolveLocale(choice, preferred ?? current.preferred);
  const isSame =
    resolved.language === current.translator.language && resolved.locale === current.translator.locale;
  // A new translator would re-render everything.
  const translator = isSame ? current.translator : withNames(createTranslator(resolved), current.names);
  useLanguage.setState({ choice, preferred: preferred ?? current.preferred, translator });
  applyLanguage(translator);
  try {
    localStorage.setItem(KEY, choice);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

/** Replaces the translator, which re-renders everything. */
export function setNames(names: Names): void {
  useLanguage.setState(({ translator }) => ({
    names,
    translator: withNames(createTranslator(translator), names),
  }));
}
