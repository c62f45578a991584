/**
 * Records of bytes, first in and first out, side by side in blocks outside the heap: the garbage collector has nothing to do with
 * them, however many come and go. Each has a position, counted from the first that ever came.
 */
import { Buffer } from 'node:buffer';

const BLOCK_BYTES = 32 * 1024;

/** Only ever added to. `first`: the position of its first record; `ends`: where each ends. */
type Block = Readonly<{ first: number; bytes: Buffer; ends: number[] }>;

const recordIn = ({ first, bytes, ends }: Block, position: number): Buffer =>
  bytes.subarray(position === first ? 0 : ends[position - first - 1], ends[position - first]);

const endOf = ({ first, ends }: Block) => first + ends.length;

export class ByteQueue {
  /** The oldest first; none is without a record that is still here. */
  readonly #blocks: Block[] = [];
  #first = 0;
  #end = 0;

  /** The position that the next one gets. */
  get end(): number {
    return this.#end;
  }
  get size(): number {
    return this.#end - this.#first;
  }

  /** Adds a record of so many bytes, which whoever asks is to fill at once. */
  push(length: number): Buffer {
    let block = this.#blocks.at(-1);
    if (block === undefined || (block.ends.at(-1) ?? 0) + length > block.bytes.length) {
      block = { first: this.#end, bytes: Buffer.allocUnsafeSlow(Math.max(length, BLOCK_BYTES)), ends: [] };
      this.#blocks.push(block);
    }
    block.ends.push((block.ends.at(-1) ?? 0) + length);
    return recordIn(block, this.#end++);
  }

  /** Undefined where it has gone, or is yet to come. */
  at(position: number): Buffer | undefined {
    if (position < this.#first) return undefined;
    const block = this.#blocks.find((one) => position < endOf(one));
    return block && recordIn(block, position);
  }

  oldest(): Buffer | undefined {
    return this.at(this.#first);
  }

  /** Drops the oldest, if there is one. */
  shift(): void {
    const [block] = this.#blocks;
    if (block !== undefined && ++this.#first === endOf(block)) this.#blocks.shift();
  }

  /** Those that are here now, whatever comes and goes while they are read. */
  freeze(): Iterable<Buffer> {
    return between([...this.#blocks], this.#first, this.#end);
  }

  /** Those that have these bytes in them; where few do, at the cost of one search through all bytes. */
  holding(bytes: Buffer): readonly Buffer[] {
    const blocks = this.#blocks.filter((block) => block.bytes.includes(bytes));
    return [...between(blocks, this.#first, this.#end)].filter((record) => record.includes(bytes));
  }
}

function* between(blocks: readonly Block[], first: number, end: number): Generator<Buffer> {
  for (const block of blocks)
    for (let at = Math.max(first, block.first); at < Math.min(end, endOf(block)); at++)
      yield recordIn(block, at);
}
