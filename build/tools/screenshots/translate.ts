/** Translates English UI text so that scenes written in English run in any language. */
import { CATALOGUE } from '#shared/i18n/catalogue.ts';
import type { Language } from '#shared/i18n/language.ts';
import { distinct } from '#shared/lib/arrays.ts';

type Texts = { readonly [key: string]: string | Texts };

/**
 * Returns the translation, or a pattern if there are several. Text not in the catalogue is returned
 * unchanged.
 */
export type Translate = (english: string) => string | RegExp;

function* pairs(english: Texts, other: Texts): Generator<readonly [english: string, other: string]> {
  for (const [key, text] of Object.entries(english)) {
    const translation = other[key];
    if (typeof text === 'string') yield [text, typeof translation === 'string' ? translation : text];
    else if (typeof translation === 'object') yield* pairs(text, translation);
  }
}

const PLACEHOLDER = /\{\{(\w+)\}\}/g;
const SPECIAL = /[.*+?^$()|[\]\\]/g;
const asPattern = (text: string) =>
  new RegExp(`^${text.replace(SPECIAL, '\\$&').replace(PLACEHOLDER, '(?<$1>.+?)')}$`, 's');

/** Interpolated values are preserved: `More for MK4S-1` becomes `Mehr für MK4S-1`. */
export function createTranslate(language: Language): Translate {
  if (language === 'en') return (english) => english;
  const known = [...pairs(CATALOGUE.en, CATALOGUE[language])].map(([text, translation]) => ({
    text,
    translation,
  }));
  return (english) => {
    const found = distinct(known.flatMap((pair) => translated(pair, english)));
    if (found.length < 2) return found[0] ?? english;
    return new RegExp(`^(${found.map((text) => text.replace(SPECIAL, '\\$&')).join('|')})$`);
  };
}

type Pair = Readonly<{ text: string; translation: string }>;

function translated({ text, translation }: Pair, english: string): readonly string[] {
  if (!text.includes('{{')) return text === english ? [translation] : [];
  // A text made only of placeholders would match anything.
  if (text.replace(PLACEHOLDER, '').trim().length < 3 || repeatsPlaceholder(text)) return [];
  const values = asPattern(text).exec(english)?.groups;
  return values ? [translation.replace(PLACEHOLDER, (_, name: string) => values[name] ?? '')] : [];
}

const repeatsPlaceholder = (text: string) => {
  const names = [...text.matchAll(PLACEHOLDER)].map(([, name]) => name);
  return new Set(names).size < names.length;
};
