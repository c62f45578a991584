import { describe, expect, it } from 'vitest';
import type { CoreView, Progress } from '../../raft/types.ts';
import { LearnerAckGate, MAX_ACK_DELAY_MS } from './learner-ack-gate.ts';

const peer = (match: number, fields: Partial<Progress> = {}): Progress => ({
  state: 'replicate',
  match,
  next: match + 1,
  silentTicks: 0,
  ...fields,
});

/** A single-voter leader with the given learners, a fake clock and a fake core view. */
function setup(learners: Record<string, Progress>, voters = ['a'], role: CoreView['role'] = 'leader') {
  const world = { now: 0, learners, acknowledged: [] as number[] };
  const view = () =>
    ({
      id: 'a',
      role,
      configuration: { voters, outgoing: [], learners: Object.keys(world.learners) },
      progress: new Map(Object.entries(world.learners)),
    }) as unknown as CoreView;
  const gate = new LearnerAckGate(view, () => world.now);
  const hold = (index: number) => gate.hold(index, () => world.acknowledged.push(index));
  return { world, gate, hold };
}

describe('LearnerAckGate', () => {
  it('releases in log order once a learner has the entry on disk', () => {
    const { world, gate, hold } = setup({ b: peer(4), c: peer(1) });
    hold(4);
    hold(5);
    hold(6);
    expect(world.acknowledged).toEqual([4]);
    world.learners = { b: peer(4), c: peer(5) };
    gate.releaseReady();
    expect(world.acknowledged).toEqual([4, 5]);
    world.learners = { b: peer(9) };
    gate.releaseReady();
    expect(world.acknowledged).toEqual([4, 5, 6]);
  });

  it('waits at most half a second', () => {
    const { world, gate, hold } = setup({ b: peer(4) });
    hold(5);
    world.now = MAX_ACK_DELAY_MS - 1;
    gate.releaseReady();
    expect(world.acknowledged).toEqual([]);
    world.now = MAX_ACK_DELAY_MS;
    gate.releaseReady();
    expect(world.acknowledged).toEqual([5]);
  });

  it('releases when the learner is gone', () => {
    const { world, gate, hold } = setup({ b: peer(4) });
    hold(5);
    world.learners = {};
    gate.releaseReady();
    expect(world.acknowledged).toEqual([5]);
  });

  it.each([
    ['no learner', setup({})],
    ['an unresponsive learner', setup({ b: peer(4, { silentTicks: 25 }) })],
    ['a learner that is receiving a snapshot', setup({ b: peer(0, { state: 'snapshot' }) })],
    ['several voters', setup({ d: peer(4) }, ['a', 'b', 'c'])],
    ['another leader', setup({ b: peer(4) }, ['a'], 'follower')],
  ])('does not wait with %s', (_, { world, hold }) => {
    hold(5);
    expect(world.acknowledged).toEqual([5]);
  });
});
