/**
 * JSON is parsed in one go, for a time that goes by what is in it: 6 MB of records take a tenth of a second, and seconds where
 * they are `{}`, `[`, or objects of which no two have the same keys.
 */

/** Objects and lists. Spoolman's spools come to some 50,000 in a file of the largest size. */
const MAX_CONTAINERS = 100_000;
/** Commas between values; some 300,000 there. */
const MAX_SEPARATORS = 500_000;
/** Of one object, such as records by their ids. */
const MAX_KEYS = 50_000;
/** V8 makes a hidden class for each row of keys that an object begins with, up to a length beyond which it is a plain table. */
const MAX_SHAPES = 10_000;
const KEYS_OF_A_SHAPE = 128;
/** What is no longer is quick, whatever it holds. */
const SHORT = 65_536;

/** A row of keys, and those that go on from it. */
type Shape = Map<string, Shape>;
type Open = { shape: Shape; keys: number };

/** Whether a text has more values, or more different ones, than are parsed at once. It need not be JSON. */
export function hasTooManyValues(text: string): boolean {
  if (text.length <= SHORT) return false;
  const keyless: Shape = new Map();
  const open: Open[] = [];
  let [containers, separators, shapes, from, to] = [0, 0, 0, 0, 0];
  for (let at = 0; at < text.length; at += 1) {
    switch (text.charAt(at)) {
      case '"':
        from = at;
        at = to = closingQuote(text, at);
        break;
      case ',':
        if ((separators += 1) > MAX_SEPARATORS) return true;
        break;
      case '{':
      case '[':
        if ((containers += 1) > MAX_CONTAINERS) return true;
        open.push({ shape: keyless, keys: 0 });
        break;
      case '}':
      case ']':
        open.pop();
        break;
      case ':': {
        const object = open.at(-1);
        // No JSON, as parsing will find at once.
        if (object === undefined || from === to) return false;
        if (takeKey(object, text.slice(from, to))) shapes += 1;
        if (shapes > MAX_SHAPES || object.keys > MAX_KEYS) return true;
        from = to;
      }
    }
  }
  return false;
}

/** @returns whether that makes a shape which no object had so far */
function takeKey(object: Open, key: string): boolean {
  object.keys += 1;
  if (object.keys > KEYS_OF_A_SHAPE) return false;
  const known = object.shape.get(key);
  const shape: Shape = known ?? new Map<string, Shape>();
  if (known === undefined) object.shape.set(key, shape);
  object.shape = shape;
  return known === undefined;
}

/** Of the string that begins there; the end of the text where it has none. */
function closingQuote(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text[at - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}
