/**
 * Restores form input after a crash, a closed window or a restart. Each open form has its own draft, locked
 * by its page, so two windows never share one. An orphaned draft is opened by the next window or offered in
 * the same form. A form's Close button discards its draft; Escape and closing the window do not.
 */
import { useEffect, useState } from 'react';
import type { z } from 'zod';
import { windowLocks, browserStorage } from '../../lib/browser.ts';
import { LOCK_RELEASE_GRACE_MS, type WindowLocks } from '../../lib/window-locks.ts';
import { newKey } from '../commands/command-client.ts';
import { type Draft, type OpenDialog, useUiStore } from '../ui-store.ts';
import { createDraftStorage, type DraftStorage, type StoredDraft } from './draft-storage.ts';
import { deleteDraftFiles } from './draft-files.ts';
import { getCurrentShopId } from '../current-shop.ts';

const DIALOG_PREFIX = 'dialog:';
const toDialogKey = (dialog: OpenDialog) => DIALOG_PREFIX + JSON.stringify(dialog);

/** Parses a draft's `of` key. Returns null if it is not a valid dialog. */
function parseDialogKey(of: string, schema: z.ZodType<OpenDialog>): OpenDialog | null {
  if (!of.startsWith(DIALOG_PREFIX)) return null;
  try {
    return schema.parse(JSON.parse(of.slice(DIALOG_PREFIX.length)));
  } catch {
    return null;
  }
}

export type DraftDeps = Readonly<{ draftStorage: DraftStorage; locks: WindowLocks }>;

/** Locks and returns the newest orphaned draft that matches. */
async function adopt(
  { draftStorage, locks }: DraftDeps,
  matches: (draft: StoredDraft) => boolean,
): Promise<readonly [id: string, draft: StoredDraft] | null> {
  for (const [id, draft] of draftStorage.all()) {
    if (locks.has(id) || !matches(draft) || !(await locks.acquire(id))) continue;
    // The previous owner may have submitted it in the meantime.
    const current = draftStorage.all().find(([storedId]) => storedId === id);
    if (current) return current;
    locks.release(id);
  }
  return null;
}

const draftOf = ({ of: _, at: __, setAside: ___, ...draft }: StoredDraft): Draft => draft;
const isSame = (stored: StoredDraft | undefined, { values, unconfirmed, lost }: Draft) =>
  stored !== undefined &&
  JSON.stringify([stored.values, stored.unconfirmed, stored.lost]) ===
    JSON.stringify([values, unconfirmed, lost]);

type UiStore = Pick<typeof useUiStore, 'getState' | 'setState' | 'subscribe'>;

/** Starts persisting the open dialog's draft, and restores one left by a closed window if `schema` accepts its dialog. */
export async function persistDrafts(
  drafts: DraftDeps,
  ui: UiStore,
  schema: z.ZodType<OpenDialog>,
  now: () => number = Date.now,
): Promise<void> {
  const { draftStorage, locks } = drafts;
  const put = () => {
    const { dialog, draft, draftId } = ui.getState();
    if (dialog === null || draftId === null || !locks.has(draftId)) return;
    const isEmpty = draft === null || (draft.unconfirmed === null && Object.keys(draft.values).length === 0);
    if (isEmpty) draftStorage.remove(draftId);
    // Restoring a draft must not update its timestamp.
    else if (!isSame(draftStorage.all().find(([id]) => id === draftId)?.[1], draft))
      draftStorage.put(draftId, { of: toDialogKey(dialog), at: now(), ...draft });
  };
  const claim = async (id: string, timeoutMs = 0) => {
    const acquired = await locks.acquire(id, timeoutMs);
    if (!acquired || ui.getState().draftId === id) put();
    else {
      // The dialog was closed while waiting for the lock.
      draftStorage.remove(id);
      locks.release(id);
    }
    return acquired;
  };
  ui.subscribe((ui, before) => {
    if (before.draftId !== null && before.draftId !== ui.draftId && locks.has(before.draftId)) {
      draftStorage.remove(before.draftId);
      locks.release(before.draftId);
    }
    if (ui.draftId !== null && ui.draftId !== before.draftId) void claim(ui.draftId);
    else if (ui.draft !== before.draft) put();
  });

  const { dialog, draftId: ownId } = ui.getState();
  if (dialog !== null && ownId === null) {
    // The dialog was opened by an older build without draft ids.
    ui.setState({ draftId: newKey() });
    return;
  }
  if (ownId !== null) {
    // A duplicated tab leaves the draft to the original and takes a new id.
    if (!(await claim(ownId, LOCK_RELEASE_GRACE_MS)) && ui.getState().draftId === ownId)
      ui.setState({ draftId: newKey() });
    return;
  }
  const orphan = await adopt(drafts, ({ of, setAside }) => !setAside && parseDialogKey(of, schema) !== null);
  if (orphan === null) return;
  const [id, stored] = orphan;
  if (ui.getState().dialog === null)
    ui.setState({ dialog: parseDialogKey(stored.of, schema), draft: draftOf(stored), draftId: id });
  else locks.release(id);
}

const draftStorage = createDraftStorage(browserStorage(), getCurrentShopId);
const windowDrafts: DraftDeps = {
  draftStorage: {
    ...draftStorage,
    remove(id) {
      draftStorage.remove(id);
      const orphan = new Set(draftStorage.ids());
      void deleteDraftFiles((draft) => !orphan.has(draft));
    },
  },
  locks: windowLocks,
};

let dialogSchema: z.ZodType<OpenDialog> | null = null;
const dialogOf = (of: string) => dialogSchema && parseDialogKey(of, dialogSchema);

/** Runs `persistDrafts` for this window. Call once the shop is known. */
export function startDrafts(schema: z.ZodType<OpenDialog>): Promise<void> {
  dialogSchema = schema;
  return persistDrafts(windowDrafts, useUiStore, schema);
}

/** Keeps a copy of the open form's input, which outlasts the form. Input that has been sent is followed up by a notice. */
export function setDraftAside(): void {
  const { dialog, draft } = useUiStore.getState();
  if (dialog === null || draft?.unconfirmed !== null || Object.keys(draft.values).length === 0) return;
  draftStorage.put(newKey(), { ...draft, of: toDialogKey(dialog), at: Date.now(), setAside: true });
}

/** An empty form also offers the drafts that began with something in it, such as an order for dropped files. */
function isDraftFor(dialog: OpenDialog, { of }: StoredDraft): boolean {
  return (
    of === toDialogKey(dialog) || (Object.keys(dialog).length === 1 && dialogOf(of)?.form === dialog.form)
  );
}

export type RecoverableDraft = Readonly<{ at: number; restore: () => void; discard: () => void }>;

/** Returns an orphaned draft of the open form and record, if the form was opened empty. */
export function useRecoverableDraft(): RecoverableDraft | null {
  const [orphan, setOrphan] = useState<readonly [string, StoredDraft] | null>(null);
  useEffect(() => {
    const { dialog, draft } = useUiStore.getState();
    if (dialog === null || draft !== null) return undefined;
    let cancelled = false;
    let claimed: string | null = null;
    void adopt(windowDrafts, (stored) => isDraftFor(dialog, stored)).then((found) => {
      if (found === null) return;
      if (cancelled) windowDrafts.locks.release(found[0]);
      else {
        [claimed] = found;
        setOrphan(found);
      }
    });
    return () => {
      cancelled = true;
      if (claimed !== null && claimed !== useUiStore.getState().draftId) windowDrafts.locks.release(claimed);
    };
  }, []);
  if (orphan === null) return null;
  const [id, stored] = orphan;
  return {
    at: stored.at,
    restore: () =>
      useUiStore.setState(({ dialog }) => ({
        dialog: dialogOf(stored.of) ?? dialog,
        draft: draftOf(stored),
        draftId: id,
      })),
    discard() {
      windowDrafts.draftStorage.remove(id);
      windowDrafts.locks.release(id);
      setOrphan(null);
    },
  };
}
