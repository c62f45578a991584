import { describe, expect, it } from 'vitest';
import { quorumStatus, unavailableReason } from './status.ts';

const all = { reachableVoters: 3, majority: 2 };

it('distinguishes a missing quorum from a missing leader', () => {
  const alone = { reachableVoters: 1, majority: 2 };
  expect(unavailableReason(alone, null)).toMatch(/^no majority: only 1 .* 2 are needed$/);
  expect(unavailableReason(all, null)).toMatch(/^no leader found yet/);
});

it('words the missing quorum of a shop with one voter', () => {
  expect(unavailableReason({ reachableVoters: 0, majority: 1 }, null)).toBe(
    'no majority: the voting workstation cannot be reached',
  );
});

it('blames the update for a missing quorum while a member runs another version', () => {
  expect(unavailableReason({ reachableVoters: 1, majority: 2 }, null, true)).toMatch(/which to update$/);
  expect(unavailableReason(all, 'workstation-1', true)).toMatch(/catching up/);
});

it('reports catching up if a leader is known', () => {
  expect(unavailableReason(all, 'workstation-1')).toMatch(/catching up/);
});

describe('quorumStatus', () => {
  const configuration = (voters: string[], outgoing: string[] = []) => ({
    voters,
    outgoing,
    learners: ['x'],
  });
  const connected = new Set(['b', 'x']);

  it('counts reachable voters, including this node if it votes', () => {
    expect(quorumStatus(configuration(['a', 'b', 'c']), 'a', connected)).toEqual({
      reachableVoters: 2,
      majority: 2,
    });
    expect(quorumStatus(configuration(['b', 'c', 'd']), 'a', connected)).toEqual({
      reachableVoters: 1,
      majority: 2,
    });
  });

  it('reports the weaker quorum of a joint configuration', () => {
    const near = ['a', 'b', 'c'];
    const far = ['a', 'c', 'd'];
    const lacking = { reachableVoters: 1, majority: 2 };
    expect(quorumStatus(configuration(near, far), 'a', connected)).toEqual(lacking);
    expect(quorumStatus(configuration(far, near), 'a', connected)).toEqual(lacking);
  });
});
