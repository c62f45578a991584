/**
 * This window's language: the system's or the user's choice, persisted in `localStorage`. In the desktop app,
 * the app setting takes precedence because it also covers menus and notifications.
 */
import { create } from 'zustand';
import { LANGUAGE_CHOICES, speechFor } from '../../shared/words/language.ts';
import type { LanguageChoice } from '../../shared/words/language.ts';
import { createWords } from '../../shared/words/words.ts';
import type { Words } from '../../shared/words/words.ts';

const KEY = 'printraft.language';

function stored(): LanguageChoice {
  try {
    const kept = localStorage.getItem(KEY);
    return LANGUAGE_CHOICES.find((choice) => choice === kept) ?? 'system';
  } catch {
    return 'system';
  }
}

type Speaking = Readonly<{
  choice: LanguageChoice;
  /** The system's BCP 47 tags, most preferred first. */
  preferred: readonly string[];
  words: Words;
}>;

export const useLanguage = create<Speaking>()(() => {
  const choice = stored();
  const preferred = typeof navigator === 'undefined' ? [] : navigator.languages;
  return { choice, preferred, words: createWords(speechFor(choice, preferred)) };
});

/** Returns the translator. The component re-renders when the language changes. */
export function useWords(): Words {
  return useLanguage(({ words }) => words);
}

/** Sets the document language for the browser and screen readers. */
export function applyLanguage({ locale }: Words): void {
  document.documentElement.lang = locale;
}

/** @param preferred overrides the system languages reported by the browser */
export function chooseLanguage(choice: LanguageChoice, preferred?: readonly string[]): void {
  const known = useLanguage.getState();
  const speech = speechFor(choice, preferred ?? known.preferred);
  const isSame = speech.language === known.words.language && speech.locale === known.words.locale;
  // A new translator would re-render everything.
  const words = isSame ? known.words : createWords(speech);
  useLanguage.setState({ choice, preferred: preferred ?? known.preferred, words });
  applyLanguage(words);
  try {
    localStorage.setItem(KEY, choice);
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}
