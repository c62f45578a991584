/**
 * JSON written straight into bytes, for what every node puts into words with every change only to hash it or to pack it. Texts
 * that are put together of pieces leave several times their length for the garbage collector; this leaves nothing.
 */

type Fields = Readonly<Record<string, unknown>>;
/** Of the keys of objects: as `canonical` has them, or as `JSON.stringify` does. */
type Order = 'sorted' | 'as made';

const byte = (character: string) => character.charCodeAt(0);
const [QUOTE, BACKSLASH, COMMA, COLON] = [byte('"'), byte('\\'), byte(','), byte(':')];
const [OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = [byte('['), byte(']'), byte('{'), byte('}')];
const [FIRST_PLAIN, LAST_PLAIN] = [byte(' '), byte('~')];
/** From this length on, two calls into the runtime take less than a look at each character: half as much for 200. */
const LONG = 48;
/** What JSON escapes, or UTF-8 takes several bytes for. */
const NOT_PLAIN = /[^ !#-[\]-~]/;
const USUAL_BYTES = 16 * 1024;

class JsonBytes {
  #bytes = Buffer.allocUnsafeSlow(USUAL_BYTES);
  #end = 0;

  /** Forgets what was written before. */
  begin(): this {
    this.#end = 0;
    // What an import took is not held on to.
    if (this.#bytes.length > USUAL_BYTES) this.#bytes = Buffer.allocUnsafeSlow(USUAL_BYTES);
    return this;
  }

  /** UTF-8; holds until the next `begin`. */
  bytes(): Uint8Array {
    return new Uint8Array(this.#bytes.buffer, 0, this.#end);
  }

  text(): string {
    return this.#bytes.toString('utf8', 0, this.#end);
  }

  /** Adds ASCII as it is. */
  raw(ascii: string): this {
    const bytes = this.#room(ascii.length);
    let end = this.#end;
    for (let at = 0; at < ascii.length; at++) bytes[end++] = ascii.charCodeAt(at);
    this.#end = end;
    return this;
  }

  /** Adds data as JSON knows it; what is undefined is left out of objects, and null elsewhere. */
  value(value: unknown, order: Order = 'sorted'): this {
    if (typeof value === 'string') this.#string(value);
    else if (typeof value === 'number') this.raw(Number.isFinite(value) ? String(value) : 'null');
    else if (typeof value === 'boolean') this.raw(value ? 'true' : 'false');
    else if (typeof value !== 'object' || value === null) this.raw('null');
    else if (Array.isArray(value)) this.#list(value, order);
    else this.#object(value as Fields, order);
    return this;
  }

  #list(values: readonly unknown[], order: Order): void {
    this.#byte(OPEN_LIST);
    for (const value of values) this.value(value, order).#byte(COMMA);
    this.#close(CLOSE_LIST);
  }

  #object(fields: Fields, order: Order): void {
    this.#byte(OPEN_OBJECT);
    if (order === 'as made' || isSorted(fields))
      for (const key in fields) this.#field(key, fields[key], order);
    else for (const key of Object.keys(fields).sort()) this.#field(key, fields[key], order);
    this.#close(CLOSE_OBJECT);
  }

  #field(key: string, value: unknown, order: Order): void {
    if (value === undefined) return;
    this.#string(key);
    this.#byte(COLON);
    this.value(value, order).#byte(COMMA);
  }

  /** In place of the comma behind the last member, if there is one. */
  #close(bracket: number): void {
    if (this.#bytes[this.#end - 1] === COMMA) this.#end -= 1;
    this.#byte(bracket);
  }

  #string(text: string): void {
    if (text.length >= LONG) return this.#longString(text);
    const bytes = this.#room(text.length + 2);
    let end = this.#end;
    bytes[end++] = QUOTE;
    for (let at = 0; at < text.length; at++) {
      const unit = text.charCodeAt(at);
      if (unit < FIRST_PLAIN || unit > LAST_PLAIN || unit === QUOTE || unit === BACKSLASH)
        return this.#escaped(text);
      bytes[end++] = unit;
    }
    bytes[end++] = QUOTE;
    this.#end = end;
  }

  #longString(text: string): void {
    if (NOT_PLAIN.test(text)) return this.#escaped(text);
    this.#byte(QUOTE);
    const length = this.#room(text.length).write(text, this.#end, 'latin1');
    this.#end += length;
    this.#byte(QUOTE);
  }

  #escaped(text: string): void {
    const json = JSON.stringify(text);
    const length = this.#room(Buffer.byteLength(json)).write(json, this.#end);
    this.#end += length;
  }

  #byte(value: number): void {
    this.#room(1)[this.#end++] = value;
  }

  /** Where so many more bytes fit. */
  #room(more: number): Buffer {
    if (this.#end + more > this.#bytes.length) {
      const larger = Buffer.allocUnsafeSlow(2 * (this.#end + more));
      this.#bytes.copy(larger, 0, 0, this.#end);
      this.#bytes = larger;
    }
    return this.#bytes;
  }
}

/** What is written often is made with its keys in order. */
function isSorted(fields: Fields): boolean {
  let before = '';
  for (const key in fields) {
    if (key < before) return false;
    before = key;
  }
  return true;
}

const shared = new JsonBytes();

/** An empty text to write to. There is one for all: it is to be read before anybody else may ask for it. */
export const jsonBytes = (): JsonBytes => shared.begin();
