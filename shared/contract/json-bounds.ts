/**
 * `JSON.parse` blocks for a time that depends on the content: 6 MB of records take 0.1 s, but 6 MB of `{}`,
 * `[` or objects with distinct keys take seconds.
 */

/** Objects and arrays. A Spoolman export of the maximum size has about 50,000. */
const MAX_CONTAINERS = 100_000;
/** Commas between values. The same export has about 300,000. */
const MAX_SEPARATORS = 500_000;
/** Keys in one object, such as records keyed by id. */
const MAX_KEYS = 50_000;
/**
 * V8 creates a hidden class for each distinct key prefix, up to the length at which it switches to dictionary
 * mode.
 */
const MAX_SHAPES = 10_000;
const MAX_KEYS_PER_SHAPE = 128;
/** Input up to this length parses quickly whatever it contains. */
const SAFE_LENGTH = 65_536;

/** A node in a trie of key sequences. */
type Shape = Map<string, Shape>;
type OpenContainer = { shape: Shape; keys: number };

/**
 * Whether the text has too many values or object shapes to parse without stalling. It need not be valid JSON.
 */
export function hasTooManyValues(text: string): boolean {
  if (text.length <= SAFE_LENGTH) return false;
  const rootShape: Shape = new Map();
  const open: OpenContainer[] = [];
  let containers = 0;
  let separators = 0;
  let shapes = 0;
  let from = 0;
  let to = 0;
  for (let index = 0; index < text.length; index += 1) {
    switch (text.charAt(index)) {
      case '"':
        from = index;
        index = closingQuote(text, index);
        to = index;
        break;
      case ',':
        if ((separators += 1) > MAX_SEPARATORS) return true;
        break;
      case '{':
      case '[':
        if ((containers += 1) > MAX_CONTAINERS) return true;
        open.push({ shape: rootShape, keys: 0 });
        break;
      case '}':
      case ']':
        open.pop();
        break;
      case ':': {
        const object = open.at(-1);
        // Invalid JSON, which the parser will reject immediately.
        if (object === undefined || from === to) return false;
        if (addKey(object, text.slice(from, to))) shapes += 1;
        if (shapes > MAX_SHAPES || object.keys > MAX_KEYS) return true;
        from = to;
      }
    }
  }
  return false;
}

/** @returns whether the key creates a new shape */
function addKey(object: OpenContainer, key: string): boolean {
  object.keys += 1;
  if (object.keys > MAX_KEYS_PER_SHAPE) return false;
  const known = object.shape.get(key);
  const shape: Shape = known ?? new Map<string, Shape>();
  if (known === undefined) object.shape.set(key, shape);
  object.shape = shape;
  return known === undefined;
}

/**
 * Returns the index of the quote that closes the string at `start`, or the text's length if it is
 * unterminated.
 */
function closingQuote(text: string, start: number): number {
  for (let index = text.indexOf('"', start + 1); index >= 0; index = text.indexOf('"', index + 1)) {
    let backslashes = 0;
    while (text[index - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return index;
  }
  return text.length;
}
