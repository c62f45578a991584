/**
 * What this window is doing: the open dialog, what was typed, and what became of actions. Dialog and
 * drafts outlive a reload of the page (another build) here, and the window in `drafts.ts`.
 */
import { create } from 'zustand';
import { persist, createJSONStorage } from 'zustand/middleware';
import type { CommandInput } from '../../shared/domain/commands.ts';
import { newKey } from './commander.ts';

/** Every form that there is: what is typed into one is kept as its draft. */
export type OpenDialog =
  | Readonly<{ form: 'printer.create' | 'filament.create' | 'import' }>
  /** Not about records: who works here, who belongs to the shop, and (a page, no dialog) how to get into one. */
  | Readonly<{ form: 'operator.add' | 'shop.invite' | 'shop.leave' | 'shop.enter' }>
  | Readonly<{ form: 'spool.create'; filament?: string }>
  | Readonly<{ form: 'job.create'; printer?: string; spool?: string }>
  | Readonly<{
      form: 'spools.move' | 'spools.edit' | 'spools.retire' | 'spools.weigh';
      ids: readonly string[];
    }>
  | Readonly<{ form: 'spool.load'; printer: string; slot: number }>
  | Readonly<{ form: 'job.start'; id: string; printer: string; spool: string }>
  | Readonly<{ form: 'job.fail' | 'job.changeSpool'; id: string; print: string }>
  | Readonly<{
      form:
        | 'printer.edit'
        | 'printer.retire'
        | 'filament.edit'
        | 'filament.retire'
        | 'spool.weigh'
        | 'spool.edit'
        | 'spool.move'
        | 'spool.retire'
        | 'job.edit'
        | 'job.cancel'
        | 'member.rename'
        | 'member.find'
        | 'member.replace'
        | 'member.remove';
      id: string;
    }>;

/** A command whose outcome is not known; sent again it tells. */
export type Doubt = Readonly<{ key: string; command: CommandInput }>;

/** `values` are what differs from what the form holds at first. */
export type Draft = Readonly<{
  values: Readonly<Record<string, string>>;
  doubt: Doubt | null;
  /** It was sent, and it is too late to ask what became of that. */
  lost?: true;
}>;

/** What became of an action, beside the thing that it was for. */
export type Notice = Readonly<{
  text: string;
  doubt: Doubt | null;
  /** Activities that may have been taken back; done again that tells. */
  undo?: readonly string[];
}>;

/** Whether it can be asked what became of it: no message takes the place of that for good. */
const isOpen = ({ doubt, undo = [] }: Notice): boolean => doubt !== null || undo.length > 0;
/** Whether that is a later word on the same doubt. */
const isSame = (said: Notice, { doubt, undo = [] }: Notice): boolean =>
  said.doubt !== null ? said.doubt.key === doubt?.key : said.undo?.some((id) => undo.includes(id)) === true;

export type Desk = Readonly<{
  dialog: OpenDialog | null;
  /** What is typed in the open dialog, and what became of it. */
  draft: Draft | null;
  /** Under which it is kept where it outlives the window. */
  draftId: string | null;
  /** In which shop all of this is, by its id; empty: in none; null: not known yet. */
  shop: string | null;
  /** By scope: `printer:MK4S-1`, `job:J-0042`, or `page`. */
  notices: Readonly<Partial<Record<string, Notice>>>;
  /** What is said there after that, one after the other. */
  waiting: Readonly<Partial<Record<string, readonly Notice[]>>>;
}>;

export const useDesk = create<Desk>()(
  persist<Desk, [], [], Pick<Desk, 'dialog' | 'draft' | 'draftId' | 'shop'>>(
    () => ({ dialog: null, draft: null, draftId: null, shop: null, notices: {}, waiting: {} }),
    {
      name: 'printraft.desk',
      version: 1,
      storage: createJSONStorage(() => sessionStorage),
      partialize: ({ dialog, draft, draftId, shop }) => ({ dialog, draft, draftId, shop }),
    },
  ),
);

export function openDialog(dialog: OpenDialog): void {
  useDesk.setState({ dialog, draft: null, draftId: newKey() });
}

/** Closes the dialog and forgets what was typed in it. */
export function closeDialog(): void {
  useDesk.setState({ dialog: null, draft: null, draftId: null });
}

export function keepDraft(draft: Draft): void {
  try {
    useDesk.setState({ draft });
  } catch (cause) {
    if (!(cause instanceof DOMException)) throw cause;
    // More than a page may keep through a reload: this window has it all the same.
  }
}

/**
 * Says it there, or, with null, what waits to be said there. A doubt that stands there already is said again when this
 * was read: nothing that may have happened is lost under a message.
 */
export function setNotice(scope: string, notice: Notice | null): void {
  useDesk.setState(({ notices, waiting }) => {
    const [said, others] = [notices[scope], waiting[scope] ?? []];
    if (notice === null) {
      const [next, ...rest] = others;
      return { notices: { ...notices, [scope]: next }, waiting: { ...waiting, [scope]: rest } };
    }
    const stays = said !== undefined && isOpen(said) && !isSame(said, notice);
    return {
      notices: { ...notices, [scope]: notice },
      waiting: { ...waiting, [scope]: stays ? [said, ...others] : others },
    };
  });
}

/**
 * `setNotice` for the outcome of what begins now: says nothing if this is another shop by then, where its records would
 * be taken for other ones, and its doubt would be carried out.
 */
export function noticesFromNow(): typeof setNotice {
  const { shop } = useDesk.getState();
  return (scope, notice) => {
    if (useDesk.getState().shop === shop) setNotice(scope, notice);
  };
}

/** Says it there once all that is said there by now was read. */
export function queueNotice(scope: string, notice: Notice): void {
  const { notices, waiting } = useDesk.getState();
  if (notices[scope] === undefined) setNotice(scope, notice);
  else useDesk.setState({ waiting: { ...waiting, [scope]: [...(waiting[scope] ?? []), notice] } });
}

/** What is said there is old by now, unless it is in doubt. */
export function clearMessage(scope: string): void {
  const said = useDesk.getState().notices[scope];
  if (said !== undefined && !isOpen(said)) setNotice(scope, null);
}
