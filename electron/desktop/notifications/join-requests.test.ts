import { describe, expect, it } from 'vitest';
import type { JoinRequest } from '#shared/contract/membership.ts';
import { JoinRequests } from './join-requests.ts';

const healthWith = (...ids: readonly string[]) => ({
  membership: {
    requests: ids.map((id): JoinRequest => ({ id, name: `PC ${id}`, host: '10.0.0.9', digits: '123456' })),
    invitations: [],
    reasons: [],
  },
});

/** Returns the notification that is due at the moment of the observation, if any. */
function observe(requests: JoinRequests, health: Parameters<JoinRequests['observe']>[0], now: number) {
  requests.observe(health, now);
  return requests.dueAt <= now ? requests.take()[0] : null;
}

describe('JoinRequests', () => {
  it('notifies immediately and only once per request', () => {
    const requests = new JoinRequests();
    expect(observe(requests, healthWith('a'), 0)).toEqual({ kind: 'joinRequest', name: 'PC a' });
    expect(observe(requests, healthWith('a'), 100_000)).toBeNull();
  });

  it('notifies again for a new request', () => {
    const requests = new JoinRequests();
    observe(requests, healthWith('a'), 0);
    expect(observe(requests, healthWith('a', 'b'), 60_000)).toEqual({ kind: 'joinRequest', name: 'PC b' });
  });

  it('notifies at most once a minute', () => {
    const requests = new JoinRequests();
    observe(requests, healthWith('0'), 0);
    const notifiedAt: number[] = [];
    for (let second = 1; second < 180; second += 1)
      if (observe(requests, healthWith(`${second}`), second * 1_000) !== null) notifiedAt.push(second);
    expect(notifiedAt).toEqual([60, 120]);
  });

  it('does not notify without a shop', () => {
    expect(observe(new JoinRequests(), { membership: null }, 0)).toBeNull();
  });
});
