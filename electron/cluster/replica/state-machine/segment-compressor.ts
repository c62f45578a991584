/**
 * Compresses full archive segments. Each takes a few milliseconds and an import fills several at once, so
 * segments are compressed in advance, one per step.
 */
import { hash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';

/** A segment is full when it reaches either limit. */
const SEGMENT_RECORDS = 256;
const SEGMENT_CHARACTERS = 96 * 1024;

/** The unsealed records: the position of the first, and one line each. */
type OpenSegment = Readonly<{ first: number; lines: readonly string[]; characters: number }>;

/** `lines`: one per record. `sha256`: hex hash of their text. `bytes`: the deflated text. */
type Compressed = Readonly<{ lines: readonly string[]; sha256: string; bytes: Buffer }>;

export const isFull = (records: number, characters: number): boolean =>
  records >= SEGMENT_RECORDS || characters >= SEGMENT_CHARACTERS;

export class SegmentCompressor {
  /** Precompressed segments by the position of their first record. */
  readonly #precompressed = new Map<number, Compressed>();

  /** Compresses, in steps, the segments that the `added` lines will fill. */
  *precompress(added: Iterable<string>, filling: OpenSegment): Generator<undefined, void> {
    this.#precompressed.clear();
    let first = filling.first;
    let lines = [...filling.lines];
    let characters = filling.characters;
    for (const line of added) {
      lines.push(line);
      characters += line.length + 1;
      if (isFull(lines.length, characters)) {
        this.#precompressed.set(first, compress(lines));
        first = first + lines.length;
        lines = [];
        characters = 0;
      }
      yield;
    }
  }

  /** @param first the position of the first record */
  compress(first: number, lines: readonly string[]): Compressed {
    const cached = this.#precompressed.get(first);
    this.#precompressed.delete(first);
    // The lines actually added may differ from those precompressed.
    const isMatch =
      cached?.lines.length === lines.length && cached.lines.every((line, n) => line === lines[n]);
    return isMatch ? cached : compress(lines);
  }
}

export function compress(lines: readonly string[]): Compressed {
  const text = Buffer.from(lines.join('\n'));
  // Copied because zlib returns a view of a much larger buffer, and segments stay in memory.
  const bytes = Buffer.from(deflateRawSync(text, { level: 3 }));
  return { lines, sha256: hash('sha256', text), bytes };
}
