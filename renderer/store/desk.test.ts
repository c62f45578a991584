import { beforeEach, expect, it, vi } from 'vitest';
import { memoryStorage } from '../testing/storage.ts';

const session = memoryStorage();

/** Imports a fresh store, as after a page load. */
async function load() {
  vi.resetModules();
  return import('./desk.ts');
}

beforeEach(() => {
  session.clear();
  vi.stubGlobal('sessionStorage', session);
});

const draft = { values: { maker: 'Prusa' }, doubt: null };

it("keeps the open dialog and its draft across a reload", async () => {
  const before = await load();
  before.openDialog({ form: 'printer.create' });
  before.keepDraft(draft);
  const after = await load();
  expect(after.useDesk).not.toBe(before.useDesk);
  expect(after.useDesk.getState()).toMatchObject({ dialog: { form: 'printer.create' }, draft });
});

it("keeps an unconfirmed command and its key across a reload", async () => {
  const doubt = { key: 'key-00000001', command: { type: 'job.start', id: 'J-1' } } as const;
  const before = await load();
  before.openDialog({ form: 'job.edit', id: 'J-1' });
  before.keepDraft({ ...draft, doubt });
  expect((await load()).useDesk.getState().draft?.doubt).toEqual(doubt);
});

it("opens a dialog with no draft and discards the draft on close", async () => {
  const { useDesk, openDialog, closeDialog, keepDraft } = await load();
  openDialog({ form: 'printer.create' });
  keepDraft(draft);
  openDialog({ form: 'filament.create' });
  expect(useDesk.getState().draft).toBeNull();
  keepDraft(draft);
  closeDialog();
  expect(useDesk.getState()).toMatchObject({ dialog: null, draft: null });
  expect((await load()).useDesk.getState()).toMatchObject({ dialog: null, draft: null });
});

it("keeps notices per scope and drops them on reload", async () => {
  const { useDesk, setNotice } = await load();
  setNotice('job:J-1', { text: 'MK4S-1 is still printing J-2.', doubt: null });
  setNotice('page', { text: 'Not saved.', doubt: null });
  setNotice('page', null);
  expect(useDesk.getState().notices['job:J-1']?.text).toContain('J-2');
  expect(useDesk.getState().notices.page).toBeUndefined();
  expect((await load()).useDesk.getState().notices).toEqual({});
});

it("gives each opened dialog a unique draft id that survives a reload", async () => {
  const { useDesk, openDialog, closeDialog } = await load();
  openDialog({ form: 'printer.create' });
  const first = useDesk.getState().draftId;
  expect(first).toMatch(/^[0-9a-f]{32}$/);
  expect((await load()).useDesk.getState().draftId).toBe(first);
  openDialog({ form: 'printer.create' });
  expect(useDesk.getState().draftId).not.toBe(first);
  closeDialog();
  expect(useDesk.getState().draftId).toBeNull();
});
