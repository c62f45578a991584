/** An unvalidated JSON object. */
export type Fields = Readonly<Record<string, unknown>>;

/** Avoids `z.record`, which would visit every key of an object with thousands of unknown keys. */
export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
