/** Log compaction and snapshot transfer. */
import { describe, expect, it } from 'vitest';
import { Cluster } from './testing/cluster.ts';
import { entries, CoreHarness } from './testing/core-harness.ts';
import type { SnapshotMeta, Term } from './types.ts';

const configuration = { voters: ['a', 'b', 'c'], outgoing: [], learners: [] };
const snapshotAt = (index: number, term: Term): SnapshotMeta => ({ index, term, configuration });
const chunk = (snapshot: SnapshotMeta, offset: number, done: boolean, term = 3) =>
  ({ type: 'snapshotChunk', term, snapshot, offset, data: Uint8Array.of(1, 2, 3), done }) as const;
const stores = (raft: CoreHarness) => raft.emitted.filter(({ type }) => type === 'storeSnapshotChunk');
const restores = (raft: CoreHarness) => raft.emitted.filter(({ type }) => type === 'restore');
const replies = (raft: CoreHarness) =>
  raft.sent().flatMap(({ message }) => (message.type === 'snapshotReply' ? [message] : []));

describe('a follower receiving a snapshot', () => {
  it('acknowledges it without storing it if its index is already committed', () => {
    const raft = new CoreHarness({ terms: [1, 1, 2, 2], commit: 4 });
    raft.receive('b', chunk(snapshotAt(3, 2), 0, true));
    raft.sync();
    expect(stores(raft)).toEqual([]);
    expect(replies(raft)).toEqual([{ type: 'snapshotReply', term: 3, index: 3, offset: 0, installed: true }]);
    expect(raft.view).toMatchObject({ lastIndex: 4, commit: 4 });
  });

  it('commits up to it and keeps later entries if the log matches', () => {
    const raft = new CoreHarness({ terms: [1, 1, 2, 2] });
    raft.receive('b', chunk(snapshotAt(3, 2), 0, true));
    expect(stores(raft)).toEqual([]);
    expect(raft.view).toMatchObject({ lastIndex: 4, commit: 3 });
    expect(restores(raft)).toEqual([]);
  });

  it('drops it if it conflicts with a committed entry', () => {
    const raft = new CoreHarness({ terms: [1, 1, 2, 2], commit: 4 });
    const effects = raft.receive('b', chunk(snapshotAt(3, 3), 0, true));
    expect(effects).toContainEqual(expect.objectContaining({ type: 'dropped' }));
    expect(effects).toContainEqual({ type: 'contradicted' });
    expect(replies(raft)).toEqual([]);
  });

  it('durably discards a conflicting log before acknowledging', () => {
    const raft = new CoreHarness({ terms: [1, 1, 1, 1, 1, 1] });
    raft.receive('b', chunk(snapshotAt(4, 2), 0, true));
    raft.sync();
    const effects = raft.step({ type: 'snapshotStored', snapshot: snapshotAt(4, 2) });
    expect(effects).toContainEqual({ type: 'restore', snapshot: snapshotAt(4, 2) });
    expect(effects).toContainEqual(expect.objectContaining({ type: 'persist', firstIndex: 5, entries: [] }));
    expect(raft.view).toMatchObject({ firstIndex: 5, lastIndex: 4, lastTerm: 2, commit: 4, applied: 4 });
    expect(replies(raft)).toEqual([]);
    raft.sync();
    expect(replies(raft)).toEqual([{ type: 'snapshotReply', term: 3, index: 4, offset: 0, installed: true }]);
  });

  it('keeps its log if it caught up while the snapshot was being stored', () => {
    const raft = new CoreHarness({ terms: [1] });
    raft.receive('b', chunk(snapshotAt(3, 2), 0, true));
    const log = [...entries(2, 2), ...entries(3, 2), ...entries(4, 3)];
    raft.receive('b', { type: 'append', term: 3, prevIndex: 1, prevTerm: 1, entries: log, commit: 1 });
    raft.step({ type: 'snapshotStored', snapshot: snapshotAt(3, 2) });
    raft.sync();
    expect(raft.view).toMatchObject({ lastIndex: 4, lastTerm: 3, commit: 3, stable: 4 });
  });

  it('stays leader if it was elected while the snapshot was being stored', () => {
    const raft = new CoreHarness({ terms: [1] });
    raft.receive('b', chunk(snapshotAt(3, 2), 0, true));
    const log = [...entries(2, 2), ...entries(3, 2)];
    raft.receive('b', { type: 'append', term: 3, prevIndex: 1, prevTerm: 1, entries: log, commit: 1 });
    raft.sync();
    raft.step({ type: 'disconnected', peer: 'b' });
    raft.becomeLeader();
    raft.step({ type: 'snapshotStored', snapshot: snapshotAt(3, 2) });
    expect(raft.view).toMatchObject({ role: 'leader', commit: 3, applied: 3, lastIndex: 4 });
  });

  it('restarts from offset 0 when the leader changes', () => {
    const raft = new CoreHarness({ terms: [] });
    raft.receive('b', chunk(snapshotAt(9, 2), 0, false));
    raft.step({ type: 'snapshotChunkStored', snapshot: snapshotAt(9, 2), offset: 3 });
    raft.sync();
    expect(replies(raft)).toMatchObject([{ offset: 3, installed: false }]);
    raft.receive('c', chunk(snapshotAt(9, 2), 3, true, 4));
    raft.sync();
    expect(stores(raft)).toHaveLength(1);
    expect(replies(raft)).toMatchObject([{ term: 4, offset: 0, installed: false }]);
    raft.receive('c', chunk(snapshotAt(9, 2), 0, true, 4));
    expect(stores(raft).at(-1)).toMatchObject({ offset: 0, done: true });
  });

  it('replies to out-of-order and duplicate chunks with its current offset', () => {
    const raft = new CoreHarness({ terms: [] });
    const meta = snapshotAt(9, 2);
    raft.receive('b', chunk(meta, 6, false));
    raft.receive('b', chunk(meta, 0, false));
    raft.receive('b', chunk(meta, 0, false));
    raft.step({ type: 'snapshotChunkStored', snapshot: meta, offset: 3 });
    raft.receive('b', chunk(meta, 0, false));
    raft.sync();
    expect(stores(raft)).toHaveLength(1);
    expect(replies(raft).map(({ offset }) => offset)).toEqual([0, 3, 3]);
  });

  it('switches to a newer snapshot from the same leader, but not to an older one', () => {
    const raft = new CoreHarness({ terms: [] });
    raft.receive('b', chunk(snapshotAt(9, 2), 0, false));
    raft.step({ type: 'snapshotChunkStored', snapshot: snapshotAt(9, 2), offset: 3 });
    raft.receive('b', chunk(snapshotAt(12, 2), 0, false));
    raft.step({ type: 'snapshotChunkStored', snapshot: snapshotAt(12, 2), offset: 3 });
    raft.receive('b', chunk(snapshotAt(9, 2), 3, true));
    expect(stores(raft).map((effect) => 'snapshot' in effect && effect.snapshot.index)).toEqual([9, 12]);
  });

  it('requests it again if verification fails', () => {
    const raft = new CoreHarness({ terms: [] });
    const meta = snapshotAt(9, 2);
    raft.receive('b', chunk(meta, 0, false));
    raft.step({ type: 'snapshotChunkStored', snapshot: meta, offset: 3 });
    raft.receive('b', chunk(meta, 3, true));
    raft.step({ type: 'snapshotRejected', snapshot: meta });
    raft.sync();
    expect(replies(raft).map(({ offset }) => offset)).toEqual([3, 0]);
    raft.receive('b', chunk(meta, 0, false));
    expect(stores(raft)).toHaveLength(3);
  });
});

describe('restart after a crash during snapshot installation', () => {
  const open = (snapshot: SnapshotMeta, ...terms: Term[]) =>
    new CoreHarness({
      restored: {
        hardState: { term: 3, vote: null, commit: 0 },
        snapshot,
        entries: entries(1, ...terms),
        damaged: false,
      },
    });

  it('skips covered entries and keeps the tail', () => {
    expect(open(snapshotAt(2, 1), 1, 1, 2).view).toMatchObject({
      firstIndex: 3,
      lastIndex: 3,
      lastTerm: 2,
      commit: 2,
    });
  });
  it('uses only the snapshot if the log ends before it', () => {
    expect(open(snapshotAt(5, 2), 1, 1, 2).view).toMatchObject({ firstIndex: 6, lastIndex: 5, lastTerm: 2 });
  });
  it('discards a tail with a lower term than the snapshot', () => {
    expect(open(snapshotAt(2, 3), 1, 1, 2).view).toMatchObject({ lastIndex: 2, lastTerm: 3 });
  });
});

describe('a leader with a snapshot', () => {
  const compacted = (settings = {}) => {
    const cluster = new Cluster({ size: 3, keepBehindSnapshot: 0, chunkBytes: 40, ...settings });
    cluster.electNode('n1');
    cluster.run(3);
    cluster.crash('n3');
    cluster.write('n1', 10);
    cluster.run(3);
    cluster.node('n1').compact();
    cluster.settle();
    return cluster;
  };

  it('sends it in chunks to a lagging follower when the log is fully compacted', () => {
    const cluster = compacted();
    expect(cluster.node('n1').view.firstIndex).toBe(cluster.node('n1').view.lastIndex + 1);
    cluster.restart('n3');
    cluster.run(60);
    expect(cluster.node('n3').machine.commands).toHaveLength(10);
    expect(cluster.node('n3').disk.snapshot?.meta.index).toBe(cluster.node('n1').view.lastIndex);
    expect(cluster.node('n1').view.progress.get('n3')?.state).toBe('replicate');
  });

  it('accepts writes during the transfer and replicates them afterwards', () => {
    const cluster = compacted();
    cluster.restart('n3');
    for (let i = 0; i < 30; i++) {
      cluster.write('n1');
      cluster.tick('n1', 'n2', 'n3');
      for (let n = 0; n < 5; n++) cluster.deliver();
      for (const node of cluster.nodes) node.sync();
      cluster.node('n3').syncSnapshot();
    }
    cluster.run(20);
    expect(cluster.node('n3').machine.commands).toHaveLength(40);
  });

  it('restarts the transfer if a newer snapshot replaces it', () => {
    const cluster = compacted();
    cluster.restart('n3');
    const started = () => cluster.node('n1').view.progress.get('n3')?.state === 'snapshot';
    for (let i = 0; i < 200 && !started(); i++) {
      if (cluster.network.inFlight.length > 0) cluster.deliver();
      else cluster.tick('n1');
    }
    expect(started()).toBe(true);
    for (let i = 0; i < 6; i++) {
      cluster.deliver();
      cluster.node('n3').syncSnapshot();
    }
    cluster.write('n1', 5);
    cluster.network.drop(({ to }) => to === 'n3');
    cluster.settle();
    cluster.node('n1').compact();
    cluster.run(60);
    expect(cluster.node('n3').machine.commands).toHaveLength(15);
    expect(cluster.node('n3').disk.rejections).toBe(0);
  });

  it.each([1, 2, 3, 4, 5, 6])('survives the loss of chunk %i followed by a leader change', (nth) => {
    const cluster = compacted();
    cluster.node('n2').compact();
    cluster.settle();
    cluster.restart('n3');
    let chunks = 0;
    for (let i = 0; i < 400; i++) {
      const next = cluster.network.inFlight[0];
      if (next?.message.type === 'snapshotChunk' && ++chunks === nth) {
        cluster.network.take(0);
        cluster.crash('n1');
        cluster.restart('n1');
        cluster.electNode('n2');
      } else if (next !== undefined) cluster.deliver();
      else {
        for (const node of cluster.nodes) node.sync();
        cluster.node('n3').syncSnapshot();
        cluster.tick('n1', 'n2', 'n3');
      }
    }
    cluster.run(60);
    expect(chunks).toBeGreaterThanOrEqual(nth);
    expect(cluster.node('n3').machine.commands).toHaveLength(10);
    expect(cluster.node('n3').disk.rejections).toBe(0);
  });
});

describe('compaction', () => {
  it('retains some entries for slightly lagging followers', () => {
    const cluster = new Cluster({ size: 3, keepBehindSnapshot: 4 });
    cluster.electNode('n1');
    cluster.run(3);
    cluster.network.partition(['n1', 'n2'], ['n3']);
    cluster.write('n1', 3);
    cluster.run(3);
    cluster.node('n1').compact();
    cluster.settle();
    cluster.network.heal();
    cluster.run(10);
    expect(cluster.node('n3').machine.commands).toHaveLength(3);
    expect(cluster.node('n3').disk.snapshot).toBeNull();
  });

  it('throws if the snapshot covers unapplied entries', () => {
    const raft = new CoreHarness({ terms: [1, 1] });
    expect(() => raft.step({ type: 'compacted', snapshot: snapshotAt(2, 1) })).toThrow('not applied');
  });
});
