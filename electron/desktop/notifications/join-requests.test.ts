import { describe, expect, it } from 'vitest';
import type { JoinRequest } from '#shared/contract/membership.ts';
import { observeJoinRequests, NO_REQUESTS } from './join-requests.ts';

const healthWith = (...ids: readonly string[]) => ({
  membership: {
    requests: ids.map((id): JoinRequest => ({ id, name: `PC ${id}`, host: '10.0.0.9', digits: '123456' })),
    invitations: [],
    reasons: [],
  },
});

describe('observeJoinRequests', () => {
  it('notifies immediately and only once per request', () => {
    const first = observeJoinRequests(NO_REQUESTS, healthWith('a'), 0);
    expect(first.notification).toEqual({ kind: 'joinRequest', name: 'PC a' });
    expect(observeJoinRequests(first.requests, healthWith('a'), 100_000).notification).toBeNull();
  });

  it('notifies again for a new request', () => {
    const first = observeJoinRequests(NO_REQUESTS, healthWith('a'), 0);
    expect(observeJoinRequests(first.requests, healthWith('a', 'b'), 60_000).notification).toEqual({
      kind: 'joinRequest',
      name: 'PC b',
    });
  });

  it('notifies at most once a minute', () => {
    let { requests } = observeJoinRequests(NO_REQUESTS, healthWith('0'), 0);
    const notifiedAt: number[] = [];
    for (let second = 1; second < 180; second += 1) {
      const next = observeJoinRequests(requests, healthWith(`${second}`), second * 1_000);
      requests = next.requests;
      if (next.notification !== null) notifiedAt.push(second);
    }
    expect(notifiedAt).toEqual([60, 120]);
  });

  it('does not notify without a shop', () => {
    expect(observeJoinRequests(NO_REQUESTS, { membership: null }, 0).notification).toBeNull();
  });
});
