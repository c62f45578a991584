import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { toDocuments, toLine } from './document.ts';
import { readSegment, Segment } from './segment.ts';
import { emptyDirectory, entries, hardStateOf } from './storage.fixture.ts';

/** Includes every character that NeDB treats as a line break. */
const TEXT = 'Ä\u0085\u2028\u2029\u000b\f\r\n\0"\\ 🖨 \ud800 $x.y';

const documents = [9, 10, 11].flatMap((n) => [
  ...toDocuments(
    { hardState: hardStateOf(n, TEXT), firstIndex: n, entries: entries(n, n + 4, n, TEXT) },
    n,
    n === 9,
  ),
]);

/** Reopens the segment for each document, so that NeDB rewrites the earlier ones. */
async function writeSegment(): Promise<string> {
  const path = join(await emptyDirectory(), 'segment.db');
  for (const document of documents) {
    const segment = await Segment.open(path);
    await segment.append(document);
    await segment.close();
  }
  return path;
}

it('keeps the order of documents and fields, which the integrity scan relies on', async () => {
  expect(await readFile(await writeSegment(), 'utf8')).toBe(documents.map(toLine).join(''));
});

it('reads the documents back without rewriting the file', async () => {
  const path = await writeSegment();
  const { ino, mtimeMs } = await stat(path);
  expect(await readSegment(path)).toEqual(documents);
  expect(await stat(path)).toMatchObject({ ino, mtimeMs });
});
