/** Counts slow tasks, other than commands, that need a progress indicator. */
import { create } from 'zustand';
import { SLOW_MS } from './slow-pendings.ts';

/** `members`: membership changes. */
type Work = 'files' | 'members';

export const useSlowWork = create<Readonly<Record<Work, number>>>()(() => ({ files: 0, members: 0 }));

/** Counts `task` as slow from one second after this call until it settles. Passes its result through. */
export async function toldIfSlow<T>(what: Work, done: Promise<T>): Promise<T> {
  const change = (by: number) => useSlowWork.setState((slow) => ({ [what]: slow[what] + by }));
  let told = 0;
  const timer = setTimeout(() => change((told = 1)), SLOW_MS);
  try {
    return await done;
  } finally {
    clearTimeout(timer);
    if (told > 0) change(-told);
  }
}
