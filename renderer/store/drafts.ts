/**
 * Restores form input after a crash, a closed window or a restart. Each open form has its own draft, locked
 * by its page, so two windows never share one. An orphaned draft is opened by the next window or offered in
 * the same form. Cancelling discards a draft; closing the window does not.
 */
import { useEffect, useState } from 'react';
import { z } from 'zod';
import { browserClaims, browserStorage } from './browser.ts';
import { LET_GO_MS } from './claims.ts';
import type { Claims } from './claims.ts';
import { newKey } from './commander.ts';
import { useDesk } from './desk.ts';
import type { Draft, OpenDialog } from './desk.ts';
import { createDraftShelf } from './draft-shelf.ts';
import type { DraftShelf, KeptDraft } from './draft-shelf.ts';
import { dropFiles } from './kept-file.ts';
import { shopHere } from './shop-here.ts';

const text = z.string();
/** The parameters of each dialog. The mapped type keeps this exhaustive. */
const ABOUT: { [F in OpenDialog['form']]: z.ZodRawShape } = {
  'printer.create': {},
  'filament.create': {},
  import: {},
  'spool.create': { filament: text.optional() },
  'job.create': { printer: text.optional(), spool: text.optional() },
  'spool.load': { printer: text, slot: z.int() },
  'job.start': { id: text, printer: text, spool: text },
  'job.fail': { id: text, print: text },
  'job.changeSpool': { id: text, print: text },
  'printer.edit': { id: text },
  'printer.retire': { id: text },
  'filament.edit': { id: text },
  'filament.retire': { id: text },
  'spool.weigh': { id: text },
  'spool.edit': { id: text },
  'spool.move': { id: text },
  'spool.retire': { id: text },
  'spools.move': { ids: z.array(text) },
  'spools.edit': { ids: z.array(text) },
  'spools.retire': { ids: z.array(text) },
  'spools.weigh': { ids: z.array(text) },
  'job.edit': { id: text },
  'job.cancel': { id: text },
  'operator.add': {},
  'shop.invite': {},
  'shop.leave': {},
  'shop.enter': {},
  'member.rename': { id: text },
  'member.find': { id: text },
  'member.replace': { id: text },
  'member.remove': { id: text },
};
const Form = z.object({ form: z.enum(Object.keys(ABOUT) as OpenDialog['form'][]) });

const DIALOG = 'dialog:';
const ofDialog = (dialog: OpenDialog) => DIALOG + JSON.stringify(dialog);

/** Parses a draft's `of` key. Returns null if it is not a valid dialog. */
export function dialogOf(of: string): OpenDialog | null {
  if (!of.startsWith(DIALOG)) return null;
  try {
    const found: unknown = JSON.parse(of.slice(DIALOG.length));
    const { form } = Form.parse(found);
    // The table pairs each form with its parameters, which TypeScript cannot correlate across the union.
    return z.object({ form: z.literal(form), ...ABOUT[form] }).parse(found) as unknown as OpenDialog;
  } catch {
    return null;
  }
}

export type Drafts = Readonly<{ shelf: DraftShelf; claims: Claims }>;

/** Locks and returns the newest orphaned draft that matches. */
async function adopt(
  { shelf, claims }: Drafts,
  wanted: (draft: KeptDraft) => boolean,
): Promise<readonly [id: string, draft: KeptDraft] | null> {
  for (const [id, draft] of shelf.all()) {
    if (claims.has(id) || !wanted(draft) || !(await claims.take(id))) continue;
    // The previous owner may have submitted it in the meantime.
    const still = shelf.all().find(([each]) => each === id);
    if (still) return still;
    claims.release(id);
  }
  return null;
}

const draftOf = ({ of: _, at: __, ...draft }: KeptDraft): Draft => draft;
const isSame = (kept: KeptDraft | undefined, { values, doubt, lost }: Draft) =>
  kept !== undefined &&
  JSON.stringify([kept.values, kept.doubt, kept.lost]) === JSON.stringify([values, doubt, lost]);

type Desk = Pick<typeof useDesk, 'getState' | 'setState' | 'subscribe'>;

/** Starts persisting the open dialog's draft, and restores one left by a closed window. */
export async function keepDialogs(drafts: Drafts, desk: Desk, now: () => number = Date.now): Promise<void> {
  const { shelf, claims } = drafts;
  const put = () => {
    const { dialog, draft, draftId } = desk.getState();
    if (dialog === null || draftId === null || !claims.has(draftId)) return;
    const isEmpty = draft === null || (draft.doubt === null && Object.keys(draft.values).length === 0);
    if (isEmpty) shelf.remove(draftId);
    // Restoring a draft must not update its timestamp.
    else if (!isSame(shelf.all().find(([id]) => id === draftId)?.[1], draft))
      shelf.put(draftId, { of: ofDialog(dialog), at: now(), ...draft });
  };
  const claim = async (id: string, patienceMs = 0) => {
    const isOurs = await claims.take(id, patienceMs);
    if (!isOurs || desk.getState().draftId === id) put();
    else {
      // The dialog was closed while waiting for the lock.
      shelf.remove(id);
      claims.release(id);
    }
    return isOurs;
  };
  desk.subscribe((desk, before) => {
    if (before.draftId !== null && before.draftId !== desk.draftId && claims.has(before.draftId)) {
      shelf.remove(before.draftId);
      claims.release(before.draftId);
    }
    if (desk.draftId !== null && desk.draftId !== before.draftId) void claim(desk.draftId);
    else if (desk.draft !== before.draft) put();
  });

  const { dialog, draftId: own } = desk.getState();
  if (dialog !== null && own === null) {
    // The dialog was opened by an older build without draft ids.
    desk.setState({ draftId: newKey() });
    return;
  }
  if (own !== null) {
    // A duplicated tab leaves the draft to the original and takes a new id.
    if (!(await claim(own, LET_GO_MS)) && desk.getState().draftId === own)
      desk.setState({ draftId: newKey() });
    return;
  }
  const left = await adopt(drafts, ({ of }) => dialogOf(of) !== null);
  if (left === null) return;
  const [id, kept] = left;
  if (desk.getState().dialog === null)
    desk.setState({ dialog: dialogOf(kept.of), draft: draftOf(kept), draftId: id });
  else claims.release(id);
}

const shelf = createDraftShelf(browserStorage(), shopHere);
const here: Drafts = {
  shelf: {
    ...shelf,
    remove(id) {
      shelf.remove(id);
      const left = new Set(shelf.ids());
      void dropFiles((draft) => !left.has(draft));
    },
  },
  claims: browserClaims,
};

/** Runs `persistDrafts` for this window. Call once the shop is known. */
export const startDrafts = (): Promise<void> => keepDialogs(here, useDesk);

export type Offered = Readonly<{ at: number; goOn: () => void; forget: () => void }>;

/** Returns an orphaned draft of the open form and record, if the form was opened empty. */
export function useOffered(): Offered | null {
  const [left, setLeft] = useState<readonly [string, KeptDraft] | null>(null);
  useEffect(() => {
    const { dialog, draft } = useDesk.getState();
    if (dialog === null || draft !== null) return undefined;
    let isOver = false;
    let claimed: string | null = null;
    void adopt(here, ({ of }) => of === ofDialog(dialog)).then((found) => {
      if (found === null) return;
      if (isOver) here.claims.release(found[0]);
      else {
        [claimed] = found;
        setLeft(found);
      }
    });
    return () => {
      isOver = true;
      if (claimed !== null && claimed !== useDesk.getState().draftId) here.claims.release(claimed);
    };
  }, []);
  if (left === null) return null;
  const [id, kept] = left;
  return {
    at: kept.at,
    goOn: () => useDesk.setState({ draft: draftOf(kept), draftId: id }),
    forget() {
      here.shelf.remove(id);
      here.claims.release(id);
      setLeft(null);
    },
  };
}
