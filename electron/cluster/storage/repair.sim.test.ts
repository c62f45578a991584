import { copyFile, cp, readdir, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withChecksum, parseChecksummed } from './checksum.ts';
import { readDamageMarker, writeDamageMarker } from './repair.ts';
import { toDocument, toLine } from './document.ts';
import { NewerFormatError, StorageError, VoteLostError } from './errors.ts';
import { inspect } from './inspect.ts';
import { openStorage } from './open.ts';
import {
  appendEach,
  readAllFiles,
  emptyDirectory,
  entries,
  flipBits,
  hardStateOf,
  meta,
  recordsOf,
  segments,
  SMALL_SEGMENTS,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';

async function directoryWithEntries(count: number): Promise<string> {
  const directory = await emptyDirectory();
  await withStorage(directory, (storage) => appendEach(storage, entries(1, count, 1)));
  return directory;
}

describe('a torn tail', () => {
  it('is truncated at any offset in the last line', async () => {
    const directory = await directoryWithEntries(3);
    const [file] = await segments(directory);
    const bytes = await readFile(file!);
    const lastLine = bytes.lastIndexOf(0x0a, bytes.length - 2) + 1;
    for (let size = lastLine; size < bytes.length; size += 1) {
      await writeFile(file!, bytes.subarray(0, size));
      const found = await inspect(directory);
      expect(found.warnings).toEqual([]);
      expect(found.entries).toEqual(entries(1, 2, 1));
      // Opening uses the same scan, so a sample of offsets is enough.
      if (size % 16 !== 0) continue;
      const opened = await withStorage(directory, (storage) => appendEach(storage, entries(3, 3, 2)));
      expect(opened).toMatchObject({ damaged: false, entries: entries(1, 2, 1) });
      const reopened = await withStorage(directory);
      expect(reopened.entries).toEqual([...entries(1, 2, 1), ...entries(3, 3, 2)]);
      for (const path of (await segments(directory)).slice(1)) await rm(path);
    }
  });

  it('in the first line leaves an empty log', async () => {
    const directory = await directoryWithEntries(1);
    const [file] = await segments(directory);
    await truncate(file!, 20);
    expect(await withStorage(directory)).toMatchObject({
      entries: [],
      damaged: false,
      hardState: hardStateOf(0),
    });
  });

  it('counts as damage in any segment but the last', async () => {
    const directory = await directoryWithEntries(40);
    const [file] = await segments(directory);
    await truncate(file!, (await stat(file!)).size - 5);
    const opened = await withStorage(directory);
    expect(opened.damaged).toBe(true);
    expect(opened.warnings[0]?.message).toContain('ends in the middle of a line');
  });
});

describe('a flipped bit', () => {
  it('is always detected', async () => {
    const directory = await directoryWithEntries(6);
    const [file] = await segments(directory);
    const bytes = await readFile(file!);
    for (let offset = 0; offset < bytes.length; offset += 1) {
      const broken = Buffer.from(bytes);
      broken[offset] = bytes[offset]! ^ (1 << (offset % 8));
      await writeFile(file!, broken);
      const found = await inspect(directory).catch((error: unknown) => error);
      if (found instanceof VoteLostError) continue;
      expect(found).toMatchObject({
        warnings: [{ params: { path: file } }],
        hardState: { term: 1, vote: 'a' },
      });
    }
  });

  it('loses the entries from that line on, but the directory still opens', async () => {
    const pristine = await directoryWithEntries(6);
    const [original] = await segments(pristine);
    const written = entries(1, 6, 1);
    const bytes = await readFile(original!);
    const lastLine = bytes.lastIndexOf(0x0a, bytes.length - 2) + 1;
    for (let offset = 3; offset < lastLine; offset += 31) {
      const directory = await emptyDirectory();
      await cp(pristine, directory, { recursive: true });
      await flipBits((await segments(directory))[0]!, offset, 1 << (offset % 8));
      const found = await withStorage(directory);
      const intact = bytes.subarray(0, offset).filter((byte) => byte === 0x0a).length;
      expect(found).toMatchObject({
        damaged: true,
        entries: written.slice(0, intact),
        hardState: hardStateOf(1, 'a'),
      });
      const reopened = await withStorage(directory, (storage) =>
        appendEach(storage, entries(intact + 1, 9, 2)),
      );
      expect(reopened).toEqual(found);
      expect((await withStorage(directory)).entries).toEqual([
        ...written.slice(0, intact),
        ...entries(intact + 1, 9, 2),
      ]);
    }
  });

  it('in the final line break is not mistaken for a torn tail', async () => {
    const directory = await directoryWithEntries(3);
    const [file] = await segments(directory);
    await flipBits(file!, (await stat(file!)).size - 1, 4);
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({
      damaged: true,
      entries: entries(1, 2, 1),
      hardState: hardStateOf(1, 'a'),
    });
  });
});

describe('damage', () => {
  it('leaves a copy, a message and a marker that stays until healed', async () => {
    const directory = await directoryWithEntries(60);
    const [, second] = await segments(directory);
    const evidence = await readFile(second!).then(async () => {
      await flipBits(second!, 300, 1);
      return readFile(second!);
    });
    const opened = await withStorage(directory);
    expect(opened.damaged).toBe(true);
    expect(opened.warnings).toHaveLength(1);
    expect(opened.warnings[0]?.message).toContain(second);
    const kept = await readdir(join(directory, 'damaged'));
    const copy = kept.find((name) => name.endsWith(second!.slice(-19)));
    expect(await readFile(join(directory, 'damaged', copy!))).toEqual(evidence);
    await withStorage(directory, (storage) => storage.clearDamageMarker());
    expect(await withStorage(directory)).toMatchObject({ damaged: false, warnings: [] });
  });

  it('keeps the latest term and vote from later lines', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 50, 1));
      await storage.append({ hardState: hardStateOf(9, 'c'), firstIndex: 51, entries: [] });
    });
    const [first] = await segments(directory);
    await flipBits(first!, 400, 2);
    const opened = await withStorage(directory);
    expect(opened.hardState).toMatchObject({ term: 9, vote: 'c' });
    expect(opened.entries.length).toBeLessThan(10);
    expect((await withStorage(directory)).hardState).toMatchObject({ term: 9, vote: 'c' });
  });

  it('includes a missing middle segment', async () => {
    const directory = await directoryWithEntries(60);
    const [, second] = await segments(directory);
    await rm(second!);
    const opened = await withStorage(directory);
    expect(opened.damaged).toBe(true);
    expect(opened.entries).toEqual(entries(1, opened.entries.length, 1));
    expect(await withStorage(directory)).toEqual(opened);
  });

  it('includes a missing first segment if there is no snapshot', async () => {
    const directory = await directoryWithEntries(60);
    await rm((await segments(directory))[0]!);
    const opened = await withStorage(directory, (storage) => appendEach(storage, entries(1, 2, 5)));
    expect(opened).toMatchObject({
      damaged: true,
      entries: [],
      snapshot: null,
      hardState: hardStateOf(1, 'a'),
    });
    expect((await withStorage(directory)).entries).toEqual(entries(1, 2, 5));
  });

  it('is still repaired after a crash during the repair', async () => {
    const pristine = await directoryWithEntries(60);
    await flipBits((await segments(pristine))[1]!, 300, 1);
    const before = await segments(pristine);
    const finished = await emptyDirectory();
    await cp(pristine, finished, { recursive: true });
    const expected = await withStorage(finished);
    const fresh = (await segments(finished)).at(-1)!;
    // Crash after writing the new segment, after truncating the damaged one, and after each move.
    for (let moved = 0; moved < before.length - 1; moved += 1) {
      const directory = await emptyDirectory();
      await cp(pristine, directory, { recursive: true });
      await copyFile(join(finished, 'damaged.json'), join(directory, 'damaged.json'));
      await copyFile(fresh, fresh.replace(finished, directory));
      if (moved > 0)
        await copyFile(before[1]!.replace(pristine, finished), before[1]!.replace(pristine, directory));
      for (const path of before.slice(2, 2 + moved)) await rm(path.replace(pristine, directory));
      const opened = await withStorage(directory);
      expect(opened).toMatchObject({
        entries: expected.entries,
        hardState: expected.hardState,
        damaged: true,
      });
      expect(await withStorage(directory)).toMatchObject({ entries: expected.entries, damaged: true });
    }
  });

  it('to the term and vote throws VoteLostError and changes nothing', async () => {
    const directory = await directoryWithEntries(3);
    const [file] = await segments(directory);
    await flipBits(file!, (await stat(file!)).size - 20, 1);
    const before = await readAllFiles(directory);
    await expect(openStorage(directory, SMALL_SEGMENTS)).rejects.toThrow(VoteLostError);
    await expect(openStorage(directory, SMALL_SEGMENTS)).rejects.toThrow(/with a new identity/);
    expect(await readAllFiles(directory)).toEqual(before);
  });

  it('throws VoteLostError if there is a snapshot but no log', async () => {
    const directory = await directoryWithEntries(3);
    await withStorage(directory, (storage) => takeSnapshot(storage, meta(3, 1)));
    await rm(join(directory, 'log'), { recursive: true });
    await expect(openStorage(directory, SMALL_SEGMENTS)).rejects.toThrow(VoteLostError);
  });

  it('to the codes in the marker loses only the codes', async () => {
    const known = { code: 'damaged', params: { path: '/data' } };
    const newer = { code: 'hums', params: { where: { code: 'attic', params: {} } } };
    const reason = async (reasons: unknown) => {
      const directory = await emptyDirectory();
      await writeDamageMarker(
        directory,
        ['A.', 'B.', 'C.'].map((message) => ({ message })),
      );
      const fields = parseChecksummed(await readFile(join(directory, 'damaged.json'), 'utf8'));
      await writeFile(join(directory, 'damaged.json'), JSON.stringify(withChecksum({ ...fields, reasons })));
      const marked = (await readDamageMarker(directory)) ?? [];
      expect(marked.map(({ message }) => message)).toEqual(['A.', 'B.', 'C.']);
      return marked.map(({ reason }) => reason);
    };
    expect(await reason([known, null, newer])).toEqual([known, undefined, newer]);
    expect(await reason([known, 'hums', { code: 7 }])).toEqual([known, undefined, undefined]);
    for (const none of [undefined, 'hums', null])
      expect(await reason(none)).toEqual([undefined, undefined, undefined]);
  });

  it('to the marker itself still counts as a marker', async () => {
    const directory = await directoryWithEntries(3);
    await writeFile(join(directory, 'damaged.json'), '{"format":');
    expect(await withStorage(directory)).toMatchObject({ damaged: true, entries: entries(1, 3, 1) });
  });
});

describe('a damaged snapshot', () => {
  it('falls back to a leftover older snapshot and the log', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 20, 1));
      await takeSnapshot(storage, meta(10, 1), ['ten']);
    });
    const older = join(directory, 'snapshots', '10-1.snap');
    await copyFile(older, join(directory, 'ten'));
    await withStorage(directory, (storage) => takeSnapshot(storage, meta(15, 1), ['fifteen']));
    await copyFile(join(directory, 'ten'), older);
    await flipBits(join(directory, 'snapshots', '15-1.snap'), 150, 1);
    const storage = await openStorage(directory, SMALL_SEGMENTS);
    expect(storage.opened).toMatchObject({
      damaged: true,
      snapshot: meta(10, 1),
      entries: entries(11, 20, 1),
    });
    expect(await recordsOf(storage)).toEqual(['ten']);
    await storage.close();
    expect((await readdir(join(directory, 'damaged'))).some((name) => name.endsWith('15-1.snap'))).toBe(true);
    expect(await withStorage(directory)).toMatchObject({ damaged: true, snapshot: meta(10, 1) });
  });

  it('falls back to a log that starts at index 1', async () => {
    const directory = await directoryWithEntries(5);
    await withStorage(directory, (storage) => takeSnapshot(storage, meta(3, 1)));
    await flipBits(join(directory, 'snapshots', '3-1.snap'), 5, 1);
    expect(await withStorage(directory)).toMatchObject({
      damaged: true,
      snapshot: null,
      entries: entries(1, 5, 1),
    });
  });

  it('leaves only the term and vote if the log was compacted', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 60, 6));
      await takeSnapshot(storage, meta(55, 6));
      await storage.dropThrough(55);
    });
    await rm(join(directory, 'snapshots', '55-6.snap'));
    const opened = await withStorage(directory);
    expect(opened).toMatchObject({
      damaged: true,
      snapshot: null,
      entries: [],
      hardState: hardStateOf(6, 'a'),
    });
    expect(await withStorage(directory)).toEqual(opened);
  });
});

describe('files from a newer version', () => {
  const cases: readonly (readonly [string, (directory: string) => Promise<void>])[] = [
    [
      'a log line',
      async (directory) => {
        const fields = parseChecksummed(toLine(toDocument(4, hardStateOf(1, 'a'), 4, [])));
        const [file] = await segments(directory);
        const line = JSON.stringify(withChecksum({ ...fields, v: 2, extra: 'unknown' }));
        await writeFile(file!, `${line}\n`, { flag: 'a' });
      },
    ],
    [
      'a snapshot',
      async (directory) => {
        const head = withChecksum({ format: 2, kind: 'snapshot', something: 'else' });
        await writeFile(join(directory, 'snapshots', '3-1.snap'), `${JSON.stringify(head)}\nbody\nend\n`);
      },
    ],
    [
      'the damage marker',
      (directory) => writeFile(join(directory, 'damaged.json'), JSON.stringify(withChecksum({ format: 2 }))),
    ],
  ];
  it.each(cases)('are rejected and left unchanged: %s', async (_name, write) => {
    const directory = await directoryWithEntries(3);
    await write(directory);
    const before = await readAllFiles(directory);
    await expect(openStorage(directory, SMALL_SEGMENTS)).rejects.toThrow(NewerFormatError);
    await expect(openStorage(directory, SMALL_SEGMENTS)).rejects.toThrow(
      /newer version of PrintRaft: please update/,
    );
    expect(await readAllFiles(directory)).toEqual(before);
  });
});

describe('an unusable path', () => {
  it('throws a readable error', async () => {
    const directory = await emptyDirectory();
    await writeFile(join(directory, 'file'), '');
    const opening = openStorage(join(directory, 'file', 'data'), SMALL_SEGMENTS);
    await expect(opening).rejects.toThrow(StorageError);
    await expect(opening).rejects.toThrow(
      /^The data folder .* cannot be used: a file with that name exists\.$/,
    );
  });
});
