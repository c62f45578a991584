import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { Lone } from './testing/lone.ts';
import type { NodeId } from './types.ts';

const TIMING = { electionTicks: 10, heartbeatTicks: 1, learnerHeartbeatTicks: 3, restHeartbeatTicks: 15 };

const fallbackConfiguration = { voters: ['a', 'b'], outgoing: [], learners: ['c'] };

/** n1 leads voters n2 and n3 and learners n4 and n5. All are up to date. */
function led(): Cluster {
  const cluster = new Cluster({ size: 3, learners: 2, ...TIMING });
  cluster.electThis('n1');
  cluster.settle();
  return cluster;
}

const heartbeats = (cluster: Cluster): readonly NodeId[] =>
  cluster.network.underWay.filter(({ message }) => message.type === 'heartbeat').map(({ to }) => to);

describe("heartbeats", () => {
  /** Counts the heartbeats sent to n2 to n5 in 30 ticks. */
  function sentIn30(cluster: Cluster, stuck: NodeId | null = null): readonly number[] {
    const met: NodeId[] = [];
    for (let tick = 0; tick < 30; tick++) {
      cluster.tick('n1');
      met.push(...heartbeats(cluster));
      cluster.settle({ disk: (id) => id === stuck });
    }
    return ['n2', 'n3', 'n4', 'n5'].map((id) => met.filter((to) => to === id).length);
  }

  it("go to voters frequently and to up-to-date learners rarely", () => {
    const cluster = led();
    cluster.run(30);
    // Every other tick, plus one extra round when the learners are due.
    expect(sentIn30(cluster)).toEqual([16, 16, 2, 2]);
    cluster.write('n1');
    cluster.settle();
    // Every tick again for an election timeout after the last write.
    const [one = 0, other = 0] = sentIn30(cluster);
    expect([one, other]).toEqual([21, 21]);
  });

  it("fall due only on the last tick of a batch", () => {
    const timing = {
      electionTicks: 25,
      heartbeatTicks: 5,
      learnerHeartbeatTicks: 15,
      restHeartbeatTicks: 50,
    };
    const cluster = new Cluster({ size: 3, learners: 1, ...timing });
    cluster.electThis('n1');
    cluster.settle();
    const together = new Set<number>();
    for (let n = 0; n < 100; n++) {
      const { calmTicks } = cluster.node('n1');
      together.add(calmTicks);
      for (let left = calmTicks; left > 0; left--) {
        const before = heartbeats(cluster).length;
        cluster.tick('n1');
        if (heartbeats(cluster).length > before) expect(left).toBe(1);
      }
      cluster.settle();
    }
    expect([...together]).toEqual(expect.arrayContaining([5, 10]));
  });

  it("stay at full rate if a voter is unresponsive or there is only one other voter", () => {
    const cluster = led();
    cluster.run(30);
    let sent = 0;
    for (let tick = 0; tick < 30; tick++) {
      cluster.tick('n1');
      sent += heartbeats(cluster).filter((to) => to === 'n2').length;
      cluster.settle({ packet: ({ to }) => to === 'n3' });
    }
    expect(sent).toBeGreaterThanOrEqual(28);

    const two = new Cluster({ size: 2, ...TIMING });
    two.electThis('n1');
    two.run(30);
    let toOther = 0;
    for (let tick = 0; tick < 30; tick++) {
      two.tick('n1');
      toOther += heartbeats(two).length;
      two.settle();
    }
    expect(toOther).toBe(30);
  });

  it("go to a lagging learner more often", () => {
    const cluster = led();
    cluster.run(15);
    cluster.write('n1');
    expect(sentIn30(cluster, 'n5').slice(2)).toEqual([3, 10]);
  });

  it("reach learners soon after the last write, in case the commit notice was lost", () => {
    const cluster = led();
    cluster.run(15);
    cluster.write('n1');
    cluster.settle();
    expect(sentIn30(cluster).slice(2)).toEqual([3, 3]);
  });

  it("reach learners during continuous reads", () => {
    const cluster = led();
    const met: NodeId[] = [];
    for (let tick = 0; tick < 30; tick++) {
      cluster.read('n1');
      cluster.settle();
      cluster.tick('n1');
      met.push(...heartbeats(cluster));
      cluster.settle();
    }
    expect(met).toContain('n4');
  });

  it("go more often to a learner that has not confirmed its longer timeout", () => {
    const lone = new Lone({ fallbackConfiguration, learnerHeartbeatTicks: 4, restHeartbeatTicks: 20 }).lead();
    const { term, lastIndex } = lone.view;
    lone.sync();
    const answer = (patient: { patient?: true }) => {
      lone.receive('b', { type: 'heartbeatReply', term, round: 0 });
      lone.receive('c', { type: 'appendReply', term, match: lastIndex });
      lone.receive('c', { type: 'heartbeatReply', term, round: 0, ...patient });
    };
    const toLearner = (patient: { patient?: true }) => {
      lone.sent();
      for (let tick = 0; tick < 20; tick++) {
        answer(patient);
        lone.ticks(1);
      }
      return lone.sent().filter(({ to, message }) => to === 'c' && message.type === 'heartbeat').length;
    };
    expect(toLearner({})).toBe(5);
    expect(toLearner({ patient: true })).toBe(1);
  });

  it("that confirm a read go only to voters", () => {
    const cluster = led();
    const ref = cluster.read('n1');
    expect(new Set(heartbeats(cluster))).toEqual(new Set(['n2', 'n3']));
    cluster.settle();
    expect(cluster.clients.readAt.has(ref)).toBe(true);
  });

  it("keep learners from timing out", () => {
    const cluster = led();
    cluster.run(200);
    expect(cluster.nodes.map(({ view }) => [view.leader, view.term])).toEqual(Array(5).fill(['n1', 1]));
  });
});
