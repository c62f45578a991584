/**
 * Writes lines through one reusable buffer. Snapshots can reach tens of megabytes, and a new string and
 * buffer per slice would allocate all of that twice.
 */
import { createHash } from 'node:crypto';

/** Large, because each write is a round trip to the thread pool. */
export const BUFFER_BYTES = 512 * 1024;
/** Maximum UTF-8 bytes per UTF-16 code unit. */
const MAX_BYTES_PER_UNIT = 3;
const NEWLINE = 0x0a;

export class LineWriter {
  readonly #write: (bytes: Uint8Array) => Promise<void>;
  readonly #hash = createHash('sha256');
  readonly #buffer = Buffer.allocUnsafeSlow(BUFFER_BYTES);
  /** Bytes of the buffer that are filled, and that have been hashed. */
  #used = 0;
  #hashed = 0;

  /** @param write appends to the file. The buffer is reused once it resolves, and its errors propagate. */
  constructor(write: (bytes: Uint8Array) => Promise<void>) {
    this.#write = write;
  }

  /** Appends lines, each followed by a newline. Calls must not overlap. */
  async add(lines: readonly string[]): Promise<void> {
    for (const line of lines) {
      const maxBytes = MAX_BYTES_PER_UNIT * line.length + 1;
      if (this.#used + maxBytes > BUFFER_BYTES) await this.#flush();
      if (maxBytes > BUFFER_BYTES) await this.#writeUnbuffered(Buffer.from(line));
      else this.#used += this.#buffer.write(line, this.#used);
      this.#buffer[this.#used++] = NEWLINE;
    }
    // Hash each slice now; hashing a full buffer would block the event loop for longer.
    this.#hashPending();
  }

  /** Flushes and returns the hex SHA-256 of everything written. */
  async end(): Promise<string> {
    await this.#flush();
    return this.#hash.digest('hex');
  }

  async #flush(): Promise<void> {
    this.#hashPending();
    if (this.#used > 0) await this.#write(this.#buffer.subarray(0, this.#used));
    this.#used = 0;
    this.#hashed = 0;
  }

  #hashPending(): void {
    this.#hash.update(this.#buffer.subarray(this.#hashed, this.#used));
    this.#hashed = this.#used;
  }

  #writeUnbuffered(bytes: Uint8Array): Promise<void> {
    this.#hash.update(bytes);
    return this.#write(bytes);
  }
}
