/** The UI must not use Raft jargon, except in the Computers page's Details section. */
import { expect, it } from 'vitest';
import { CATALOGUE } from './catalogue.ts';
import { LANGUAGES } from './language.ts';

type Texts = { readonly [key: string]: string | Texts };

/** Flattens a catalogue to key and text pairs, skipping `shop.details`. */
function flatten(texts: Texts, path = ''): readonly (readonly [string, string])[] {
  return Object.entries(texts).flatMap(([key, value]): readonly (readonly [string, string])[] => {
    const fullKey = `${path}${key}`;
    if (fullKey === 'shop.details') return [];
    return typeof value === 'string' ? [[fullKey, value]] : flatten(value, `${fullKey}.`);
  });
}

const JARGON = {
  en: 'raft|leaders?|followers?|candidates?|quorums?|majority|terms?|commit(s|ted)?|replicas?|replicated|clusters?|nodes?|elections?|votes?|voters?|snapshots?',
  de: 'raft|leader|follower|quorum|mehrheit|mehrheiten|anführer|term|commit|committed|replik|replika|repliken|replikat|repliziert|cluster|knoten|wahl|stimmberechtigte?r?|schnappschuss',
} as const;

/** Words of the code and its documents, for which a maker has others. */
const HOUSE_WORDS = {
  en: 'dispatch(es|ed|er)?|(?<!many )attempts?|witness(es|ed)?|outcomes?|book(s|ed|ing)|settl(es?|ed|ing)|owners?|owed|leases?|unaccounted|unobserved|(un)?staffed|preflight|blockers?|reconcil(es?|ed)|superseded|workstations?',
  de: 'dispatch|disposition|zeugen?|buchung(en)?|(ge|ver)bucht|besitzer|inhaber|lease|unbesetzt(en)?|blocker|arbeitspl[aä]tz(es?|en)?|rechner',
} as const;

/** Flags such as `--node` are allowed, since the user typed them. Nobody sees the names of parameters. */
const wordsOf = (text: string) => text.replaceAll(/--[a-z-]+|\{\{\w+\}\}/g, '');

it.each(LANGUAGES)('the %s catalogue has no Raft jargon or house words', (language) => {
  // `\b` does not treat umlauts as letters.
  const pattern = new RegExp(
    `(?<![\\p{L}_])(${JARGON[language]}|${HOUSE_WORDS[language]})(?![\\p{L}_])`,
    'iu',
  );
  const found = flatten(CATALOGUE[language]).filter(([, text]) => pattern.test(wordsOf(text)));
  expect(found).toEqual([]);
});
