import { describe, expect, it } from 'vitest';
import { createStore } from 'zustand';
import { sharedLocks } from '../testing/locks.ts';
import { memoryStorage } from '../testing/storage.ts';
import { createClaims } from './claims.ts';
import type { Desk, OpenDialog } from './desk.ts';
import { createDraftShelf } from './draft-shelf.ts';
import { dialogOf, keepDialogs } from './drafts.ts';

const DAY_MS = 86_400_000;
const edit: OpenDialog = { form: 'spool.edit', id: 'S-1' };
const closed = { dialog: null, draft: null, draftId: null };

/** A browser with one store for all its windows of a workstation. */
function browser() {
  const storage = memoryStorage();
  const locks = sharedLocks();
  let time = 1_000_000_000_000;
  let shop: string | null = 'shop-a';
  const shelf = createDraftShelf(
    storage,
    () => shop,
    () => time,
  );
  /** @param session what the window kept for itself, as through a crash of its page */
  const open = async (session: Partial<Desk> = {}) => {
    const own = locks();
    const desk = createStore<Desk>()(() => ({ ...closed, shop: null, notices: {}, waiting: {}, ...session }));
    const claims = createClaims(own);
    const started = keepDialogs({ shelf, claims }, desk, () => time);
    // A page that waits for another to go need not be waited for.
    await Promise.race([started, new Promise((resolve) => setTimeout(resolve, 20))]);
    return {
      begin: async (dialog: OpenDialog, id: string) => {
        desk.setState({ dialog, draft: null, draftId: id });
        await new Promise((resolve) => setTimeout(resolve, 0));
      },
      type: (values: Record<string, string>) => desk.setState({ draft: { values, doubt: null } }),
      cancel: () => desk.setState(closed),
      shown: () => desk.getState(),
      session: () => desk.getState(),
      /** It is closed, or its page crashed: nobody is asked. */
      end: () => own.end(),
      started,
    };
  };
  const pass = (ms: number) => (time += ms);
  const join = (other: string | null) => (shop = other);
  return { open, shelf, storage, pass, join };
}

describe('what is typed in a dialog', () => {
  it('is there when the window is opened again, with the dialog', async () => {
    const { open } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'half a thought' });
    window.end();
    const again = await open();
    expect(again.shown()).toMatchObject({ dialog: edit, draft: { values: { note: 'half a thought' } } });
  });

  it('is gone when the dialog was closed, which is what cancelling and sending do', async () => {
    const { open, shelf } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'never mind' });
    window.cancel();
    expect(shelf.all()).toEqual([]);
    window.end();
    expect((await open()).shown().dialog).toBeNull();
  });

  it('is not kept where nothing is typed, or all of it was taken back', async () => {
    const { open, shelf } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    expect(shelf.all()).toEqual([]);
    window.type({ note: 'x' });
    expect(shelf.all()).toHaveLength(1);
    window.type({});
    expect(shelf.all()).toEqual([]);
  });

  it('stays with the window whose page crashed, although the crashed one lets go late', async () => {
    const { open, shelf } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'half' });
    const again = await open(window.session());
    expect(again.shown()).toMatchObject({ dialog: edit, draftId: 'd-1' });
    window.end();
    await again.started;
    again.type({ note: 'whole' });
    expect(shelf.all()).toMatchObject([['d-1', { values: { note: 'whole' } }]]);
  });
});

it('a dialog that is closed before its draft is had leaves nothing', async () => {
  const { open, shelf } = browser();
  const window = await open();
  await window.begin(edit, 'd-1');
  window.type({ note: 'half' });
  const again = await open(window.session());
  again.cancel();
  window.end();
  await again.started;
  expect(shelf.all()).toEqual([]);
});

describe('two windows side by side', () => {
  it('have a draft each of the same form, and neither writes over the other', async () => {
    const { open, shelf } = browser();
    const [one, other] = [await open(), await open()];
    await one.begin(edit, 'd-1');
    one.type({ note: 'one' });
    await other.begin(edit, 'd-2');
    other.type({ note: 'other' });
    one.type({ note: 'one more' });
    expect(new Map(shelf.all().map(([id, { values }]) => [id, values.note]))).toEqual(
      new Map([
        ['d-1', 'one more'],
        ['d-2', 'other'],
      ]),
    );
  });

  it('do not open what the other one has open', async () => {
    const { open } = browser();
    const one = await open();
    await one.begin(edit, 'd-1');
    one.type({ note: 'mine' });
    expect((await open()).shown().dialog).toBeNull();
    one.end();
    const third = await open();
    expect(third.shown().draft?.values).toEqual({ note: 'mine' });
    expect((await open()).shown().dialog).toBeNull();
  });

  it('of which one is a copy of the other: the copy goes on under a name of its own', async () => {
    const { open, shelf } = browser();
    const one = await open();
    await one.begin(edit, 'd-1');
    one.type({ note: 'mine' });
    const copy = await open(one.session());
    await copy.started;
    expect(copy.shown().draftId).not.toBe('d-1');
    copy.type({ note: 'copied' });
    copy.cancel();
    expect(shelf.all()).toMatchObject([['d-1', { values: { note: 'mine' } }]]);
  });
});

describe('what is kept', () => {
  const kept = {
    of: `dialog:${JSON.stringify(edit)}`,
    at: 1_000_000_000_000,
    values: { note: 'n' },
    doubt: null,
  };

  it('is dropped after a week', async () => {
    const { open, shelf, pass } = browser();
    shelf.put('d-1', kept);
    pass(7 * DAY_MS - 1);
    expect(shelf.all()).toHaveLength(1);
    pass(1);
    expect((await open()).shown().dialog).toBeNull();
    expect(shelf.all()).toEqual([]);
  });

  it.each(['', 'null', '{', '{"of":"x"}', '[]', JSON.stringify({ ...kept, values: { note: 1 } })])(
    'and cannot be read is passed over: %s',
    async (text) => {
      const { open, storage, shelf } = browser();
      storage.setItem('printraft.draft.d-1', text);
      storage.setItem('printraft.theme', 'dark');
      expect((await open()).shown().dialog).toBeNull();
      expect(shelf.all()).toEqual([]);
      expect(storage.getItem('printraft.theme')).toBe('dark');
    },
  );

  it('has a command in doubt as it was sent, and no command that is none', () => {
    const { shelf } = browser();
    const doubt = { key: 'key-1', command: { type: 'job.start', id: 'J-1' } } as const;
    shelf.put('d-1', { ...kept, doubt });
    shelf.put('d-2', { ...kept, doubt: { key: 'key-2', command: { type: 'job.nothing' } as never } });
    expect(shelf.all()).toEqual([['d-1', { ...kept, doubt }]]);
  });

  it('does not get younger by being found again', async () => {
    const { open, shelf, pass } = browser();
    shelf.put('d-1', kept);
    pass(DAY_MS);
    const window = await open();
    expect(window.shown().dialog).toEqual(edit);
    expect(shelf.all()[0]?.[1].at).toBe(kept.at);
    window.type({ note: 'more' });
    expect(shelf.all()[0]?.[1].at).toBe(kept.at + DAY_MS);
  });

  it('is not asked about once the shop may have forgotten it, as it would be done again', async () => {
    const { open, shelf, pass } = browser();
    const doubt = { key: 'key-1', command: { type: 'spool.edit', id: 'S-1', note: 'n' } } as const;
    shelf.put('d-1', { ...kept, doubt });
    pass(DAY_MS / 2 - 1);
    const window = await open();
    expect(window.shown().draft).toMatchObject({ doubt });
    window.end();
    pass(1);
    expect((await open()).shown().draft).toEqual({ values: { note: 'n' }, doubt: null, lost: true });
  });

  it.each([
    ['1 hour', DAY_MS / 24],
    ['a month', 30 * DAY_MS],
  ])('is there after the clock was set back by %s, and for a week from then on', async (_, back) => {
    const { open, shelf, pass } = browser();
    shelf.put('d-1', kept);
    pass(-back);
    const window = await open();
    expect(window.shown().draft).toMatchObject({ values: kept.values });
    window.end();
    pass(8 * DAY_MS);
    expect((await open()).shown().dialog).toBeNull();
  });

  it('tells nothing of how long ago it was sent where the clock was set back by days: it is not asked about', () => {
    const { shelf, pass } = browser();
    const doubt = { key: 'key-1', command: { type: 'spool.edit', id: 'S-1', note: 'n' } } as const;
    shelf.put('d-1', { ...kept, doubt });
    pass(-2 * DAY_MS);
    expect(shelf.all()[0]?.[1]).toMatchObject({ values: kept.values, doubt: null, lost: true });
  });

  it('is not much, and what is left out is the oldest', () => {
    const { shelf } = browser();
    for (let n = 0; n < 40; n += 1) shelf.put(`d-${n}`, { ...kept, at: kept.at + n });
    expect(shelf.all().map(([id]) => id)).toEqual(Array.from({ length: 24 }, (_, n) => `d-${39 - n}`));
    shelf.put('large', { ...kept, values: { note: 'x'.repeat(40_000) } });
    expect(shelf.all().map(([id]) => id)).not.toContain('large');
  });

  it('tells that it was sent also where what was sent is too long to be kept', () => {
    const { shelf } = browser();
    const printer = { type: 'printer.create', maker: 'Bambu Lab', model: 'X1C' } as const;
    const command = { type: 'batch', commands: Array.from({ length: 600 }, () => printer) } as const;
    shelf.put('d-1', kept);
    shelf.put('d-1', { ...kept, doubt: { key: 'k', command } });
    expect(shelf.all()[0]?.[1]).toMatchObject({ doubt: null, lost: true });
  });

  it('is nothing that lets somebody in', () => {
    const { shelf, storage } = browser();
    shelf.put('d-1', { ...kept, values: { name: 'Laser-PC', invitation: 'ABCD', deviceToken: 'xyz' } });
    expect(storage.getItem('printraft.draft.d-1')).not.toMatch(/ABCD|xyz/);
    expect(shelf.all()[0]?.[1].values).toEqual({ name: 'Laser-PC' });
  });

  it('is of a dialog that there is, about what it is about', () => {
    expect(dialogOf(kept.of)).toEqual(edit);
    for (const of of [
      'form:x',
      'dialog:',
      'dialog:{"form":"spool.edit"}',
      'dialog:{"form":"nothing","id":"S-1"}',
    ])
      expect(dialogOf(of)).toBeNull();
  });
});

describe('what was typed in one shop', () => {
  it('opens in no other one, and is there when this is the shop again', async () => {
    const { open, shelf, join } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'of the other spool S-1' });
    join('shop-b');
    // As a window does that finds itself in another shop.
    window.cancel();
    expect(shelf.all()).toEqual([]);
    const there = await open();
    expect(there.shown().dialog).toBeNull();
    there.end();
    join('shop-a');
    expect((await open()).shown()).toMatchObject({
      dialog: edit,
      draft: { values: { note: 'of the other spool S-1' } },
    });
  });

  it('is shown nowhere while nobody knows which shop this is', async () => {
    const { shelf, open, join } = browser();
    const window = await open();
    await window.begin(edit, 'd-1');
    window.type({ note: 'n' });
    join(null);
    expect(shelf.all()).toEqual([]);
  });

  it('is taken as of this shop where an older program did not say', () => {
    const { shelf, storage } = browser();
    const kept = { of: `dialog:${JSON.stringify(edit)}`, at: 1_000_000_000_000, values: {}, doubt: null };
    storage.setItem('printraft.draft.d-1', JSON.stringify(kept));
    expect(shelf.all()).toEqual([['d-1', kept]]);
  });

  it('to get into it is of no use there', () => {
    const { shelf, storage, join } = browser();
    join('');
    shelf.put('d-1', { of: 'dialog:{"form":"shop.enter"}', at: 1_000_000_000_000, values: {}, doubt: null });
    join('shop-a');
    expect(shelf.all()).toEqual([]);
    shelf.remove('d-1');
    expect(storage.length).toBe(0);
  });
});

it('where a browser has no locks a window keeps to itself', async () => {
  const shelf = createDraftShelf(memoryStorage(), () => 'shop-a');
  const desk = createStore<Desk>()(() => ({ ...closed, shop: null, notices: {}, waiting: {} }));
  await keepDialogs({ shelf, claims: createClaims(null) }, desk);
  desk.setState({ dialog: edit, draftId: 'd-1', draft: { values: { note: 'n' }, doubt: null } });
  await Promise.resolve();
  expect(shelf.all()).toEqual([]);
});
