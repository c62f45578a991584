/** Puts a layout into the 3MF that the slicer has made of a model. It then slices the model once, for all copies. */
import { createWriteStream } from 'node:fs';
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { repack } from '../../slicer/add-text.ts';
import { Archive } from '../../slicer/archive.ts';
import { MODEL } from '../../slicer/three-mf.ts';
import type { Layout } from '../layout.ts';

/** The list of what to build is the last thing in the file, and has one item. */
const TAIL_BYTES = 1_024;

async function* withItems(
  chunks: AsyncIterable<Buffer>,
  { isTurned, places }: Layout,
): AsyncGenerator<Buffer> {
  let tail = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([tail, chunk]);
    tail = bytes.subarray(-TAIL_BYTES);
    yield bytes.subarray(0, bytes.length - tail.length);
  }
  const turn = isTurned ? '0 1 0 -1 0 0 0 0 1' : '1 0 0 0 1 0 0 0 1';
  const items = places.map(
    ([x, y]) => `<item objectid="1" transform="${turn} ${x.toFixed(5)} ${y.toFixed(5)} 0"/>`,
  );
  yield Buffer.from(tail.toString('latin1').replace(/<item [^>]*>/, items.join('\n')), 'latin1');
}

/** Rejects with SlicedFileError if the slicer's file is damaged, or with the system's error. */
export const writeCopies = (from: string, to: string, layout: Layout): Promise<unknown> =>
  Archive.open(from, (archive) => {
    const stream = new PassThrough();
    const contentOf = (name: string) =>
      name === MODEL ? withItems(archive.chunks(name), layout) : archive.chunks(name);
    return Promise.all([
      repack(archive, stream, contentOf, { compresses: false }),
      pipeline(stream, createWriteStream(to)),
    ]);
  });
