/**
 * The entries of a document as they stand in its line. A command is JSON, which is a string in the JSON of its entry, which is a
 * string in the JSON of the document: to have `JSON.stringify` go over it twice took a node a seventh of its time for a change.
 * These are the same bytes from one pass.
 */
import type { Entry } from '../raft/types.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
/** Printable ASCII: nothing else of it is escaped. */
const [FIRST_PLAIN, LAST_PLAIN] = [0x20, 0x7e];
/** Bytes for one UTF-16 unit at most, without and with escapes: `\\\"`. */
const [MOST_UTF8, MOST_ESCAPED] = [3, 4];
/** More than all that stands around a command. */
const FRAME_BYTES = 256;
const USUAL_BYTES = 128 * 1024;
/** A longer command is left to `JSON.stringify`: until V8 has compiled it, our one pass over an import holds the event loop for 15 ms. */
const ONE_PASS_CHARACTERS = 16 * 1024;
const BEFORE_COMMAND = String.raw`,\"payload\":{\"kind\":\"command\",\"data\":\"`;

export class EntriesText {
  #bytes = Buffer.allocUnsafeSlow(USUAL_BYTES);
  #end = 0;
  /** One command in UTF-8: V8 goes through bytes in half the time that it takes for the characters of a string. */
  readonly #command = Buffer.allocUnsafeSlow(ONE_PASS_CHARACTERS * MOST_UTF8);

  /**
   * As many of the entries as fit into `maxBytes`, and at least one if there is one: their list as JSON, escaped as within a
   * string of JSON, in UTF-8. `bytes` holds until the next call.
   */
  of(entries: readonly Entry[], maxBytes: number): Readonly<{ count: number; bytes: Buffer }> {
    this.#end = 0;
    this.#put('[');
    let count = 0;
    for (const entry of entries) {
      const before = this.#end;
      if (count > 0) this.#put(',');
      this.#putEntry(entry);
      if (count > 0 && this.#end > maxBytes) {
        this.#end = before;
        break;
      }
      count += 1;
    }
    this.#put(']');
    const bytes = this.#bytes.subarray(0, this.#end);
    // What an import took is not held on to.
    if (this.#bytes.length > USUAL_BYTES) this.#bytes = Buffer.allocUnsafeSlow(USUAL_BYTES);
    return { count, bytes };
  }

  #putEntry(entry: Entry): void {
    const { index, term, payload } = entry;
    const begin = this.#end;
    if (payload.kind === 'command' && payload.data.length <= ONE_PASS_CHARACTERS) {
      this.#makeRoom(payload.data.length * MOST_ESCAPED);
      this.#put(`{\\"index\\":${index},\\"term\\":${term}`);
      this.#put(BEFORE_COMMAND);
      if (this.#putEscapedTwice(payload.data)) return this.#put('\\"}}');
      this.#end = begin;
    }
    const text = JSON.stringify(JSON.stringify(entry)).slice(1, -1);
    this.#makeRoom(text.length * MOST_UTF8);
    this.#end += this.#bytes.write(text, this.#end);
  }

  #put(ascii: string): void {
    const bytes = this.#bytes;
    let end = this.#end;
    for (let at = 0; at < ascii.length; at++) bytes[end++] = ascii.charCodeAt(at);
    this.#end = end;
  }

  /** False, and nothing is put, unless all of it is printable ASCII. */
  #putEscapedTwice(text: string): boolean {
    const bytes = this.#bytes;
    const command = this.#command;
    const length = command.write(text);
    let end = this.#end;
    for (let at = 0; at < length; at++) {
      const byte = command[at] ?? 0;
      if (byte < FIRST_PLAIN || byte > LAST_PLAIN) return false;
      if (byte === QUOTE || byte === BACKSLASH) {
        bytes[end++] = BACKSLASH;
        bytes[end++] = BACKSLASH;
        bytes[end++] = BACKSLASH;
      }
      bytes[end++] = byte;
    }
    this.#end = end;
    return true;
  }

  #makeRoom(bytes: number): void {
    const needed = this.#end + bytes + FRAME_BYTES;
    if (needed <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(needed, 2 * this.#bytes.length));
    this.#bytes.copy(larger, 0, 0, this.#end);
    this.#bytes = larger;
  }
}
