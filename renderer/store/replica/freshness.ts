/** Works out how stale the displayed state may be. */
import type { Replica } from './replica-store.ts';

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
