/**
 * Per-window UI state: the open dialog, its draft, and notices. The dialog and draft survive a reload in
 * session storage; the draft manager also keeps them after the window closes.
 */
import type { z } from 'zod';
import { create } from 'zustand';
import { persist, createJSONStorage } from 'zustand/middleware';
import type { CommandInput } from '#shared/domain/commands.ts';
import { newKey } from './commands/command-client.ts';

/** `shell/dialogs.tsx` adds `dialogs` to this interface, because the store imports no feature. */
// oxlint-disable-next-line typescript/no-empty-object-type -- It is augmented.
export interface DialogRegistry {}

type DialogsOf<D extends Record<string, { params: z.ZodRawShape }>> = {
  [F in keyof D & string]: Readonly<z.output<z.ZodObject<{ form: z.ZodLiteral<F> } & D[F]['params']>>>;
}[keyof D & string];

/** A form and its parameters. Its input is saved as a draft, except for a printer's connection. */
export type OpenDialog = DialogsOf<DialogRegistry['dialogs']>;

/** A command with an unknown outcome. Resending it with its key reveals the outcome. */
export type UnconfirmedCommand = Readonly<{ key: string; command: CommandInput }>;

/** `values` holds only the fields that differ from the form's initial values. */
export type Draft = Readonly<{
  values: Readonly<Record<string, string>>;
  unconfirmed: UnconfirmedCommand | null;
  /** The draft was submitted too long ago to look up the outcome. */
  lost?: true;
}>;

/** The outcome of an action, shown next to the record it concerns. */
export type Notice = Readonly<{
  text: string;
  unconfirmed: UnconfirmedCommand | null;
  /** Activities whose undo has an unknown outcome and can be retried. */
  undo?: readonly string[];
}>;

/** Whether the notice offers a retry. Other notices never permanently replace such a notice. */
const isUnconfirmed = ({ unconfirmed, undo = [] }: Notice): boolean =>
  unconfirmed !== null || undo.length > 0;
/** Whether both notices concern the same unconfirmed command. */
const isSameCommand = (current: Notice, { unconfirmed, undo = [] }: Notice): boolean =>
  current.unconfirmed !== null
    ? current.unconfirmed.key === unconfirmed?.key
    : current.undo?.some((id) => undo.includes(id)) === true;

export type UiState = Readonly<{
  dialog: OpenDialog | null;
  /** The open dialog's input and submission state. */
  draft: Draft | null;
  /** The id under which the draft is persisted. */
  draftId: string | null;
  /** Id of the shop this state belongs to: empty if there is none, null if not yet known. */
  shop: string | null;
  /** The visible notices, by scope: `printer:MK4S-1`, `job:J-0042`, or `page`. */
  notices: Readonly<Partial<Record<string, Notice>>>;
  /** Queued notices by scope, in display order. */
  waiting: Readonly<Partial<Record<string, readonly Notice[]>>>;
}>;

export const useUiStore = create<UiState>()(
  persist<UiState, [], [], Pick<UiState, 'dialog' | 'draft' | 'draftId' | 'shop'>>(
    () => ({ dialog: null, draft: null, draftId: null, shop: null, notices: {}, waiting: {} }),
    {
      name: 'printraft.ui',
      version: 1,
      storage: createJSONStorage(() => sessionStorage),
      partialize: ({ dialog, draft, draftId, shop }) => ({ dialog, draft, draftId, shop }),
    },
  ),
);

export function openDialog(dialog: OpenDialog): void {
  useUiStore.setState({ dialog, draft: null, draftId: newKey() });
}

/** Closes the dialog and discards its draft. */
export function closeDialog(): void {
  useUiStore.setState({ dialog: null, draft: null, draftId: null });
}

/** If another dialog has taken the place of this one, opens it again once that closes. */
export function reopenAfterwards(dialog: OpenDialog, draft: Draft | null = null): void {
  const other = useUiStore.getState().dialog;
  if (other?.form === dialog.form) return;
  const stop = useUiStore.subscribe((ui) => {
    if (ui.dialog === other) return;
    stop();
    if (ui.dialog === null) useUiStore.setState({ dialog, draft, draftId: newKey() });
  });
}

export function saveDraft(draft: Draft): void {
  try {
    useUiStore.setState({ draft });
  } catch (cause) {
    if (!(cause instanceof DOMException)) throw cause;
    // Storage quota exceeded. The draft is still in memory.
  }
}

/**
 * Shows a notice at `scope`, or the next queued one if `notice` is null. A displaced unconfirmed notice is
 * queued again so that it is not lost.
 */
export function setNotice(scope: string, notice: Notice | null): void {
  useUiStore.setState(({ notices, waiting }) => {
    const current = notices[scope];
    const queued = waiting[scope] ?? [];
    if (notice === null) {
      const [next, ...rest] = queued;
      return { notices: { ...notices, [scope]: next }, waiting: { ...waiting, [scope]: rest } };
    }
    const requeue = current !== undefined && isUnconfirmed(current) && !isSameCommand(current, notice);
    return {
      notices: { ...notices, [scope]: notice },
      waiting: { ...waiting, [scope]: requeue ? [current, ...queued] : queued },
    };
  });
}

/**
 * Returns a `setNotice` that does nothing once the shop has changed. In another shop the ids would refer to
 * different records, and a retry would apply the command there.
 */
export function createShopNotifier(): typeof setNotice {
  const { shop } = useUiStore.getState();
  return (scope, notice) => {
    if (useUiStore.getState().shop === shop) setNotice(scope, notice);
  };
}

/** Shows the notice once the earlier ones at `scope` have been dismissed. */
export function queueNotice(scope: string, notice: Notice): void {
  const { notices, waiting } = useUiStore.getState();
  if (notices[scope] === undefined) setNotice(scope, notice);
  else useUiStore.setState({ waiting: { ...waiting, [scope]: [...(waiting[scope] ?? []), notice] } });
}

/** Shows a notice that offers no retry. */
export function showMessage(scope: string, text: string): void {
  setNotice(scope, { text, unconfirmed: null });
}

/** Clears the notice at `scope` unless it is unconfirmed. */
export function clearMessage(scope: string): void {
  const current = useUiStore.getState().notices[scope];
  if (current !== undefined && !isUnconfirmed(current)) setNotice(scope, null);
}
