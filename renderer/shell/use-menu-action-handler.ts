/** Actions triggered from the desktop app's menu or tray. */
import { useEffect, useRef } from 'react';
import type { PageActionId } from '#shared/contract/actions.ts';
import { useRequestedAction } from './requested-action-store.ts';

/** Radix mounts these only while they are open. */
export const OVERLAY_SELECTOR = '[role=dialog], [role=alertdialog], [role=menu]';

/** Calls `handler` for each menu action while the component is mounted. */
export function useMenuActionHandler(handler: (id: PageActionId) => void): void {
  const latest = useRef(handler);
  useEffect(() => {
    latest.current = handler;
  });
  useEffect(
    () =>
      useRequestedAction.subscribe(({ requested }) => {
        // Ignore menu actions while a dialog is open, to protect its input.
        if (requested !== null && document.querySelector(OVERLAY_SELECTOR) === null)
          latest.current(requested.id);
      }),
    [],
  );
}
