import { beforeEach, expect, it, vi } from 'vitest';
import { memoryStorage } from '../test/support/memory-storage.ts';

const session = memoryStorage();

/** Imports a fresh store, as after a page load. */
async function load() {
  vi.resetModules();
  return import('./ui-store.ts');
}

beforeEach(() => {
  session.clear();
  vi.stubGlobal('sessionStorage', session);
});

const draft = { values: { maker: 'Prusa' }, unconfirmed: null };

it('keeps the open dialog and its draft across a reload', async () => {
  const before = await load();
  before.openDialog({ form: 'printer.create' });
  before.saveDraft(draft);
  const after = await load();
  expect(after.useUiStore).not.toBe(before.useUiStore);
  expect(after.useUiStore.getState()).toMatchObject({ dialog: { form: 'printer.create' }, draft });
});

it('keeps an unconfirmed command and its key across a reload', async () => {
  const unconfirmed = { key: 'key-00000001', command: { type: 'job.start', id: 'J-1' } } as const;
  const before = await load();
  before.openDialog({ form: 'job.edit', id: 'J-1' });
  before.saveDraft({ ...draft, unconfirmed });
  expect((await load()).useUiStore.getState().draft?.unconfirmed).toEqual(unconfirmed);
});

it('opens a dialog with no draft and discards the draft on close', async () => {
  const { useUiStore: useUiStore, openDialog, closeDialog, saveDraft: saveDraft } = await load();
  openDialog({ form: 'printer.create' });
  saveDraft(draft);
  openDialog({ form: 'spool.create' });
  expect(useUiStore.getState().draft).toBeNull();
  saveDraft(draft);
  closeDialog();
  expect(useUiStore.getState()).toMatchObject({ dialog: null, draft: null });
  expect((await load()).useUiStore.getState()).toMatchObject({ dialog: null, draft: null });
});

it('keeps notices per scope and drops them on reload', async () => {
  const { useUiStore: useUiStore, setNotice } = await load();
  setNotice('job:J-1', { text: 'MK4S-1 is still printing J-2.', unconfirmed: null });
  setNotice('page', { text: 'Not saved.', unconfirmed: null });
  setNotice('page', null);
  expect(useUiStore.getState().notices['job:J-1']?.text).toContain('J-2');
  expect(useUiStore.getState().notices.page).toBeUndefined();
  expect((await load()).useUiStore.getState().notices).toEqual({});
});

it('gives each opened dialog a unique draft id that survives a reload', async () => {
  const { useUiStore: useUiStore, openDialog, closeDialog } = await load();
  openDialog({ form: 'printer.create' });
  const first = useUiStore.getState().draftId;
  expect(first).toMatch(/^[0-9a-f]{32}$/);
  expect((await load()).useUiStore.getState().draftId).toBe(first);
  openDialog({ form: 'printer.create' });
  expect(useUiStore.getState().draftId).not.toBe(first);
  closeDialog();
  expect(useUiStore.getState().draftId).toBeNull();
});
