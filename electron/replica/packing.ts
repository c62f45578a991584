/**
 * When a segment of an archive is full, and packing it: that takes a few milliseconds, and an import fills several at once.
 * So those that will be full with what is about to be added are packed before, each in a turn of its own.
 */
import { hash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';

/** A segment is full with whichever comes first. */
const SEGMENT_RECORDS = 256;
const SEGMENT_CHARACTERS = 96 * 1024;

/** Records that fill no segment yet: the position of the first, and the line of each. */
type Filling = Readonly<{ first: number; lines: readonly string[]; characters: number }>;

/** `lines`: one a record; `sha256` of their text, in hexadecimal; `bytes`: that text, deflated. */
type Packed = Readonly<{ lines: readonly string[]; sha256: string; bytes: Buffer }>;

export const isFull = (records: number, characters: number): boolean =>
  records >= SEGMENT_RECORDS || characters >= SEGMENT_CHARACTERS;

export class Packing {
  /** By the position of its first record. */
  readonly #packed = new Map<number, Packed>();

  /** Packs what will be full once these lines are added to what is there, in steps. */
  *expect(added: Iterable<string>, filling: Filling): Generator<undefined, void> {
    this.#packed.clear();
    let [first, lines, characters] = [filling.first, [...filling.lines], filling.characters];
    for (const line of added) {
      lines.push(line);
      characters += line.length + 1;
      if (isFull(lines.length, characters)) {
        this.#packed.set(first, pack(lines));
        [first, lines, characters] = [first + lines.length, [], 0];
      }
      yield;
    }
  }

  /** @param first the position of the first record */
  pack(first: number, lines: readonly string[]): Packed {
    const known = this.#packed.get(first);
    this.#packed.delete(first);
    // What was expected may not have come.
    const isKnown = known?.lines.length === lines.length && known.lines.every((line, n) => line === lines[n]);
    return isKnown ? known : pack(lines);
  }
}

function pack(lines: readonly string[]): Packed {
  const text = Buffer.from(lines.join('\n'));
  // Copied because zlib returns a view of a much larger buffer, and segments stay in memory.
  const bytes = Buffer.from(deflateRawSync(text, { level: 3 }));
  return { lines, sha256: hash('sha256', text), bytes };
}
