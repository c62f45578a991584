import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { ENGLISH } from '../../shared/words/words.ts';
import { sharedLocks } from '../testing/locks.ts';
import { memoryStorage } from '../testing/storage.ts';
import { createClaims } from './claims.ts';
import { setNotice, useDesk } from './desk.ts';
import { tellLeft } from './tell-left.ts';
import { createUnanswered } from './unanswered.ts';

const HOUR_MS = 3_600_000;
const finish: CommandInput = { type: 'job.finish', id: 'J-1' };

/** A browser with one store for all its windows of a workstation. */
function browser() {
  const storage = memoryStorage();
  const locks = sharedLocks();
  let time = 1_000_000_000_000;
  let shop = 'shop-a';
  const open = () => {
    const own = locks();
    const unanswered = createUnanswered(
      storage,
      createClaims(own),
      () => shop,
      () => time,
    );
    return { ...unanswered, end: () => own.end() };
  };
  return {
    open,
    storage,
    pass: (ms: number) => (time += ms),
    join: (other: string) => (shop = other),
  };
}
const settle = () => new Promise((resolve) => setTimeout(resolve, 0));

describe('what a button sent', () => {
  it('and was answered is forgotten', async () => {
    const { open, storage } = browser();
    const first = open();
    first.put('key', finish);
    first.remove('key');
    await settle();
    expect(storage.length).toBe(0);
    first.end();
    expect(await open().left()).toEqual([]);
  });

  it('and was not answered when its window went is told by the next one, which can ask by the same key', async () => {
    const { open } = browser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    const next = open();
    expect(await next.left()).toEqual([{ command: finish, doubt: { key: 'key', command: finish } }]);
    next.remove('key');
    next.end();
    expect(await open().left()).toEqual([]);
  });

  it('is not told by another window while its own is there', async () => {
    const { open } = browser();
    open().put('key', finish);
    await settle();
    expect(await open().left()).toEqual([]);
  });

  it('is as old as it was first sent, however often it is asked for', async () => {
    const { open, pass } = browser();
    const first = open();
    first.put('key', finish);
    pass(11 * HOUR_MS);
    first.put('key', finish);
    await settle();
    first.end();
    pass(2 * HOUR_MS);
    expect(await open().left()).toEqual([{ command: finish, doubt: null }]);
  });

  it.each([
    ['1 hour', -1, true],
    ['a month', -720, false],
  ])('can be asked for after the clock was set back by %s: by %i h, %s', async (_, hours, canAsk) => {
    const { open, pass } = browser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    pass(hours * HOUR_MS);
    const [left] = await open().left();
    expect(left?.doubt !== null).toBe(canAsk);
  });

  it('is nothing where somebody broke what was kept', async () => {
    const { open, storage } = browser();
    storage.setItem('printraft.act.a', '{');
    storage.setItem('printraft.act.b', JSON.stringify({ at: 1, command: { type: 'rm' } }));
    expect(await open().left()).toEqual([]);
    expect(storage.length).toBe(0);
  });

  it('in one shop is neither told nor asked about in another one', async () => {
    const { open, storage, join, pass } = browser();
    const first = open();
    first.put('key', finish);
    await settle();
    first.end();
    join('shop-b');
    const there = open();
    expect(await there.left()).toEqual([]);
    there.end();
    join('shop-a');
    const back = open();
    expect(await back.left()).toMatchObject([{ doubt: { key: 'key' } }]);
    back.end();
    join('shop-b');
    pass(12 * HOUR_MS);
    expect(await open().left()).toEqual([]);
    expect(storage.length).toBe(0);
  });
});

describe('a window that is opened again', () => {
  beforeEach(() => useDesk.setState({ notices: {}, waiting: {} }));

  it('says of each what it was about, one after the other over every screen', async () => {
    const start: CommandInput = { type: 'job.start', id: 'J-2' };
    const left = () =>
      Promise.resolve([
        { command: finish, doubt: null },
        { command: finish, doubt: { key: 'one', command: finish } },
        { command: start, doubt: { key: 'other', command: start } },
      ]);
    await tellLeft({ left }, () => ENGLISH);
    const said = () => useDesk.getState().notices.page;
    expect(said()).toMatchObject({ doubt: null });
    expect(said()?.text).toContain('before this change was confirmed: job J-1.');
    setNotice('page', null);
    expect(said()?.doubt?.key).toBe('one');
    setNotice('page', null);
    expect(said()?.doubt?.key).toBe('other');
    expect(said()?.text).toContain('job J-2.');
    setNotice('page', null);
    expect(said()).toBeUndefined();
  });
});
