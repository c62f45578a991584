import { describe, expect, it } from 'vitest';
import { type Checkpoint, checkDivergence } from './divergence-check.ts';

const VOTERS = ['a', 'b', 'c', 'd', 'e'];

/** One character per node: its digest at entry 10, `.` if connected but yet to report, or `-` if offline. */
function verdict(digests: string, voters = VOTERS.slice(0, digests.length), self = 'a') {
  const nodes = VOTERS.slice(0, digests.length);
  const at = (id: string) => digests[nodes.indexOf(id)] ?? '-';
  const checkpoints = (id: string): Checkpoint[] =>
    at(id) === '.' || at(id) === '-' ? [] : [{ index: 10, digest: at(id) }];
  const others = nodes.filter((id) => id !== self);
  return checkDivergence(
    { own: checkpoints(self), peers: new Map(others.map((id) => [id, checkpoints(id)])) },
    self,
    voters,
    new Set(others.filter((id) => at(id) !== '-')),
  );
}

describe('checkDivergence', () => {
  it.each(['x', 'xxx', 'xx-', 'x--', 'x..', 'xxy', 'xxxyy', '...', '-xx'])(
    'finds no local divergence in %s',
    (digests) => {
      expect(verdict(digests)).toBe('same');
    },
  );

  it.each(['xyy', 'xyyy-', 'xyyyz', 'xxyyy'])('detects local divergence in %s', (digests) => {
    expect(verdict(digests)).toBe('differs');
  });

  it.each(['xy-', 'xyz', 'xxyy-', 'xxyyz', 'xy'])('reports a split in %s', (digests) => {
    expect(verdict(digests)).toBe('split');
  });

  it.each(['xy.', 'xxyy.', 'xx.yy', 'xy...'])('waits for missing reports in %s', (digests) => {
    expect(verdict(digests)).toBe('open');
  });

  it('compares a learner with the voters and ignores learner digests', () => {
    expect(verdict('xyyy', ['b', 'c', 'd'])).toBe('differs');
    expect(verdict('xxxy', ['a', 'b', 'c'])).toBe('same');
    expect(verdict('xyyyy', ['a'])).toBe('same');
    expect(verdict('xxxy', ['b', 'c', 'd'])).toBe('same');
    // A single voter cannot outvote the local node.
    expect(verdict('xy', ['b'])).toBe('split');
  });

  it('does not wait for a peer that skipped the checkpoint', () => {
    const peers = new Map([
      ['b', [{ index: 10, digest: 'y' }]],
      ['c', [{ index: 20, digest: 'x' }]],
    ]);
    const own = [{ index: 10, digest: 'x' }];
    expect(checkDivergence({ own, peers }, 'a', ['a', 'b', 'c'], new Set(['b', 'c']))).toBe('split');
  });

  it('compares digests only at the same index', () => {
    const own = [
      { index: 10, digest: 'x' },
      { index: 20, digest: 'y' },
    ];
    const peers = new Map(['b', 'c'].map((id) => [id, [{ index: 20, digest: 'x' }]]));
    expect(checkDivergence({ own, peers }, 'a', ['a', 'b', 'c'], new Set(['b', 'c']))).toBe('differs');
    const older = { own: own.slice(0, 1), peers };
    expect(checkDivergence(older, 'a', ['a', 'b', 'c'], new Set(['b', 'c']))).toBe('same');
  });
});
