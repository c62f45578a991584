import { useEffect, useRef } from 'react';
import { PAGE_ACTIONS, type PageActionId, requirementOf } from '#shared/contract/actions.ts';
import { getBridge } from '../net/bridge.ts';
import { closeOverlay, useOverlay } from './overlay-store.ts';
import { useSingleKeys } from './single-keys-store.ts';
import { listenForScans } from '../features/labels/scanner.ts';
import { matchShortcut, type PendingSequence, type ShortcutContext } from './match-shortcut.ts';
import { OVERLAY_SELECTOR, useMenuActionHandler } from './use-menu-action-handler.ts';
import { useAllows } from '../store/access/auth-store.ts';

/** The platform determines the modifier keys and which shortcuts a browser reserves. */
export const KEYBOARD = {
  isMac: navigator.platform.startsWith('Mac'),
  inApp: getBridge(window) !== null,
} as const;

const FIELDS =
  'input:not([type=checkbox], [type=radio], [type=button]), textarea, select, [contenteditable=true]';

const keyCountOf = (action: PageActionId) =>
  PAGE_ACTIONS.find(({ id }) => id === action)?.keys?.split(' ').length ?? 1;

/** Runs actions triggered by keyboard shortcuts, the desktop menu or a scanner. */
export function useShortcuts(actions: Readonly<Record<PageActionId, () => void>>): void {
  const allows = useAllows();
  const run = (id: PageActionId) => {
    const needs = requirementOf(id);
    if (needs === undefined || allows(needs)) actions[id]();
  };
  const latest = useRef(run);
  useEffect(() => {
    latest.current = run;
  });
  useEffect(() => {
    const scanner = listenForScans();
    let sequence: PendingSequence = null;
    const listener = (event: KeyboardEvent) => {
      // Ignore auto-repeat.
      if (event.defaultPrevented || event.isComposing || event.repeat) return;
      // A bare modifier must not interrupt a key sequence.
      if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
      const { key, ctrlKey, metaKey, altKey, shiftKey, timeStamp: at } = event;
      const match = matchShortcut(
        { key, ctrlKey, metaKey, altKey, shiftKey, at },
        getKeyContext(event),
        sequence,
      );
      sequence = match.pending;
      const { action } = match;
      if (action === null) return;
      event.preventDefault();
      if (action === 'palette' && isPaletteOpen()) closeOverlay();
      else if (ctrlKey || metaKey) latest.current(action);
      else scanner.unlessScanning(keyCountOf(action), () => latest.current(action));
    };
    addEventListener('keydown', listener);
    return () => {
      scanner.stop();
      removeEventListener('keydown', listener);
    };
  }, []);
  useMenuActionHandler(run);
}

/** Whether the screen should handle the key: no overlay is open and no text field has the focus. */
export function isForScreen(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.isComposing) return false;
  const { typing, overlay } = getKeyContext(event);
  return !typing && overlay === 'nothing';
}

function isPaletteOpen(): boolean {
  const { open } = useOverlay.getState();
  return open === 'palette' || open === 'weigh';
}

function getKeyContext({ target }: KeyboardEvent): ShortcutContext {
  return {
    ...KEYBOARD,
    singleKeys: useSingleKeys.getState().on,
    typing: target instanceof Element && target.closest(FIELDS) !== null,
    overlay: isPaletteOpen()
      ? 'palette'
      : document.querySelector(OVERLAY_SELECTOR) === null
        ? 'nothing'
        : 'dialog',
  };
}
