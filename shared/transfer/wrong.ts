/** Validation of a file stops after this many errors, to bound memory use. */
export const MAX_WRONG = 1_000;
