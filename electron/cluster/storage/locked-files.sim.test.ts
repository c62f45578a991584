/** Plays a program that holds files as Windows lets it. `windows.system.test.ts` does so with real handles. */
import { checkAllCrashPoints, recordWorkload } from './testing/crash/enumerate.ts';
import { basename } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { isPosix } from '#shared/testing/platform.ts';
import { Recording } from './testing/crash/recording.ts';
import {
  appendEach,
  emptyDirectory,
  entries,
  meta,
  segments,
  snapshotFiles,
  takeSnapshot,
  withStorage,
} from './storage.fixture.ts';
import { readSegment } from './segment.ts';

vi.mock(import('../../platform/fs-errors.ts'), async (original) => {
  const actual = await original();
  return { ...actual, isLocked: (error: unknown) => actual.errorCode(error) === 'EBUSY' };
});

const LOCKED = { error: Object.assign(new Error('EBUSY: injected lock'), { code: 'EBUSY' }), half: true };

describe.runIf(isPosix)('a locked file', () => {
  it('stays if it is no longer needed, does no harm at a restart, and is deleted later', async () => {
    const directory = await emptyDirectory();
    await withStorage(directory, async (storage) => {
      await appendEach(storage, entries(1, 40, 1));
      await takeSnapshot(storage, meta(5, 1));
    });
    const before = await segments(directory);
    const held = ['5-1.snap', basename(before[1]!)];
    await Recording.of(directory, async (recording) => {
      recording.fails = (_, path) => (held.includes(basename(path)) ? LOCKED : null);
      await withStorage(directory, async (storage) => {
        await takeSnapshot(storage, meta(38, 1));
        await storage.dropThrough(38);
      });
      expect(await segments(directory)).toEqual(expect.arrayContaining(before.slice(1)));

      const opened = await withStorage(directory, async (storage) => {
        expect(await snapshotFiles(directory)).toEqual(['38-1.snap', '5-1.snap']);
        held.length = 0;
        await takeSnapshot(storage, meta(39, 1));
        await storage.dropThrough(39);
      });
      expect(opened).toMatchObject({ damaged: false, snapshot: meta(38, 1), entries: entries(39, 40, 1) });
    });
    expect(await snapshotFiles(directory)).toEqual(['39-1.snap']);
    expect(await segments(directory)).not.toContain(before[1]);
  });

  it('is an error, not an uncaught exception, when NeDB reads it', async () => {
    // Reading a directory fails in the same place.
    await expect(readSegment(await emptyDirectory())).rejects.toMatchObject({ code: 'EISDIR' });
  });

  it('fails no operation, and a crash at any point loses nothing', async () => {
    const refused = new Set<string>();
    // The first attempt of each kind on each file meets a lock. A segment's write is then left half done.
    const run = await recordWorkload(3, 14, (attempt, path) => {
      const isLockable = ['create', 'rename', 'remove', 'write'].includes(attempt);
      const key = `${attempt} ${path}`;
      if (!isLockable || refused.has(key) || (attempt === 'write' && !path.endsWith('.db'))) return null;
      refused.add(key);
      return LOCKED;
    });
    expect(run.failure).toBeNull();
    expect(new Set([...refused].map((key) => key.split(' ')[0])).size).toBe(4);
    expect((await checkAllCrashPoints(run, 3)).states).toBeGreaterThan(100);
  });
});
