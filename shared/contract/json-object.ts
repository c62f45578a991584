/** An unvalidated JSON object. */
export type JsonObject = Readonly<Record<string, unknown>>;

/** Avoids `z.record`, which would visit every key of an object with thousands of unknown keys. */
export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
