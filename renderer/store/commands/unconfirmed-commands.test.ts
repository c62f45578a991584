import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '#shared/domain/commands.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { HOUR_MS } from '#shared/lib/time.ts';
import { sharedLocks } from '../../test/support/fake-locks.ts';
import { memoryStorage } from '../../test/support/memory-storage.ts';
import { createWindowLocks } from '../../lib/window-locks.ts';
import { setNotice, useUiStore } from '../ui-store.ts';
import { reportOrphanedCommands } from './report-orphaned.ts';
import { createUnconfirmedStorage } from './unconfirmed-commands.ts';

const finish: CommandInput = { type: 'job.finish', id: 'J-1' };

/** Simulates a browser whose windows share storage and locks. */
function fakeBrowser() {
  const storage = memoryStorage();
  const locks = sharedLocks();
  let time = 1_000_000_000_000;
  let shop = 'shop-a';
  const open = () => {
    const pageLocks = locks();
    const unconfirmedStorage = createUnconfirmedStorage(
      storage,
      createWindowLocks(pageLocks),
      () => shop,
      () => time,
    );
    return { ...unconfirmedStorage, end: () => pageLocks.end() };
  };
  return {
    open,
    storage,
    advanceTime: (ms: number) => (time += ms),
    join: (other: string) => (shop = other),
  };
}
const settle = () => new Promise((resolve) => setTimeout(resolve, 0));

describe('an unconfirmed command', () => {
  it('is removed once answered', async () => {
    const { open, storage } = fakeBrowser();
    const first = open();
    first.put('key', finish);
    first.remove('key');
    await settle();
    expect(storage.length).toBe(0);
    first.end();
    expect(await open().claimOrphaned()).toEqual([]);
  });

  it('passes to the next window with its key', async () => {
    const { open } = fakeBrowser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    const next = open();
    expect(await next.claimOrphaned()).toEqual([
      { command: finish, unconfirmed: { key: 'key', command: finish } },
    ]);
    next.remove('key');
    next.end();
    expect(await open().claimOrphaned()).toEqual([]);
  });

  it('is not adopted while its window is open', async () => {
    const { open } = fakeBrowser();
    open().put('key', finish);
    await settle();
    expect(await open().claimOrphaned()).toEqual([]);
  });

  it('keeps its original timestamp across retries', async () => {
    const { open, advanceTime } = fakeBrowser();
    const first = open();
    first.put('key', finish);
    advanceTime(11 * HOUR_MS);
    first.put('key', finish);
    await settle();
    first.end();
    advanceTime(2 * HOUR_MS);
    expect(await open().claimOrphaned()).toEqual([{ command: finish, unconfirmed: null }]);
  });

  it.each([
    ['1 hour', -1, true],
    ['a month', -720, false],
  ])('is retryable after the clock is set back by %s (%i h): %s', async (_, hours, canRetry) => {
    const { open, advanceTime } = fakeBrowser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    advanceTime(hours * HOUR_MS);
    const [orphaned] = await open().claimOrphaned();
    expect(orphaned?.unconfirmed !== null).toBe(canRetry);
  });

  it('is discarded if its stored data is corrupt', async () => {
    const { open, storage } = fakeBrowser();
    storage.setItem('printraft.command.a', '{');
    storage.setItem('printraft.command.b', JSON.stringify({ at: 1, command: { type: 'rm' } }));
    expect(await open().claimOrphaned()).toEqual([]);
    expect(storage.length).toBe(0);
  });

  it('is neither reported nor retried in another shop', async () => {
    const { open, storage, join, advanceTime } = fakeBrowser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    join('shop-b');
    const otherShopWindow = open();
    expect(await otherShopWindow.claimOrphaned()).toEqual([]);
    otherShopWindow.end();
    join('shop-a');
    const back = open();
    expect(await back.claimOrphaned()).toMatchObject([{ unconfirmed: { key: 'key' } }]);
    back.end();
    join('shop-b');
    advanceTime(12 * HOUR_MS);
    expect(await open().claimOrphaned()).toEqual([]);
    expect(storage.length).toBe(0);
  });
});

describe('reportOrphanedCommands', () => {
  beforeEach(() => useUiStore.setState({ notices: {}, waiting: {} }));

  it('queues one page-level notice per command', async () => {
    const start: CommandInput = { type: 'job.start', id: 'J-2' };
    const orphaned = () =>
      Promise.resolve([
        { command: finish, unconfirmed: null },
        { command: finish, unconfirmed: { key: 'one', command: finish } },
        { command: start, unconfirmed: { key: 'other', command: start } },
      ]);
    await reportOrphanedCommands({ claimOrphaned: orphaned }, () => ENGLISH);
    const pageNotice = () => useUiStore.getState().notices.page;
    expect(pageNotice()).toMatchObject({ unconfirmed: null });
    expect(pageNotice()?.text).toContain('before this change was confirmed: job J-1.');
    setNotice('page', null);
    expect(pageNotice()?.unconfirmed?.key).toBe('one');
    setNotice('page', null);
    expect(pageNotice()?.unconfirmed?.key).toBe('other');
    expect(pageNotice()?.text).toContain('job J-2.');
    setNotice('page', null);
    expect(pageNotice()).toBeUndefined();
  });
});
