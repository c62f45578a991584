import { describe, expect, it } from 'vitest';
import { assignOwners, monitorDelay } from './ownership.ts';

const owned = (...owners: (string | null)[]) =>
  owners.map((owner, n) => ({ id: `P${n}`, owner, reachedBy: [] }));

describe('assignOwners', () => {
  it('gives new and orphaned printers to the least loaded workstation', () => {
    expect(assignOwners(owned(null, 'gone', 'gone', 'a', 'a', 'b'), ['c', 'b', 'a'])).toEqual([
      { id: 'P0', owner: 'c' },
      { id: 'P1', owner: 'b' },
      { id: 'P2', owner: 'c' },
    ]);
  });

  it('moves nothing for balance, or if nobody is available', () => {
    expect(assignOwners(owned('a', 'a', 'a'), ['a', 'b'])).toEqual([]);
    expect(assignOwners(owned('a', null), [])).toEqual([]);
  });

  it('prefers an available workstation that has reached the printer', () => {
    const move = (...reachedBy: string[]) =>
      assignOwners([{ id: 'X', owner: 'a', reachedBy }, ...owned('c')], ['a', 'b', 'c']);
    expect(move('c')).toEqual([{ id: 'X', owner: 'c' }]);
    expect(move('gone')).toEqual([]);
  });
});

describe('monitorDelay', () => {
  const view = { self: 'b', owner: 'a', available: ['b', 'c'], hasLeader: false, connected: [] };

  it('lets workstations take turns, and keeps only one connected', () => {
    expect(monitorDelay(view)).toBeLessThan(monitorDelay({ ...view, self: 'c' })!);
    expect(monitorDelay({ ...view, connected: ['c'] })).toBeNull();
    expect(monitorDelay({ ...view, connected: ['c', 'b'] })).toBe(0);
    expect(monitorDelay({ ...view, self: 'c', connected: ['c', 'b'] })).toBeNull();
  });

  it('stands in for a running owner only if it is not connected and cannot be replaced', () => {
    const withOwner = { ...view, available: ['a', 'b'] };
    expect(monitorDelay(withOwner)).not.toBeNull();
    expect(monitorDelay({ ...withOwner, hasLeader: true })).toBeNull();
    expect(monitorDelay({ ...withOwner, connected: ['a', 'b'] })).toBeNull();
  });
});
