import { SlicedFileError } from '../slicer/errors.ts';

export type Chunks = AsyncIterable<Buffer> | Iterable<Buffer>;

/** No line, tag or comment of a real model is nearly this long. */
const MAX_TOKEN_LENGTH = 4 * 1024 * 1024;

/** Visits each match of a global pattern in a text of any size. Bytes are read as Latin-1. */
export async function scanTokens(
  chunks: Chunks,
  pattern: RegExp,
  visit: (match: RegExpExecArray) => void,
): Promise<void> {
  let rest = '';
  for await (const chunk of chunks) {
    const text = rest + chunk.toString('latin1');
    let done = 0;
    for (const match of text.matchAll(pattern)) {
      const end = match.index + match[0].length;
      // It may go on in the next chunk, even after half a line break.
      if (end >= text.length - 1) break;
      visit(match);
      done = end;
    }
    rest = text.slice(done);
    if (rest.length > MAX_TOKEN_LENGTH) throw new SlicedFileError('damaged');
  }
  for (const match of rest.matchAll(pattern)) visit(match);
}
