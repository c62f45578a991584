/** Counts slow tasks, other than commands, that need a progress indicator. */
import { create } from 'zustand';
import { SLOW_MS } from './commands/slow-commands-store.ts';

/** `members`: membership changes. */
type TaskKind = 'files' | 'members';

export const useSlowTasks = create<Readonly<Record<TaskKind, number>>>()(() => ({ files: 0, members: 0 }));

/** Counts `task` as slow from one second after this call until it settles. Passes its result through. */
export async function trackSlowTask<T>(kind: TaskKind, task: Promise<T>): Promise<T> {
  const change = (delta: number) => useSlowTasks.setState((slow) => ({ [kind]: slow[kind] + delta }));
  let counted = 0;
  const timer = setTimeout(() => change((counted = 1)), SLOW_MS);
  try {
    return await task;
  } finally {
    clearTimeout(timer);
    if (counted > 0) change(-counted);
  }
}
