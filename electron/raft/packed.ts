/**
 * Entries that are applied, kept as one text. They stay in the log until a snapshot covers them, for whoever lags behind, and
 * are hardly ever read again: each by itself they would be a third of all that the garbage collector has to move and to mark.
 */
import type { Entry, Index, Term } from './types.ts';

/** So many entries are packed together. */
export const PACKED_ENTRIES = 64;
/** A longer text is not worth copying: it is one object, however long. */
const MAX_CHARACTERS = 2_048;

/** Commands of one term that follow each other. */
export class Packed {
  readonly term: Term;
  readonly #first: Index;
  readonly #text: string;
  /** Where in it each command ends. */
  readonly #ends: readonly number[];

  private constructor({ index, term }: Entry, texts: readonly string[]) {
    this.term = term;
    this.#first = index;
    this.#text = texts.join('');
    let end = 0;
    this.#ends = texts.map(({ length }) => (end += length));
  }

  /** Null unless all of them are short commands of one term. */
  static of(entries: readonly Entry[]): Packed | null {
    const [first] = entries;
    if (first === undefined) return null;
    const texts: string[] = [];
    for (const { term, payload } of entries) {
      if (term !== first.term || payload.kind !== 'command' || payload.data.length > MAX_CHARACTERS)
        return null;
      texts.push(payload.data);
    }
    return new Packed(first, texts);
  }

  /** @param index of one of them */
  at(index: Index): Entry {
    const n = index - this.#first;
    const data = this.#text.slice(this.#ends[n - 1] ?? 0, this.#ends[n]);
    return { index, term: this.term, payload: { kind: 'command', data } };
  }
}
