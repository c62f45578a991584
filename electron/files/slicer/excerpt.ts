/** Chooses the parts of a G-code file to read. Usually its two ends say everything. */
import type { ReadAt } from './bgcode.ts';
import { LAYER_CHANGE, MOVE } from './commands.ts';
import { FOOTER } from './ending.ts';
import { type Excerpt, HEAD_BYTES, isSufficient, SIGNATURE, TAIL_BYTES, toExcerpt } from './gcode.ts';

const CHUNK_BYTES = 256 * 1024;
/** The overlap between chunks, so that a line that starts in one chunk is recognised. */
const OVERLAP_BYTES = 256;
/** The largest file to search. The library accepts nothing larger. */
const MAX_SEARCH_BYTES = 2 * 1024 ** 3;
const LANDMARKS = [SIGNATURE, MOVE, LAYER_CHANGE, FOOTER, /^; filament used \[/m, /^; filament_type = /m];

/** The numbers of the chunks that hold the first of each landmark, and the last move. */
async function findLandmarks(read: ReadAt, count: number): Promise<number[]> {
  const found = new Map<RegExp, number>();
  let lastMove = 0;
  for (let chunk = 0; chunk < count; chunk++) {
    const text = (await read(chunk * CHUNK_BYTES, CHUNK_BYTES + OVERLAP_BYTES)).toString('latin1');
    for (const landmark of LANDMARKS)
      if (!found.has(landmark) && landmark.test(text)) found.set(landmark, chunk);
    if (MOVE.test(text)) lastMove = chunk;
  }
  return [...found.values(), lastMove];
}

/** Adds the surroundings of every landmark to the two ends, for a file that a script has rearranged. */
async function search(read: ReadAt, size: number): Promise<Excerpt> {
  const count = Math.ceil(size / CHUNK_BYTES);
  const kept = new Set(
    [1, count - 1, ...(await findLandmarks(read, count))].flatMap((chunk) =>
      [-2, -1, 0, 1, 2].map((offset) => chunk + offset),
    ),
  );
  const parts: string[] = [];
  for (let start = 0; start < count; start++) {
    if (!kept.has(start) || (start > 0 && kept.has(start - 1))) continue;
    let end = start;
    while (kept.has(end)) end++;
    const text = (await read(start * CHUNK_BYTES, (end - start) * CHUNK_BYTES)).toString();
    parts.push(
      text.slice(start > 0 ? text.indexOf('\n') : 0, end < count ? text.lastIndexOf('\n') : undefined),
    );
  }
  const text = parts.join('');
  const split = text.lastIndexOf('\n', HEAD_BYTES) + 1;
  return { head: text.slice(0, split), tail: text.slice(split) };
}

export async function readExcerpt(read: ReadAt, size: number): Promise<Excerpt> {
  const head = await read(0, HEAD_BYTES);
  const tail = await read(Math.max(head.length, size - TAIL_BYTES), TAIL_BYTES);
  const ends = toExcerpt(head, tail, size);
  return ends.tail === '' || size > MAX_SEARCH_BYTES || isSufficient(ends) ? ends : search(read, size);
}
