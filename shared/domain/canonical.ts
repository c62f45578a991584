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

type Fields = Readonly<Record<string, unknown>>;

/** Compares two field values, which may be scalars, lists or objects. Key order is ignored, since snapshots change it. */
export function isSameValue(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === 'object' && typeof b === 'object' && isSameJson(a, b));
}

/**
 * Whether `canonical` would give the same text for both. An edited record shares most of its objects with the
 * original, and those are not compared again.
 */
function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return isJsonNull(a) && isJsonNull(b);
  if (!Array.isArray(a)) return !Array.isArray(b) && hasSameFields(a as Fields, b as Fields);
  if (!Array.isArray(b) || a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (!isSameJson(a[index], b[index])) return false;
  return true;
}

const isJsonNull = (value: unknown) =>
  value === null || value === undefined || (typeof value === 'number' && !Number.isFinite(value));

function hasSameFields(a: Fields, b: Fields): boolean {
  let unmatched = 0;
  for (const key of Object.keys(a)) {
    if (a[key] === undefined) continue;
    if (!Object.hasOwn(b, key) || b[key] === undefined || !isSameJson(a[key], b[key])) return false;
    unmatched += 1;
  }
  for (const value of Object.values(b)) if (value !== undefined) unmatched -= 1;
  return unmatched === 0;
}

function canonicalObject(value: object): string {
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const inner: unknown = (value as Fields)[key];
    if (inner !== undefined) text += `${text === '' ? '{' : ','}${quote(key)}:${canonical(inner)}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

/** Strings that need no escaping: printable ASCII other than quotes and backslashes. */
const PLAIN = /^[ !#-[\]-~]*$/;

function quote(text: string): string {
  return PLAIN.test(text) ? `"${text}"` : JSON.stringify(text);
}
