/** Created on first use, because it loads locale data. */
let collator: Intl.Collator | undefined;

/** Sorts as people expect, in every language alike: `P-2` before `P-10`. Not for the state machine, as it uses `Intl`. */
export function compareNatural(a: string, b: string): number {
  collator ??= new Intl.Collator('en', { numeric: true });
  return collator.compare(a, b);
}

/** Decodes percent-encoding, or returns the text unchanged if it is malformed. */
export function tryDecodeUri(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
