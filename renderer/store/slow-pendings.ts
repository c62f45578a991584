/** Commands that have been pending long enough to need a progress indicator. */
import { create } from 'zustand';
import type { StoreApi } from 'zustand';
import type { CommandInput } from '../../shared/domain/commands.ts';
import type { Pendings } from './pendings.ts';

/** Shorter waits need no indicator. */
export const SLOW_MS = 1_000;

export const useSlow = create<{ commands: readonly CommandInput[] }>()(() => ({ commands: [] }));

/** Updates `slow` from the pending commands until the returned function is called. */
export function followSlow(
  pendings: StoreApi<Pendings>,
  slow: StoreApi<{ commands: readonly CommandInput[] }> = useSlow,
): () => void {
  const late = new Map<string, ReturnType<typeof setTimeout>>();
  const isLate = new Set<string>();
  const show = () => {
    const { byKey } = pendings.getState();
    const commands = [...byKey].flatMap(([key, command]) => (isLate.has(key) ? [command] : []));
    if (commands.length > 0 || slow.getState().commands.length > 0) slow.setState({ commands });
  };
  const unsubscribe = pendings.subscribe(({ byKey }) => {
    for (const key of byKey.keys()) {
      if (late.has(key)) continue;
      const timer = setTimeout(() => {
        isLate.add(key);
        show();
      }, SLOW_MS);
      late.set(key, timer);
    }
    for (const [key, timer] of late) {
      if (byKey.has(key)) continue;
      clearTimeout(timer);
      late.delete(key);
      isLate.delete(key);
    }
    show();
  });
  return () => {
    unsubscribe();
    for (const timer of late.values()) clearTimeout(timer);
  };
}
