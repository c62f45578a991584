/** Waits for log replay after a restart. */
import type { Watcher } from '../api/workstation-interface.ts';

export type AppliedIndexSource = Readonly<{
  appliedIndex: () => number;
  watch: (watcher: Watcher) => () => void;
}>;

/** Resolves once everything up to `index` is applied. */
export function waitForApplied({ appliedIndex, watch }: AppliedIndexSource, index: number): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (appliedIndex() < index) return;
      unwatch();
      resolve();
    };
    const unwatch = watch({ changes: check, reset: check });
    check();
  });
}
