/**
 * Whose turn it is in a line that is longer than its callers' patience. First come, first served serves nobody there: each
 * gets to the front just as it gives up. HTTP does not tell how long a caller waits, so that is learnt from those who gave up.
 * Times are in ms.
 */

/** Patience has run out once so many have given up and nobody was served in between. */
export const IN_A_ROW = 16;
/** Then the plain order is left for so long, and tried anew: who is passed over gives up also where it could have been served. */
const OUT_MS = 5_000;
/** One is about to give up from this share of the shortest patience, until this multiple of the longest. */
const [FROM, UNTIL] = [0.5, 1.25];

export class Patience {
  /** Of those who gave up since somebody was served. */
  #waits: number[] = [];
  #ranOut = { at: -Infinity, from: 0, until: 0 };

  served(): void {
    this.#waits = [];
  }

  /** @param since when it called */
  gaveUp(since: number, now: number): void {
    if (this.hasRunOut(now)) return;
    this.#waits.push(now - since);
    if (this.#waits.length < IN_A_ROW) return;
    this.#ranOut = {
      at: now,
      from: FROM * Math.min(...this.#waits),
      until: UNTIL * Math.max(...this.#waits),
    };
    this.#waits = [];
  }

  hasRunOut(now: number): boolean {
    return now - this.#ranOut.at < OUT_MS;
  }

  /**
   * The first who is not about to give up; where all are, the last.
   * @param waiting in the order of their calls
   */
  next<T extends Readonly<{ since: number }>>(waiting: Iterable<T>, now: number): T | undefined {
    const { from, until } = this.#ranOut;
    const isAboutTo = (waited: number) => this.hasRunOut(now) && waited >= from && waited <= until;
    let caller: T | undefined;
    for (caller of waiting) if (!isAboutTo(now - caller.since)) break;
    return caller;
  }
}
