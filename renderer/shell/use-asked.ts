/** Actions triggered from the desktop app's menu or tray. */
import { useEffect, useRef } from 'react';
import type { PageActionId } from '../../shared/contract/actions.ts';
import { useAsked } from '../store/asked-action.ts';

/** Radix mounts these only while they are open. */
export const OVER = '[role=dialog], [role=alertdialog], [role=menu]';

/** Calls `handler` for each menu action while the component is mounted. */
export function useAskedFor(act: (id: PageActionId) => void): void {
  const latest = useRef(act);
  useEffect(() => {
    latest.current = act;
  });
  useEffect(
    () =>
      useAsked.subscribe(({ asked }) => {
        // Ignore menu actions while a dialog is open, to protect its input.
        if (asked !== null && document.querySelector(OVER) === null) latest.current(asked.id);
      }),
    [],
  );
}
