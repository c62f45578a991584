import { useEffect, useRef } from 'react';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { bridgeOf } from '../net/bridge.ts';
import { closeOverlay, useOverlay } from '../store/overlay.ts';
import { useSingleKeys } from '../store/single-keys.ts';
import { keyed } from '../view/keys.ts';
import type { Around, Begun } from '../view/keys.ts';
import { OVER, useAskedFor } from './use-asked.ts';

/** The platform determines the modifier keys and which shortcuts a browser reserves. */
export const KEYBOARD = {
  isMac: navigator.platform.startsWith('Mac'),
  inApp: bridgeOf(window) !== null,
} as const;

const FIELDS =
  'input:not([type=checkbox], [type=radio], [type=button]), textarea, select, [contenteditable=true]';

/** Runs actions triggered by keyboard shortcuts or the desktop menu. */
export function useShortcuts(actions: Readonly<Record<PageActionId, () => void>>): void {
  const latest = useRef(actions);
  useEffect(() => {
    latest.current = actions;
  });
  useEffect(() => {
    let begun: Begun = null;
    const listener = (event: KeyboardEvent) => {
      // Ignore auto-repeat.
      if (event.defaultPrevented || event.isComposing || event.repeat) return;
      // A bare modifier must not interrupt a key sequence.
      if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return;
      const { key, ctrlKey, metaKey, altKey, shiftKey, timeStamp: at } = event;
      const told = keyed({ key, ctrlKey, metaKey, altKey, shiftKey, at }, aroundOf(event), begun);
      begun = told.begun;
      if (told.action === null) return;
      event.preventDefault();
      if (told.action === 'palette' && isPaletteOpen()) closeOverlay();
      else latest.current[told.action]();
    };
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
  useAskedFor((id) => actions[id]());
}

/** Whether the screen should handle the key: no overlay is open and no text field has the focus. */
export function isForScreen(event: KeyboardEvent): boolean {
  if (event.defaultPrevented || event.isComposing) return false;
  const { typing, over } = aroundOf(event);
  return !typing && over === 'nothing';
}

function isPaletteOpen(): boolean {
  const { open } = useOverlay.getState();
  return open === 'palette' || open === 'weigh';
}

function aroundOf({ target }: KeyboardEvent): Around {
  return {
    ...KEYBOARD,
    singleKeys: useSingleKeys.getState().on,
    typing: target instanceof Element && target.closest(FIELDS) !== null,
    over: isPaletteOpen() ? 'palette' : document.querySelector(OVER) === null ? 'nothing' : 'dialog',
  };
}
