import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { Lone } from './testing/lone.ts';

/** Long enough for a stalled disk to be given up, and for an election after it. */
const stalledDiskTicks = 30;

/** n1 leads three, and its disk does not finish a write any more. */
function stalled(): Cluster {
  const cluster = new Cluster({ size: 3, stalledDiskTicks });
  cluster.electThis('n1');
  cluster.run(5);
  cluster.node('n1').disk.hangs = true;
  return cluster;
}

describe('a leader whose own disk hangs (edge case 32)', () => {
  it('leads on for a while: what the others have on disk is committed without it', () => {
    const cluster = stalled();
    const [command = ''] = cluster.write('n1');
    cluster.run(stalledDiskTicks - 1);
    expect(cluster.leader?.id).toBe('n1');
    expect(cluster.clients.appliedAt.has(command)).toBe(true);
  });

  it('hands over then, within a round of messages, and nothing of what was written is lost', () => {
    const cluster = stalled();
    const commands = cluster.write('n1', 3);
    cluster.run(stalledDiskTicks);
    expect(['n2', 'n3']).toContain(cluster.leader?.id);
    for (const command of commands) expect(cluster.clients.appliedAt.has(command)).toBe(true);
    const successor = cluster.elect();
    const [next = ''] = cluster.write(successor.id);
    cluster.run(3);
    expect(cluster.clients.appliedAt.has(next)).toBe(true);
  });

  it('goes even where its successor does not take over, an election timeout later', () => {
    const cluster = stalled();
    cluster.write('n1');
    cluster.run(stalledDiskTicks - 2);
    for (let i = 0; i < 2 + cluster.electionTicks && cluster.node('n1').leads; i++) {
      cluster.tick('n1');
      cluster.network.lose(({ message }) => message.type === 'timeoutNow');
      cluster.settle();
    }
    expect(cluster.node('n1').leads).toBe(false);
  });

  it('leads on as long as nothing waits for its disk', () => {
    const cluster = stalled();
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('leads on where the others could not do without it', () => {
    const cluster = stalled();
    cluster.crash('n3');
    cluster.write('n1');
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('leads on where the others’ disks are no further than its own', () => {
    const cluster = stalled();
    for (const { disk } of cluster.nodes) disk.hangs = true;
    cluster.write('n1');
    cluster.run(5 * stalledDiskTicks);
    expect(cluster.leader?.id).toBe('n1');
  });

  it('whose writes are slow but end leads on', () => {
    const cluster = stalled();
    const { disk } = cluster.node('n1');
    for (let i = 0; i < 10; i++) {
      cluster.write('n1');
      disk.hangs = true;
      cluster.run(stalledDiskTicks - 5);
      disk.hangs = false;
      cluster.settle();
    }
    expect(cluster.leader?.id).toBe('n1');
  });
});

it('a leader does not blame a write for the time of the one before it', () => {
  const lone = new Lone({ stalledDiskTicks }).lead();
  const pass = (ticks: number) => {
    for (let tick = 0; tick < ticks; tick++) {
      const { term, lastIndex } = lone.view;
      for (const from of ['b', 'c']) lone.receive(from, { type: 'appendReply', term, match: lastIndex });
      lone.ticks(1);
    }
  };
  const first = lone.lastWrite;
  lone.step({ type: 'propose', ref: 1, payloads: [{ kind: 'noop' }] });
  pass(stalledDiskTicks - 1);
  lone.sync(first);
  pass(stalledDiskTicks - 1);
  expect(lone.view).toMatchObject({ role: 'leader', transferringTo: null });
  pass(1);
  expect(lone.view.transferringTo).toBe('b');
});

describe('without a leader, one whose own disk hangs', () => {
  const asked = (lone: Lone) => lone.sent().map(({ message }) => message.type);

  it('gives up its leader and asks nobody, until its write has ended', () => {
    const lone = new Lone();
    lone.receive('b', { type: 'heartbeat', term: 1, commit: 0, round: 1 });
    lone.ticks(100);
    expect(lone.view.leader).toBeNull();
    expect(asked(lone)).not.toContain('preVote');
    lone.sync();
    lone.ticks(20);
    expect(asked(lone)).toContain('preVote');
  });

  it('waits for its own vote to be written, and goes on with that election then', () => {
    const lone = new Lone();
    lone.ticks(20);
    lone.receive('b', { type: 'preVoteReply', term: 1, granted: true });
    lone.sent();
    lone.ticks(100);
    expect(asked(lone)).toEqual([]);
    lone.sync();
    lone.ticks(9);
    lone.receive('b', { type: 'voteReply', term: 1, granted: true });
    expect(lone.view).toMatchObject({ role: 'leader', term: 1 });
  });
});
