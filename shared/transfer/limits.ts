/** Validation of a file stops after this many errors, to bound memory use. */
export const MAX_ERRORS = 1_000;
