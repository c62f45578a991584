/**
 * A stable Workstation for clients. The target behind it can change between unjoined, member and former
 * member without dropping connections.
 */
import type { StatusListener, Watcher, Workstation } from '../api/workstation-interface.ts';
import type { Health } from '#shared/contract/health.ts';

export type WorkstationProxy = Workstation & Readonly<{ connect: (inner: Workstation) => void }>;

/** Delegates to `first` until `connect` replaces the target and resets all watchers. */
export function createWorkstationProxy(first: Workstation): WorkstationProxy {
  let inner = first;
  const watchers = new Set<Watcher>();
  const listeners = new Set<(health: Health) => void>();
  const subscribe = () =>
    inner.watch({
      changes: (batch) => {
        for (const watcher of [...watchers]) watcher.changes(batch);
      },
      reset: () => {
        for (const watcher of [...watchers]) watcher.reset();
      },
    });
  let unsubscribe = subscribe();
  const statusListeners = new Set<StatusListener>();
  const emitStatuses: StatusListener = (ids) => {
    for (const listener of [...statusListeners]) listener(ids);
  };
  let unsubscribeStatuses = inner.printers.watch(emitStatuses);
  const emitHealth = (health: Health) => {
    for (const listener of [...listeners]) listener(health);
  };
  // Health is recomputed several times a second, so subscribe only while there are listeners.
  let unsubscribeHealth: (() => void) | null = null;
  const resubscribeHealth = () => {
    unsubscribeHealth?.();
    unsubscribeHealth = listeners.size === 0 ? null : inner.watchHealth(emitHealth);
  };

  return {
    connect(next) {
      unsubscribe();
      unsubscribeStatuses();
      inner = next;
      unsubscribeStatuses = inner.printers.watch(emitStatuses);
      unsubscribe = subscribe();
      resubscribeHealth();
      for (const watcher of [...watchers]) watcher.reset();
      emitHealth(inner.health());
    },
    execute: (command, options) => inner.execute(command, options),
    resultsByKeyPrefix: (prefix) => inner.resultsByKeyPrefix(prefix),
    barrier: () => inner.barrier(),
    request: (...args) => inner.request(...args),
    library: {
      add: (name, source, options) => inner.library.add(name, source, options),
      attach: (...args) => inner.library.attach(...args),
      openAttachment: (...args) => inner.library.openAttachment(...args),
      openContent: (id) => inner.library.openContent(id),
      openPlate: (...args) => inner.library.openPlate(...args),
      openGeometry: (...args) => inner.library.openGeometry(...args),
      openThumbnail: (id, plateIndex) => inner.library.openThumbnail(id, plateIndex),
    },
    printers: {
      statuses: () => inner.printers.statuses(),
      watch(listener) {
        statusListeners.add(listener);
        return () => statusListeners.delete(listener);
      },
    },
    get forecasts() {
      return inner.forecasts;
    },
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
      if (listeners.size === 1) resubscribeHealth();
      return () => {
        if (listeners.delete(listener) && listeners.size === 0) resubscribeHealth();
      };
    },
  };
}
