/** Translates English UI text so that scenes written in English run in any language. */
import { CATALOGUE } from '../../shared/words/catalogue.ts';
import type { Language } from '../../shared/words/language.ts';

type Texts = { readonly [key: string]: string | Texts };

/**
 * Returns the translation, or a pattern if there are several. Text not in the catalogue is returned
 * unchanged.
 */
export type Say = (english: string) => string | RegExp;

function* pairs(english: Texts, other: Texts): Generator<readonly [english: string, other: string]> {
  for (const [key, text] of Object.entries(english)) {
    const said = other[key];
    if (typeof text === 'string') yield [text, typeof said === 'string' ? said : text];
    else if (typeof said === 'object') yield* pairs(text, said);
  }
}

const PLACE = /\{\{(\w+)\}\}/g;
const SPECIAL = /[.*+?^$()|[\]\\]/g;
const asPattern = (text: string) =>
  new RegExp(`^${text.replace(SPECIAL, '\\$&').replace(PLACE, '(?<$1>.+?)')}$`, 's');

/** Interpolated values are preserved: `More for MK4S-1` becomes `Mehr für MK4S-1`. */
export function sayIn(language: Language): Say {
  if (language === 'en') return (english) => english;
  const known = [...pairs(CATALOGUE.en, CATALOGUE[language])].map(([text, said]) => ({ text, said }));
  return (english) => {
    const found = [...new Set(known.flatMap((each) => translated(each, english)))];
    if (found.length < 2) return found[0] ?? english;
    return new RegExp(`^(${found.map((text) => text.replace(SPECIAL, '\\$&')).join('|')})$`);
  };
}

type Pair = Readonly<{ text: string; said: string }>;

function translated({ text, said }: Pair, english: string): readonly string[] {
  if (!text.includes('{{')) return text === english ? [said] : [];
  // A text made only of placeholders would match anything.
  if (text.replace(PLACE, '').trim().length < 3 || repeats(text)) return [];
  const filled = asPattern(text).exec(english)?.groups;
  return filled ? [said.replace(PLACE, (_, name: string) => filled[name] ?? '')] : [];
}

const repeats = (text: string) => {
  const names = [...text.matchAll(PLACE)].map(([, name]) => name);
  return new Set(names).size < names.length;
};
