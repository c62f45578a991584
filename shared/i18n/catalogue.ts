/**
 * All user-facing text, in every language. English is the reference: the compiler checks the other languages'
 * keys, and a test checks their placeholders and plurals.
 */
import { de } from './de/index.ts';
import { en } from './en/index.ts';
import type { Language, Translation } from './language.ts';

export const CATALOGUE: Readonly<Record<Language, Translation<typeof en>>> = { en, de };

declare module 'i18next' {
  interface CustomTypeOptions {
    // Type-checks keys and placeholders at each `t()` call.
    resources: { translation: typeof en };
    returnNull: false;
  }
}
