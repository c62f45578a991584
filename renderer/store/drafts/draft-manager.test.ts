import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createStore } from 'zustand';
import { DAY_MS } from '#shared/lib/time.ts';
import { sharedLocks } from '../../test/support/fake-locks.ts';
import { memoryStorage } from '../../test/support/memory-storage.ts';
import { createWindowLocks } from '../../lib/window-locks.ts';
import type { UiState, OpenDialog } from '../ui-store.ts';
import { createDraftStorage } from './draft-storage.ts';
import { persistDrafts } from './draft-manager.ts';

const edit: OpenDialog = { form: 'spool.edit', id: 'S-1' };
const schema = z.object({ form: z.literal('spool.edit'), id: z.string() });
const closed = { dialog: null, draft: null, draftId: null };

/** Simulates a browser whose windows share storage and locks. */
function fakeBrowser() {
  const storage = memoryStorage();
  const locks = sharedLocks();
  let time = 1_000_000_000_000;
  let shop: string | null = 'shop-a';
  const draftStorage = createDraftStorage(
    storage,
    () => shop,
    () => time,
  );
  /** @param session session state that survived a reload or crash */
  const open = async (session: Partial<UiState> = {}) => {
    const pageLocks = locks();
    const uiStore = createStore<UiState>()(() => ({
      ...closed,
      shop: null,
      notices: {},
      waiting: {},
      ...session,
    }));
    const claims = createWindowLocks(pageLocks);
    const started = persistDrafts({ draftStorage, locks: claims }, uiStore, schema, () => time);
    // Do not block on a page that is waiting for another page's lock.
    await Promise.race([started, new Promise((resolve) => setTimeout(resolve, 20))]);
    return {
      begin: async (dialog: OpenDialog, id: string) => {
        uiStore.setState({ dialog, draft: null, draftId: id });
        await new Promise((resolve) => setTimeout(resolve, 0));
      },
      type: (values: Record<string, string>) => uiStore.setState({ draft: { values, unconfirmed: null } }),
      cancel: () => uiStore.setState(closed),
      shown: () => uiStore.getState(),
      session: () => uiStore.getState(),
      /** Simulates the window closing or crashing without clean-up. */
      end: () => pageLocks.end(),
      started,
    };
  };
  const advanceTime = (ms: number) => (time += ms);
  const join = (other: string | null) => (shop = other);
  return { open, draftStorage, storage, advanceTime, join };
}

describe('a draft', () => {
  it('is restored with its dialog when the window reopens', async () => {
    const { open } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'half a thought' });
    window.end();
    const reopened = await open();
    expect(reopened.shown()).toMatchObject({ dialog: edit, draft: { values: { note: 'half a thought' } } });
  });

  it('is deleted when the dialog is cancelled or submitted', async () => {
    const { open, draftStorage } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'never mind' });
    window.cancel();
    expect(draftStorage.all()).toEqual([]);
    window.end();
    expect((await open()).shown().dialog).toBeNull();
  });

  it('is not stored while the form is unchanged', async () => {
    const { open, draftStorage } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    expect(draftStorage.all()).toEqual([]);
    window.type({ note: 'x' });
    expect(draftStorage.all()).toHaveLength(1);
    window.type({});
    expect(draftStorage.all()).toEqual([]);
  });

  it('is reclaimed after a crash, even if the old lock is released late', async () => {
    const { open, draftStorage } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'half' });
    const reopened = await open(window.session());
    expect(reopened.shown()).toMatchObject({ dialog: edit, draftId: 'd-1' });
    window.end();
    await reopened.started;
    reopened.type({ note: 'whole' });
    expect(draftStorage.all()).toMatchObject([['d-1', { values: { note: 'whole' } }]]);
  });
});

it('deletes the draft if its dialog closes before the lock is acquired', async () => {
  const { open, draftStorage } = fakeBrowser();
  const window = await open();
  await window.begin(edit, 'd-1');
  window.type({ note: 'half' });
  const reopened = await open(window.session());
  reopened.cancel();
  window.end();
  await reopened.started;
  expect(draftStorage.all()).toEqual([]);
});

describe('two concurrent windows', () => {
  it('keep separate drafts of the same form', async () => {
    const { open, draftStorage } = fakeBrowser();
    const first = await open();
    const other = await open();
    await first.begin(edit, 'd-1');
    first.type({ note: 'one' });
    await other.begin(edit, 'd-2');
    other.type({ note: 'other' });
    first.type({ note: 'one more' });
    expect(new Map(draftStorage.all().map(([id, { values }]) => [id, values.note]))).toEqual(
      new Map([
        ['d-1', 'one more'],
        ['d-2', 'other'],
      ]),
    );
  });

  it('do not restore a draft that is open in the other window', async () => {
    const { open } = fakeBrowser();
    const first = await open();
    await first.begin(edit, 'd-1');
    first.type({ note: 'mine' });
    expect((await open()).shown().dialog).toBeNull();
    first.end();
    const third = await open();
    expect(third.shown().draft?.values).toEqual({ note: 'mine' });
    expect((await open()).shown().dialog).toBeNull();
  });

  it('use different draft ids if one duplicates the other', async () => {
    const { open, draftStorage } = fakeBrowser();
    const first = await open();
    await first.begin(edit, 'd-1');
    first.type({ note: 'mine' });
    const copy = await open(first.session());
    await copy.started;
    expect(copy.shown().draftId).not.toBe('d-1');
    copy.type({ note: 'copied' });
    copy.cancel();
    expect(draftStorage.all()).toMatchObject([['d-1', { values: { note: 'mine' } }]]);
  });
});

describe('draft storage', () => {
  const stored = {
    of: `dialog:${JSON.stringify(edit)}`,
    at: 1_000_000_000_000,
    values: { note: 'n' },
    unconfirmed: null,
  };

  it('expires drafts after a week', async () => {
    const { open, draftStorage, advanceTime } = fakeBrowser();
    draftStorage.put('d-1', stored);
    advanceTime(7 * DAY_MS - 1);
    expect(draftStorage.all()).toHaveLength(1);
    advanceTime(1);
    expect((await open()).shown().dialog).toBeNull();
    expect(draftStorage.all()).toEqual([]);
  });

  it.each(['', 'null', '{', '{"of":"x"}', '[]', JSON.stringify({ ...stored, values: { note: 1 } })])(
    'ignores an unreadable draft: %s',
    async (text) => {
      const { open, storage, draftStorage } = fakeBrowser();
      storage.setItem('printraft.draft.d-1', text);
      storage.setItem('printraft.theme', 'dark');
      expect((await open()).shown().dialog).toBeNull();
      expect(draftStorage.all()).toEqual([]);
      expect(storage.getItem('printraft.theme')).toBe('dark');
    },
  );

  it('keeps a valid unconfirmed command unchanged and drops an invalid one', () => {
    const { draftStorage } = fakeBrowser();
    const unconfirmed = { key: 'key-1', command: { type: 'job.start', id: 'J-1' } } as const;
    draftStorage.put('d-1', { ...stored, unconfirmed });
    draftStorage.put('d-2', {
      ...stored,
      unconfirmed: { key: 'key-2', command: { type: 'job.nothing' } as never },
    });
    expect(draftStorage.all()).toEqual([['d-1', { ...stored, unconfirmed }]]);
  });

  it('does not update the timestamp when a draft is restored', async () => {
    const { open, draftStorage, advanceTime } = fakeBrowser();
    draftStorage.put('d-1', stored);
    advanceTime(DAY_MS);
    const window = await open();
    expect(window.shown().dialog).toEqual(edit);
    expect(draftStorage.all()[0]?.[1].at).toBe(stored.at);
    window.type({ note: 'more' });
    expect(draftStorage.all()[0]?.[1].at).toBe(stored.at + DAY_MS);
  });

  it('stops offering a retry before the idempotency key can expire', async () => {
    const { open, draftStorage, advanceTime } = fakeBrowser();
    const unconfirmed = { key: 'key-1', command: { type: 'spool.edit', id: 'S-1', note: 'n' } } as const;
    draftStorage.put('d-1', { ...stored, unconfirmed });
    advanceTime(DAY_MS / 2 - 1);
    const window = await open();
    expect(window.shown().draft).toMatchObject({ unconfirmed });
    window.end();
    advanceTime(1);
    expect((await open()).shown().draft).toEqual({ values: { note: 'n' }, unconfirmed: null, lost: true });
  });

  it.each([
    ['1 hour', DAY_MS / 24],
    ['a month', 30 * DAY_MS],
  ])('keeps a draft for a week after the clock is set back by %s', async (_, back) => {
    const { open, draftStorage, advanceTime } = fakeBrowser();
    draftStorage.put('d-1', stored);
    advanceTime(-back);
    const window = await open();
    expect(window.shown().draft).toMatchObject({ values: stored.values });
    window.end();
    advanceTime(8 * DAY_MS);
    expect((await open()).shown().dialog).toBeNull();
  });

  it('offers no retry after the clock is set back by days', () => {
    const { draftStorage, advanceTime } = fakeBrowser();
    const unconfirmed = { key: 'key-1', command: { type: 'spool.edit', id: 'S-1', note: 'n' } } as const;
    draftStorage.put('d-1', { ...stored, unconfirmed });
    advanceTime(-2 * DAY_MS);
    expect(draftStorage.all()[0]?.[1]).toMatchObject({
      values: stored.values,
      unconfirmed: null,
      lost: true,
    });
  });

  it('evicts the oldest drafts and rejects oversized ones', () => {
    const { draftStorage } = fakeBrowser();
    for (let n = 0; n < 40; n += 1) draftStorage.put(`d-${n}`, { ...stored, at: stored.at + n });
    expect(draftStorage.all().map(([id]) => id)).toEqual(Array.from({ length: 24 }, (_, n) => `d-${39 - n}`));
    draftStorage.put('large', { ...stored, values: { note: 'x'.repeat(40_000) } });
    expect(draftStorage.all().map(([id]) => id)).not.toContain('large');
  });

  it('records a submission even if the command is too large to store', () => {
    const { draftStorage } = fakeBrowser();
    const printer = { type: 'printer.create', maker: 'Bambu Lab', model: 'X1C' } as const;
    const command = { type: 'batch', commands: Array.from({ length: 600 }, () => printer) } as const;
    draftStorage.put('d-1', stored);
    draftStorage.put('d-1', { ...stored, unconfirmed: { key: 'k', command } });
    expect(draftStorage.all()[0]?.[1]).toMatchObject({ unconfirmed: null, lost: true });
  });

  it('never stores credentials', () => {
    const { draftStorage, storage } = fakeBrowser();
    draftStorage.put('d-1', {
      ...stored,
      values: { name: 'Laser-PC', invitation: 'ABCD', deviceToken: 'xyz' },
    });
    expect(storage.getItem('printraft.draft.d-1')).not.toMatch(/ABCD|xyz/);
    expect(draftStorage.all()[0]?.[1].values).toEqual({ name: 'Laser-PC' });
  });

  it.each(['form:x', 'dialog:', 'dialog:{"form":"spool.edit"}'])('is not reopened as %s', async (of) => {
    const { open, draftStorage } = fakeBrowser();
    draftStorage.put('d-1', { ...stored, of });
    expect((await open()).shown().dialog).toBeNull();
    draftStorage.put('d-1', stored);
    expect((await open()).shown().dialog).toEqual(edit);
  });
});

describe('drafts and shops', () => {
  it('restores a draft only in its own shop', async () => {
    const { open, draftStorage, join } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'of the other spool S-1' });
    join('shop-b');
    // A window closes its dialog when the shop changes.
    window.cancel();
    expect(draftStorage.all()).toEqual([]);
    const otherShopWindow = await open();
    expect(otherShopWindow.shown().dialog).toBeNull();
    otherShopWindow.end();
    join('shop-a');
    expect((await open()).shown()).toMatchObject({
      dialog: edit,
      draft: { values: { note: 'of the other spool S-1' } },
    });
  });

  it('lists no drafts while the shop is unknown', async () => {
    const { draftStorage, open, join } = fakeBrowser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'n' });
    join(null);
    expect(draftStorage.all()).toEqual([]);
  });

  it('assigns a legacy draft without a shop id to the current shop', () => {
    const { draftStorage, storage } = fakeBrowser();
    const stored = {
      of: `dialog:${JSON.stringify(edit)}`,
      at: 1_000_000_000_000,
      values: {},
      unconfirmed: null,
    };
    storage.setItem('printraft.draft.d-1', JSON.stringify(stored));
    expect(draftStorage.all()).toEqual([['d-1', stored]]);
  });

  it('discards an onboarding draft after joining a shop', () => {
    const { draftStorage, storage, join } = fakeBrowser();
    join('');
    draftStorage.put('d-1', {
      of: 'dialog:{"form":"shop.enter"}',
      at: 1_000_000_000_000,
      values: {},
      unconfirmed: null,
    });
    join('shop-a');
    expect(draftStorage.all()).toEqual([]);
    draftStorage.remove('d-1');
    expect(storage.length).toBe(0);
  });
});

it('does not persist drafts without Web Locks', async () => {
  const draftStorage = createDraftStorage(memoryStorage(), () => 'shop-a');
  const uiStore = createStore<UiState>()(() => ({ ...closed, shop: null, notices: {}, waiting: {} }));
  await persistDrafts({ draftStorage, locks: createWindowLocks(null) }, uiStore, schema);
  uiStore.setState({ dialog: edit, draftId: 'd-1', draft: { values: { note: 'n' }, unconfirmed: null } });
  await Promise.resolve();
  expect(draftStorage.all()).toEqual([]);
});

it('does not open a draft that Escape has set aside', async () => {
  const { open, draftStorage } = fakeBrowser();
  const of = `dialog:${JSON.stringify(edit)}`;
  draftStorage.put('d1', {
    of,
    at: 1_000_000_000_000,
    values: { note: 'dry' },
    unconfirmed: null,
    setAside: true,
  });
  expect([(await open()).shown().dialog, draftStorage.ids()]).toEqual([null, ['d1']]);
});
