/**
 * Lines of text on their way into a file, gathered in one buffer that is used again and again. A long history makes a snapshot of
 * tens of megabytes: a text and a buffer of their own for each slice would have the system hand out all of that twice, page by page.
 */
import { createHash } from 'node:crypto';

/** What goes to the disk at a time, at most: each write wakes another thread. */
export const GATHERED_BYTES = 512 * 1024;
/** Of UTF-8 for one UTF-16 code unit. */
const MOST_BYTES = 3;
const NEWLINE = 0x0a;

export class LineWriter {
  readonly #write: (bytes: Uint8Array) => Promise<void>;
  readonly #hash = createHash('sha256');
  readonly #buffer = Buffer.allocUnsafeSlow(GATHERED_BYTES);
  /** How much of the buffer is filled, and how much of that the hash has seen. */
  #used = 0;
  #hashed = 0;

  /** @param write appends to the file; the bytes are others once it has resolved. What it rejects with, the methods do. */
  constructor(write: (bytes: Uint8Array) => Promise<void>) {
    this.#write = write;
  }

  /** Adds lines, each with an end behind it. One call at a time. */
  async add(lines: readonly string[]): Promise<void> {
    for (const line of lines) {
      const most = MOST_BYTES * line.length + 1;
      if (this.#used + most > GATHERED_BYTES) await this.#flush();
      if (most > GATHERED_BYTES) await this.#writeAlone(Buffer.from(line));
      else this.#used += this.#buffer.write(line, this.#used);
      this.#buffer[this.#used++] = NEWLINE;
    }
    // Slice by slice: a whole buffer at once would hold the event loop for longer.
    this.#hashGathered();
  }

  /** Writes what is left; gives the SHA-256 of all that was written, in hexadecimal. */
  async end(): Promise<string> {
    await this.#flush();
    return this.#hash.digest('hex');
  }

  async #flush(): Promise<void> {
    this.#hashGathered();
    if (this.#used > 0) await this.#write(this.#buffer.subarray(0, this.#used));
    this.#used = 0;
    this.#hashed = 0;
  }

  #hashGathered(): void {
    this.#hash.update(this.#buffer.subarray(this.#hashed, this.#used));
    this.#hashed = this.#used;
  }

  #writeAlone(bytes: Uint8Array): Promise<void> {
    this.#hash.update(bytes);
    return this.#write(bytes);
  }
}
