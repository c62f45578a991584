/** A segment stays a datafile of NeDB's, though lines are added to it by a shorter way. */
import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import Datastore from 'nedb-promises';
import { describe, expect, it } from 'vitest';
import { escapeLineEnds, toLines } from './document.ts';
import { Segment, WRITES_SYNC } from './segment.ts';
import { emptyDirectory, entries, hard, using } from './storage.fixture.ts';

/** What users type, with all that NeDB takes for ends of lines. */
const TYPED = 'Ä\u0085\u2028\u2029\u000b\f\r\n\0"\\ 🖨 \ud800 $x.y';

const lines = [1, 2, 3].flatMap((n) => [
  ...toLines({ hardState: hard(n, TYPED), firstIndex: n, entries: entries(n, n + 4, n, TYPED) }, n, n === 1),
]);

const documents = lines.map((line) => JSON.parse(line.toString()) as object);

const datastore = (filename: string) =>
  Datastore.create({ filename, afterSerialization: escapeLineEnds, beforeDeserialization: (line) => line });

describe('what is added to a segment', () => {
  it('is what NeDB would have written, to the byte', async () => {
    const directory = await emptyDirectory();
    const [ours, nedbs] = [join(directory, 'ours.db'), join(directory, 'nedbs.db')];
    const segment = await Segment.open(ours);
    await segment.append(lines);
    await segment.close();
    const store = datastore(nedbs);
    for (const document of documents) await store.insert(document);
    expect(await readFile(ours, 'utf8')).toBe(await readFile(nedbs, 'utf8'));
  });

  it('is read back by NeDB, in one go with what is added later', async () => {
    const path = join(await emptyDirectory(), 'segment.db');
    for (const line of lines) {
      const segment = await Segment.open(path);
      await segment.append([line]);
      await segment.close();
    }
    expect(await datastore(path).find({}).sort({ _id: 1 })).toEqual(documents);
  });
});

describe('one append', () => {
  it('asks the disk for one thing, or two where a write does not sync itself', async () => {
    const asked: string[] = [];
    const within = new AsyncLocalStorage<true>();
    const hook = createHook({
      init: (_id, type) => {
        if (type.startsWith('F') && within.getStore() === true) asked.push(type);
      },
    });
    await using(await emptyDirectory(), async (storage) => {
      const append = (n: number) =>
        storage.append({ hardState: hard(1), firstIndex: n, entries: entries(n, n, 1) });
      await append(1);
      hook.enable();
      await within.run(true, () => append(2));
      hook.disable();
    });
    expect(asked).toEqual(WRITES_SYNC ? ['FSREQPROMISE'] : ['FSREQPROMISE', 'FSREQPROMISE']);
  });
});
