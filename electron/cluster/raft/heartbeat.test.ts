import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { CoreHarness } from './testing/core-harness.ts';
import type { NodeId } from './types.ts';

const TIMING = { electionTicks: 10, heartbeatTicks: 1, learnerHeartbeatTicks: 3, idleHeartbeatTicks: 15 };

const fallbackConfiguration = { voters: ['a', 'b'], outgoing: [], learners: ['c'] };

/** n1 leads voters n2 and n3 and learners n4 and n5. All are up to date. */
function settledCluster(): Cluster {
  const cluster = new Cluster({ size: 3, learners: 2, ...TIMING });
  cluster.electNode('n1');
  cluster.settle();
  return cluster;
}

const heartbeats = (cluster: Cluster): readonly NodeId[] =>
  cluster.network.inFlight.filter(({ message }) => message.type === 'heartbeat').map(({ to }) => to);

describe('heartbeats', () => {
  /** Counts the heartbeats sent to n2 to n5 in 30 ticks. */
  function countHeartbeats(cluster: Cluster, stuck: NodeId | null = null): readonly number[] {
    const recipients: NodeId[] = [];
    for (let tick = 0; tick < 30; tick++) {
      cluster.tick('n1');
      recipients.push(...heartbeats(cluster));
      cluster.settle({ disk: (id) => id === stuck });
    }
    return ['n2', 'n3', 'n4', 'n5'].map((id) => recipients.filter((to) => to === id).length);
  }

  it('go to voters frequently and to up-to-date learners rarely', () => {
    const cluster = settledCluster();
    cluster.run(30);
    // Every other tick, plus one extra round when the learners are due.
    expect(countHeartbeats(cluster)).toEqual([16, 16, 2, 2]);
    cluster.write('n1');
    cluster.settle();
    // Every tick again for an election timeout after the last write.
    const [one = 0, other = 0] = countHeartbeats(cluster);
    expect([one, other]).toEqual([21, 21]);
  });

  it('fall due only on the last tick of a batch', () => {
    const timing = {
      electionTicks: 25,
      heartbeatTicks: 5,
      learnerHeartbeatTicks: 15,
      idleHeartbeatTicks: 50,
    };
    const cluster = new Cluster({ size: 3, learners: 1, ...timing });
    cluster.electNode('n1');
    cluster.settle();
    const batchSizes = new Set<number>();
    for (let n = 0; n < 100; n++) {
      const { batchableTicks } = cluster.node('n1');
      batchSizes.add(batchableTicks);
      for (let left = batchableTicks; left > 0; left--) {
        const before = heartbeats(cluster).length;
        cluster.tick('n1');
        if (heartbeats(cluster).length > before) expect(left).toBe(1);
      }
      cluster.settle();
    }
    expect([...batchSizes]).toEqual(expect.arrayContaining([5, 10]));
  });

  it('stay at full rate if a voter is unresponsive or there is only one other voter', () => {
    const cluster = settledCluster();
    cluster.run(30);
    let sent = 0;
    for (let tick = 0; tick < 30; tick++) {
      cluster.tick('n1');
      sent += heartbeats(cluster).filter((to) => to === 'n2').length;
      cluster.settle({ packet: ({ to }) => to === 'n3' });
    }
    expect(sent).toBeGreaterThanOrEqual(28);

    const two = new Cluster({ size: 2, ...TIMING });
    two.electNode('n1');
    two.run(30);
    let toOther = 0;
    for (let tick = 0; tick < 30; tick++) {
      two.tick('n1');
      toOther += heartbeats(two).length;
      two.settle();
    }
    expect(toOther).toBe(30);
  });

  it('go to a lagging learner more often', () => {
    const cluster = settledCluster();
    cluster.run(15);
    cluster.write('n1');
    expect(countHeartbeats(cluster, 'n5').slice(2)).toEqual([3, 10]);
  });

  it('reach learners soon after the last write, in case the commit notice was lost', () => {
    const cluster = settledCluster();
    cluster.run(15);
    cluster.write('n1');
    cluster.settle();
    expect(countHeartbeats(cluster).slice(2)).toEqual([3, 3]);
  });

  it('reach learners during continuous reads', () => {
    const cluster = settledCluster();
    const recipients: NodeId[] = [];
    for (let tick = 0; tick < 30; tick++) {
      cluster.read('n1');
      cluster.settle();
      cluster.tick('n1');
      recipients.push(...heartbeats(cluster));
      cluster.settle();
    }
    expect(recipients).toContain('n4');
  });

  it('go more often to a learner that has not confirmed its longer timeout', () => {
    const raft = new CoreHarness({
      fallbackConfiguration,
      learnerHeartbeatTicks: 4,
      idleHeartbeatTicks: 20,
    }).becomeLeader();
    const { term, lastIndex } = raft.view;
    raft.sync();
    const answer = (patient: { patient?: true }) => {
      raft.receive('b', { type: 'heartbeatReply', term, round: 0 });
      raft.receive('c', { type: 'appendReply', term, match: lastIndex });
      raft.receive('c', { type: 'heartbeatReply', term, round: 0, ...patient });
    };
    const toLearner = (patient: { patient?: true }) => {
      raft.sent();
      for (let tick = 0; tick < 20; tick++) {
        answer(patient);
        raft.ticks(1);
      }
      return raft.sent().filter(({ to, message }) => to === 'c' && message.type === 'heartbeat').length;
    };
    expect(toLearner({})).toBe(5);
    expect(toLearner({ patient: true })).toBe(1);
  });

  it('that confirm a read go only to voters', () => {
    const cluster = settledCluster();
    const ref = cluster.read('n1');
    expect(new Set(heartbeats(cluster))).toEqual(new Set(['n2', 'n3']));
    cluster.settle();
    expect(cluster.clients.readAt.has(ref)).toBe(true);
  });

  it('keep learners from timing out', () => {
    const cluster = settledCluster();
    cluster.run(200);
    expect(cluster.nodes.map(({ view }) => [view.leader, view.term])).toEqual(Array(5).fill(['n1', 1]));
  });
});
