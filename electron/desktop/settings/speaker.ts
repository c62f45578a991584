/** Provides the main process with a translator for the chosen language, or the system's. */
import { speechFor } from '../../../shared/words/language.ts';
import { createWords, type Words } from '../../../shared/words/words.ts';
import type { Settings } from './settings.ts';

export type Speaker = Readonly<{
  /** Returns the current translator. */
  words: () => Words;
  /** Calls `listener` when the language changes. Returns an unsubscribe function. */
  follow: (listener: (words: Words) => void) => () => void;
}>;

/** @param preferred the system's BCP 47 tags, most preferred first */
export function createSpeaker(
  settings: Pick<Settings, 'now' | 'follow'>,
  preferred: () => readonly string[],
): Speaker {
  const listeners = new Set<(words: Words) => void>();
  const speech = () => speechFor(settings.now().language, preferred());
  let words = createWords(speech());
  settings.follow(() => {
    const { language, locale } = speech();
    if (language === words.language && locale === words.locale) return;
    words = createWords({ language, locale });
    for (const listener of listeners) listener(words);
  });
  return {
    words: () => words,
    follow(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
