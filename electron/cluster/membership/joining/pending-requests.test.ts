import { describe, expect, it, vi } from 'vitest';
import { type JoinRequest, PendingJoinRequests } from './pending-requests.ts';

const request = (id: string): JoinRequest => ({
  id,
  name: 'Laser-PC',
  host: '10.0.0.7',
  digits: '012345',
  since: 0,
});

describe('PendingJoinRequests', () => {
  it('lists requests oldest first and notifies on every change', () => {
    const changed = vi.fn();
    const requests = new PendingJoinRequests(changed);
    const handlers = { approve: vi.fn(), decline: vi.fn() };
    requests.add(request('r-1'), handlers);
    requests.add(request('r-2'), handlers);
    expect(requests.list().map(({ id }) => id)).toEqual(['r-1', 'r-2']);
    requests.remove('r-1');
    requests.remove('r-1');
    expect(requests.list().map(({ id }) => id)).toEqual(['r-2']);
    expect(changed).toHaveBeenCalledTimes(3);
  });

  it('routes a decision only to the request with that ID', () => {
    const requests = new PendingJoinRequests(() => undefined);
    const [first, second] = [1, 2].map(() => ({ approve: vi.fn(), decline: vi.fn() }));
    requests.add(request('r-1'), first!);
    requests.add(request('r-2'), second!);
    expect(requests.approve('r-1', 'n-0', { operator: 'Ada' })).toBe(true);
    expect(requests.decline('r-2')).toBe(true);
    expect(first!.approve).toHaveBeenCalledExactlyOnceWith('n-0', { operator: 'Ada' });
    expect(first!.decline).not.toHaveBeenCalled();
    expect(second!.approve).not.toHaveBeenCalled();
    expect(second!.decline).toHaveBeenCalledOnce();
    requests.remove('r-1');
    expect(requests.approve('r-1', 'n-0')).toBe(false);
    expect(first!.approve).toHaveBeenCalledOnce();
  });
});
