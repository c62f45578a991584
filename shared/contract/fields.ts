/** A JSON object that no schema has looked at yet. */
export type Fields = Readonly<Record<string, unknown>>;

/** Not a schema of records, which would look at each of thousands of fields that nobody knows. */
export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
