/**
 * A stable Workstation for clients. The target behind it can change between unjoined, member and former
 * member without dropping connections.
 */
import { type Watcher, type Workstation } from './workstation-interface.ts';
import type { Health } from '../shared/contract/health.ts';

export type Switchboard = Workstation & Readonly<{ connect: (inner: Workstation) => void }>;

/** Delegates to `first` until `connect` replaces the target and resets all watchers. */
export function createSwitchboard(first: Workstation): Switchboard {
  let inner = first;
  const watchers = new Set<Watcher>();
  const listeners = new Set<(health: Health) => void>();
  const plug = () =>
    inner.watch({
      changes: (batch) => {
        for (const watcher of [...watchers]) watcher.changes(batch);
      },
      reset: () => {
        for (const watcher of [...watchers]) watcher.reset();
      },
    });
  let unplug = plug();
  const tellHealth = (health: Health) => {
    for (const listener of [...listeners]) listener(health);
  };
  // Health is recomputed several times a second, so subscribe only while there are listeners.
  let leaveHealth: (() => void) | null = null;
  const followHealth = () => {
    leaveHealth?.();
    leaveHealth = listeners.size === 0 ? null : inner.watchHealth(tellHealth);
  };

  return {
    connect(next) {
      unplug();
      inner = next;
      unplug = plug();
      followHealth();
      for (const watcher of [...watchers]) watcher.reset();
      tellHealth(inner.health());
    },
    execute: (command, options) => inner.execute(command, options),
    answers: (prefix) => inner.answers(prefix),
    barrier: () => inner.barrier(),
    manage: (action, operator) => inner.manage(action, operator),
    get shop() {
      return inner.shop;
    },
    get appliedIndex() {
      return inner.appliedIndex;
    },
    health: () => inner.health(),
    watch(watcher) {
      watchers.add(watcher);
      return () => watchers.delete(watcher);
    },
    watchHealth(listener) {
      listeners.add(listener);
      if (listeners.size === 1) followHealth();
      return () => {
        if (listeners.delete(listener) && listeners.size === 0) followHealth();
      };
    },
  };
}
