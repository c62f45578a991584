/** The shell's open overlay. Only one is open at a time. */
import { create } from 'zustand';

export type Overlay = 'palette' | 'weigh' | 'shortcuts';

export const useOverlay = create<{ open: Overlay | null }>()(() => ({ open: null }));

export function openOverlay(open: Overlay): void {
  useOverlay.setState({ open });
}

export function closeOverlay(): void {
  useOverlay.setState({ open: null });
}
