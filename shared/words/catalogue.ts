/**
 * Every word that PrintRaft says to its users, in every language. English is what the others are checked
 * against: by the compiler for the keys, by a test for what is filled in and for plurals.
 */
import { de } from './de/index.ts';
import { en } from './en/index.ts';
import type { Language, Translation } from './language.ts';

export const CATALOGUE: Readonly<Record<Language, Translation<typeof en>>> = { en, de };

declare module 'i18next' {
  interface CustomTypeOptions {
    // Keys and what is filled in are checked where a text is asked for.
    resources: { translation: typeof en };
    returnNull: false;
  }
}
