/** Holds an action requested from the app menu or tray until a component handles it. */
import { create } from 'zustand';
import type { PageActionId } from '#shared/contract/actions.ts';

/** Each request is a new object, so the same action can be requested twice. */
export const useRequestedAction = create<{ requested: Readonly<{ id: PageActionId }> | null }>()(() => ({
  requested: null,
}));

export function requestAction(id: PageActionId): void {
  useRequestedAction.setState({ requested: { id } });
}
