/** Waits for log replay after a restart. */
import type { Watcher } from './workstation-interface.ts';

export type Replaying = Readonly<{
  appliedIndex: () => number;
  watch: (watcher: Watcher) => () => void;
}>;

/** Resolves once everything up to `index` is applied. */
export function untilApplied({ appliedIndex, watch }: Replaying, index: number): Promise<void> {
  return new Promise((resolve) => {
    const look = () => {
      if (appliedIndex() < index) return;
      unwatch();
      resolve();
    };
    const unwatch = watch({ changes: look, reset: look });
    look();
  });
}
