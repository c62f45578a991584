/** Commands that have been pending long enough to need a progress indicator. */
import { create, type StoreApi } from 'zustand';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { PendingCommands } from './pending-store.ts';

/** Shorter waits need no indicator. */
export const SLOW_MS = 1_000;

export const useSlowCommands = create<{ commands: readonly CommandInput[] }>()(() => ({ commands: [] }));

/** Updates `slow` from the pending commands until the returned function is called. */
export function trackSlowCommands(
  pendingStore: StoreApi<PendingCommands>,
  slow: StoreApi<{ commands: readonly CommandInput[] }> = useSlowCommands,
): () => void {
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const slowKeys = new Set<string>();
  const publish = () => {
    const { byKey } = pendingStore.getState();
    const commands = [...byKey].flatMap(([key, command]) => (slowKeys.has(key) ? [command] : []));
    if (commands.length > 0 || slow.getState().commands.length > 0) slow.setState({ commands });
  };
  const unsubscribe = pendingStore.subscribe(({ byKey }) => {
    for (const key of byKey.keys()) {
      if (timers.has(key)) continue;
      const timer = setTimeout(() => {
        slowKeys.add(key);
        publish();
      }, SLOW_MS);
      timers.set(key, timer);
    }
    for (const [key, timer] of timers) {
      if (byKey.has(key)) continue;
      clearTimeout(timer);
      timers.delete(key);
      slowKeys.delete(key);
    }
    publish();
  });
  return () => {
    unsubscribe();
    for (const timer of timers.values()) clearTimeout(timer);
  };
}
