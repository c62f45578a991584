/**
 * JSON with the keys of every object sorted: equal values give equal bytes, however they came about.
 * Digests and comparisons of replicas are made of these bytes.
 *
 * @param value data as JSON knows it; what is undefined is left out, as `JSON.stringify` does
 */
export function canonical(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return quoted(value);
    case 'object':
      if (value === null) return 'null';
      return Array.isArray(value) ? `[${value.map(canonical).join(',')}]` : object(value);
    case 'number':
      return Number.isFinite(value) ? String(value) : 'null';
    case 'boolean':
      return String(value);
    default:
      return 'null';
  }
}

function object(value: object): string {
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const inner: unknown = (value as Readonly<Record<string, unknown>>)[key];
    if (inner !== undefined) text += `${text === '' ? '{' : ','}${quoted(key)}:${canonical(inner)}`;
  }
  return text === '' ? '{}' : `${text}}`;
}

/** Printable ASCII but for the quotation mark and the backslash: stands in JSON as it is. */
const PLAIN = /^[ !#-[\]-~]*$/;

function quoted(text: string): string {
  return PLAIN.test(text) ? `"${text}"` : JSON.stringify(text);
}
