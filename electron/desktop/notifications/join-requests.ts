/** Join requests are reported immediately, because they expire within minutes. */
import type { Health } from '#shared/contract/health.ts';
import type { JoinNotification } from './types.ts';

/** Minimum interval between notifications, across all joiners. */
const MIN_INTERVAL_MS = 60_000;

export type JoinRequestState = Readonly<{
  /** IDs of the pending requests. */
  known: ReadonlySet<string>;
  notifiedAt: number | null;
}>;

/** The initial state. */
export const NO_REQUESTS: JoinRequestState = { known: new Set(), notifiedAt: null };

/**
 * Returns the notification for a new request, if any, and the next state.
 * @param now monotonic time in ms
 */
export function observeJoinRequests(
  requests: JoinRequestState,
  { membership }: Pick<Health, 'membership'>,
  now: number,
): Readonly<{ requests: JoinRequestState; notification: JoinNotification | null }> {
  const pending = membership?.requests ?? [];
  const known = new Set(pending.map(({ id }) => id));
  const added = pending.find(({ id }) => !requests.known.has(id));
  const { notifiedAt } = requests;
  if (added === undefined || (notifiedAt !== null && now - notifiedAt < MIN_INTERVAL_MS)) {
    return { requests: { known, notifiedAt }, notification: null };
  }
  return { requests: { known, notifiedAt: now }, notification: { kind: 'joinRequest', name: added.name } };
}
