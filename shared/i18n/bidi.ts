/**
 * Wraps right-to-left names in Unicode isolates (UAX #9). Without them, browsers and menus reorder the
 * adjacent text, such as a number in brackets after the name. Records cannot contain isolates
 * (`shared/domain/text.ts`), so any that appear were added here.
 */

const FIRST_STRONG_ISOLATE = '\u2068';
const POP_ISOLATE = '\u2069';
const ISOLATES = /[\u2068\u2069]/gu;

/** Hebrew, Arabic, Syriac, Thaana, NKo and the other right-to-left scripts, excluding noncharacters. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdcf\ufdf0-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Wraps text in isolates if it contains right-to-left characters. */
export function isolateRtl(text: string): string {
  return RIGHT_TO_LEFT.test(text) ? FIRST_STRONG_ISOLATE + text + POP_ISOLATE : text;
}

/** Joins the facts that are known: `Acme · 2 of 4`. */
export function joinFacts(...facts: readonly (string | false | 0 | null | undefined)[]): string {
  return facts.flatMap((fact) => (fact ? isolateRtl(fact) : [])).join(' · ');
}

/** Strips isolates, for searching or machine-readable output. */
export function withoutIsolates(text: string): string {
  return text.replace(ISOLATES, '');
}

export function areIsolatesBalanced(text: string): boolean {
  let open = 0;
  for (const [mark] of text.matchAll(ISOLATES)) {
    open += mark === FIRST_STRONG_ISOLATE ? 1 : -1;
    if (open < 0) return false;
  }
  return open === 0;
}
