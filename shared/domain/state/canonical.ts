/**
 * Serialises to JSON with sorted keys, so that equal values give equal bytes. Used for digests and for
 * comparing replicas.
 * @param value JSON-compatible data; undefined properties are omitted, as in `JSON.stringify`
 */
export function canonical(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return quote(value);
    case 'object':
      if (value === null) return 'null';
      return Array.isArray(value) ? `[${value.map(canonical).join(',')}]` : canonicalObject(value);
    case 'number':
      return Number.isFinite(value) ? String(value) : 'null';
    case 'boolean':
      return String(value);
    default:
      return 'null';
  }
}

/** Compares two field values, which may be scalars, lists or objects. Key order is ignored, since snapshots change it. */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  return typeof a === 'object' && typeof b === 'object' && canonical(a) === canonical(b);
}

function canonicalObject(value: object): string {
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const inner: unknown = (value as Readonly<Record<string, unknown>>)[key];
    if (inner !== undefined) text += `${text === '' ? '{' : ','}${quote(key)}:${canonical(inner)}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

/** Strings that need no escaping: printable ASCII other than quotes and backslashes. */
const PLAIN = /^[ !#-[\]-~]*$/;

function quote(text: string): string {
  return PLAIN.test(text) ? `"${text}"` : JSON.stringify(text);
}
