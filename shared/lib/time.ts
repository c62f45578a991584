/** Lengths of time in milliseconds. A calendar day can be longer or shorter: see `shared/i18n/zoned-time.ts`. */
export const SECOND_MS = 1_000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
