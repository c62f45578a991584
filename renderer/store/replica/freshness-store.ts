import { create, type StoreApi } from 'zustand';
import type { Replica } from './replica-store.ts';

/** When the state was last known to be current. See `freshUntil`. */
export const useFreshness = create<{ until: number | null }>()(() => ({ until: null }));

/** Updates the freshness from the replica until the returned function is called. */
export function trackFreshness(replica: StoreApi<Replica>, now: () => number = Date.now): () => void {
  return replica.subscribe((next, before) => {
    if (next.connection === before.connection && next.health === before.health) return;
    useFreshness.setState(({ until }) => ({ until: freshUntil(until, next, now()) }));
  });
}

/**
 * Returns the last time (epoch ms) at which the state was known to be current, or null while it is live. Call
 * when the connection or health changes, passing the previous result as `before`.
 */
export function freshUntil(
  before: number | null,
  { connection, health }: Pick<Replica, 'connection' | 'health'>,
  now: number,
): number | null {
  switch (connection) {
    case 'connecting':
      return null;
    case 'connected':
      return health?.mode === 'readOnly' && !health.conflict ? now - health.staleMs : null;
    case 'lost':
    case 'outdated':
      return before ?? now;
  }
}
