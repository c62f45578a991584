/** Gives each private value one placeholder for a whole recording, and finds it again in other texts. */
import { isGeneric } from './vocabulary.ts';

export type PlaceholderKind = 'secret' | 'id' | 'host' | 'name' | 'file' | 'text';
/** A part of a text, and what replaces it. */
export type Match = Readonly<{ start: number; end: number; replacement: string }>;

const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const MAX_WORDS = 24;
const FIRST_NUMBER = 1_000_000;

/** Ignores case and punctuation, which servers change: `My part` is also `MY_PART` and `my+part`. */
const wordsOf = (value: string) => value.normalize().toLowerCase().match(WORD) ?? [value];

export class Placeholders {
  readonly #assigned = new Map<string, string>();
  readonly #counts = new Map<PlaceholderKind, number>();
  /** The values to look for in other texts, and whether each consists of known words. */
  readonly #learned = new Map<string, boolean>();
  readonly #prefixes = new Set<string>();

  /** Hosts and ids keep their syntax, so that a driver can still read them. */
  for(kind: PlaceholderKind, value: string): string {
    const key = wordsOf(value).join(' ');
    const known = this.#assigned.get(key);
    if (known !== undefined) return known;
    const isNumber = /^\d+$/.test(value) && kind !== 'file' && kind !== 'name';
    const counter = isNumber ? 'id' : kind;
    const count = (this.#counts.get(counter) ?? 0) + 1;
    this.#counts.set(counter, count);
    let placeholder = `<${kind}-${count}>`;
    if (isNumber) placeholder = String(FIRST_NUMBER + count);
    else if (kind === 'host') placeholder = `host-${count}.example`;
    else if (kind === 'id' && /^[\da-f]{8,64}$/i.test(value))
      placeholder = String(count).padStart(4, '0').padStart(value.length, 'A');
    this.#assigned.set(key, placeholder);
    return placeholder;
  }

  /** Sets the placeholder of a value that has none yet. */
  assign(value: string, placeholder: string): void {
    this.#assigned.set(wordsOf(value).join(' '), placeholder);
  }

  /** Like `for`, and `find` will find the value, unless it is one known word, which says nothing elsewhere. */
  learn(kind: PlaceholderKind, value: string, always = false): string {
    const words = wordsOf(value);
    const key = words.join(' ');
    if (!this.#learned.has(key) && words.length <= MAX_WORDS) {
      const generic = value.split(/\s+/).every(isGeneric);
      if (always || (key.length > 2 && (words.length > 1 || !generic))) {
        this.#learned.set(key, generic);
        words.forEach((_, index) => this.#prefixes.add(words.slice(0, index + 1).join(' ')));
      }
    }
    return this.for(kind, value);
  }

  /** Finds the learned values in a text, longest first. Those made of known words count only if `generic` is set. */
  *find(text: string, generic: boolean): Generator<Match> {
    const words = [...text.matchAll(WORD)];
    let end = 0;
    for (const [first, { index: start }] of words.entries()) {
      if (start < end) continue;
      let key = '';
      let match: Match | undefined;
      for (const { 0: word, index } of words.slice(first, first + MAX_WORDS)) {
        key += (key && ' ') + word.toLowerCase();
        if (!this.#prefixes.has(key)) break;
        const isGenericValue = this.#learned.get(key);
        if (isGenericValue === false || (isGenericValue && generic))
          match = { start, end: index + word.length, replacement: this.for('text', key) };
      }
      if (match === undefined) continue;
      end = match.end;
      yield match;
    }
  }
}
