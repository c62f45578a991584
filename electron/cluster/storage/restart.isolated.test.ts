// Imported first, because it patches the file system functions that NeDB captures.
import { withTempDirectory } from './testing/crash/enumerate.ts';
import { appendFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { toDocuments, toLine } from './document.ts';
import { storagePaths } from './paths.ts';
import { segmentPath } from './log-scan.ts';
import { entries, hardStateOf, withStorage } from './storage.fixture.ts';
import { afterCrash, KEEP_NONE } from './testing/crash/disk.ts';
import { writeFiles, Recording } from './testing/crash/recording.ts';
import { isPosix } from '#shared/testing/platform.ts';

it.runIf(isPosix).each([
  { segment: 'is reopened', segmentBytes: 64 * 1024 },
  { segment: 'is full', segmentBytes: 128 },
])('makes an unsynced insert durable on restart if its segment $segment', async ({ segmentBytes }) => {
  const append = { hardState: hardStateOf(1), firstIndex: 1, entries: entries(1, 3, 1) };
  const restart = (directory: string) => withStorage(directory, undefined, { segmentBytes });

  const trace = await withTempDirectory((directory) =>
    Recording.of(directory, async (recording) => {
      await restart(directory);
      // A process killed between insert and fdatasync leaves the line in the page cache only.
      for (const document of toDocuments(append, 1, false))
        await appendFile(segmentPath(storagePaths(directory).log, 1), toLine(document));
      // From here on, Raft may acknowledge these entries without writing them again.
      expect((await restart(directory)).entries).toEqual(append.entries);
      return recording;
    }),
  );

  const afterPowerFailure = await withTempDirectory((directory) => {
    writeFiles(directory, afterCrash(trace, trace.ops.length, KEEP_NONE));
    return restart(directory);
  });
  expect(afterPowerFailure).toMatchObject({ entries: append.entries, damaged: false });
});
