/** Holds an action requested from the app menu or tray until a component handles it. */
import { create } from 'zustand';
import type { PageActionId } from '../../shared/contract/actions.ts';

/** Each request is a new object, so the same action can be requested twice. */
export const useAsked = create<{ asked: Readonly<{ id: PageActionId }> | null }>()(() => ({ asked: null }));

export function ask(id: PageActionId): void {
  useAsked.setState({ asked: { id } });
}
