/** Join requests are reported immediately, because they expire within minutes. */
import type { Health } from '../../../shared/contract/health.ts';
import type { JoinNotice } from './notice.ts';

/** Minimum interval between notifications, across all joiners. */
const PAUSE_MS = 60_000;

export type Requests = Readonly<{
  /** IDs of the pending requests. */
  known: ReadonlySet<string>;
  toldAt: number | null;
}>;

/** The initial state. */
export const NO_REQUESTS: Requests = { known: new Set(), toldAt: null };

/**
 * Returns the notification for a new request, if any, and the next state.
 * @param now monotonic time in ms
 */
export function asked(
  requests: Requests,
  { membership }: Pick<Health, 'membership'>,
  now: number,
): Readonly<{ requests: Requests; notice: JoinNotice | null }> {
  const there = membership?.requests ?? [];
  const known = new Set(there.map(({ id }) => id));
  const fresh = there.find(({ id }) => !requests.known.has(id));
  const { toldAt } = requests;
  if (fresh === undefined || (toldAt !== null && now - toldAt < PAUSE_MS)) {
    return { requests: { known, toldAt }, notice: null };
  }
  return { requests: { known, toldAt: now }, notice: { kind: 'asks', name: fresh.name } };
}
