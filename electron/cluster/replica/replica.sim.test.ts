import { describe, expect, it } from 'vitest';
import { KeyReusedError, NewerEntryError, NotApplied, OutcomeUnknown } from './errors.ts';
import { WINDOW } from './state-machine/sessions.ts';
import { openShop } from './testing/cluster.ts';
import { addPrinter } from './testing/node.ts';

const KEY = { key: 'key-0001' };
const done = (id: string) => ({ ok: true, id });

describe('a write', () => {
  it('is forwarded by a follower and returns the result or refusal', async () => {
    const shop = await openShop();
    await shop.ready();
    const [follower] = shop.followers();
    const { running } = shop.node(follower!);
    expect(await shop.settled(running.submit(addPrinter('MK4')))).toMatchObject(done('PR-0001'));
    expect(shop.node(follower!).printers('MK4')).toBe(1);
    const refused = await shop.settled(running.submit({ type: 'job.start', id: 'J-0099' }));
    expect(refused).toMatchObject({ ok: false, refusal: { code: 'notFound' } });
  });

  it('keeps its principal when it is forwarded', async () => {
    const shop = await openShop();
    await shop.ready();
    const { running } = shop.node(shop.followers()[0]!);
    const write = running.submit(addPrinter('MK4'), { principal: { kind: 'token', id: 'revoked' } });
    expect(await shop.settled(write)).toMatchObject({ refusal: { code: 'forbidden' } });
  });

  it('is visible on every node after a read barrier', async () => {
    const shop = await openShop();
    await shop.ready();
    for (const [n, writer] of ['a', 'b', 'c', 'a'].entries()) {
      const model = `model ${n}`;
      await shop.settled(shop.node(writer).running.submit(addPrinter(model)));
      for (const reader of ['a', 'b', 'c']) {
        expect(await shop.settled(shop.node(reader).running.barrier())).toBeUndefined();
        expect(shop.node(reader).printers(model)).toBe(1);
      }
    }
  });

  it('is applied once and completes if the leader fails mid-write', async () => {
    const shop = await openShop();
    const first = await shop.ready();
    const [follower] = shop.followers();
    // Either only the leader has the entry, or all nodes do and the commit notice is lost.
    for (const lost of ['append', 'heartbeat'] as const) {
      const leader = shop.leader() ?? first;
      const writer = shop.followers()[0] ?? follower!;
      const end = shop.intercept((from, _to, message) =>
        from === leader && message.type === 'raft' && message.message.type === lost ? 'lose' : 'pass',
      );
      const answer = shop.node(writer).running.submit(addPrinter(lost));
      await shop.run(50);
      shop.isolate(leader);
      end();
      expect(await shop.settled(answer)).toMatchObject({ ok: true });
      shop.rejoin(leader);
      await shop.ready();
      for (const id of ['a', 'b', 'c']) expect(shop.node(id).printers(lost)).toBe(1);
    }
  });

  it('is applied once if the forwarded message is lost or delayed', async () => {
    const shop = await openShop();
    await shop.ready();
    const [follower] = shop.followers();
    for (const outcome of ['lose', { later: 1_500 }] as const) {
      let forwards = 0;
      const end = shop.intercept((_from, _to, message) =>
        message.type === 'forward' && forwards++ === 0 ? outcome : 'pass',
      );
      const model = JSON.stringify(outcome);
      const answer = shop.node(follower!).running.submit(addPrinter(model));
      expect(await shop.settled(answer)).toMatchObject({ ok: true });
      expect(forwards).toBe(2);
      await shop.run(2_000);
      expect(shop.node(follower!).printers(model)).toBe(1);
      end();
    }
  });

  it('returns the original result when retried elsewhere with its key, and rejects key reuse', async () => {
    const shop = await openShop();
    await shop.ready();
    const first = await shop.settled(shop.node('a').running.submit(addPrinter('MK4'), KEY));
    expect(await shop.settled(shop.node('b').running.submit(addPrinter('MK4'), KEY))).toEqual(first);
    const other = await shop.settled(shop.node('c').running.submit(addPrinter('MINI'), KEY));
    expect(other).toBeInstanceOf(KeyReusedError);
    expect(shop.node('c').running.shop.printers.size).toBe(1);
  });

  it('fails as not applied after 2 s without a quorum and reports the reachable voters', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    for (const id of shop.followers()) await shop.stop(id);
    const { running } = shop.node(leader);
    const from = shop.now;
    const both = await shop.settled(
      Promise.allSettled([running.submit(addPrinter('MK4')), running.barrier()]),
    );
    const notApplied = {
      status: 'rejected',
      reason: { name: 'NotApplied', message: expect.stringContaining('only 1 of') as string },
    };
    expect(both).toMatchObject([notApplied, notApplied]);
    expect(shop.now - from).toBeLessThanOrEqual(2_050);
    for (const id of ['a', 'b', 'c'].filter((candidate) => candidate !== leader)) await shop.start(id);
    await shop.ready();
    expect(shop.node(leader).printers('MK4')).toBe(0);
  });

  it('has an unknown outcome after 5 s if a leader may have received it', async () => {
    const shop = await openShop();
    await shop.ready();
    const [follower] = shop.followers();
    shop.intercept((_from, _to, message) => (message.type === 'forward' ? 'lose' : 'pass'));
    const from = shop.now;
    expect(await shop.settled(shop.node(follower!).running.submit(addPrinter('MK4')))).toBeInstanceOf(
      OutcomeUnknown,
    );
    expect(shop.now - from).toBeGreaterThanOrEqual(5_000);
    expect(shop.now - from).toBeLessThanOrEqual(5_050);
  });

  it('is rejected immediately when the window is full, while earlier writes complete', async () => {
    const shop = await openShop();
    await shop.ready();
    const { running } = shop.node(shop.followers()[0]!);
    const answers = Array.from({ length: WINDOW }, (_, n) => running.submit(addPrinter(`${n}`)));
    expect(await shop.settled(running.submit(addPrinter('too many')))).toBeInstanceOf(NotApplied);
    const all = (await shop.settled(Promise.all(answers))) as { ok: boolean; id: string }[];
    expect(new Set(all.map(({ id }) => id)).size).toBe(WINDOW);
    expect(await shop.settled(running.submit(addPrinter('again')))).toMatchObject({ ok: true });
  });
});

describe('a node', () => {
  it('opens a new session and catches up after a restart mid-write', async () => {
    const shop = await openShop();
    await shop.ready();
    const [follower, other] = shop.followers();
    await shop.settled(shop.node(follower!).running.submit(addPrinter('before')));
    // In flight at shutdown, and delivered after the restart.
    const end = shop.intercept((_from, _to, message) =>
      message.type === 'forward' ? { later: 300 } : 'pass',
    );
    const cutOff = shop.node(follower!).running.submit(addPrinter('meanwhile'));
    const outcome = shop.settled(cutOff);
    await shop.run(50);
    await shop.stop(follower!);
    expect(await outcome).toBeInstanceOf(OutcomeUnknown);
    end();
    await shop.start(follower!);
    await shop.ready();
    const after = await shop.settled(shop.node(follower!).running.submit(addPrinter('after')));
    expect(after).toMatchObject({ ok: true });
    for (const id of [follower!, other!]) {
      expect(shop.node(id).printers('before')).toBe(1);
      expect(shop.node(id).printers('meanwhile')).toBeLessThanOrEqual(1);
      expect(shop.node(id).printers('after')).toBe(1);
    }
  });

  it('opens a new session if its session ends, and reports in-flight writes as unknown', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const [follower] = shop.followers();
    const { running } = shop.node(follower!);
    const end = shop.intercept((_from, _to, message) =>
      message.type === 'forward' ? { later: 400 } : 'pass',
    );
    const write = shop.settled(running.submit(addPrinter('under way')));
    await shop.run(50);
    shop.sendAs(follower!, leader, { type: 'open', session: 'another boot' });
    expect(await write).toBeInstanceOf(OutcomeUnknown);
    end();
    expect(await shop.settled(running.submit(addPrinter('next')))).toMatchObject({ ok: true });
    await shop.run(1_000);
    expect([shop.node(follower!).printers('under way'), shop.node(follower!).printers('next')]).toEqual([
      0, 1,
    ]);
  });

  it('compacts its log and sends a snapshot to a follower that was offline', async () => {
    const shop = await openShop({ snapshotCommands: 400 });
    const leader = await shop.ready();
    const [offline, other] = shop.followers();
    await shop.stop(offline!);
    for (let n = 0; n < 8; n++) {
      const writes = Array.from({ length: 200 }, (_, i) => addPrinter(`${n}/${i}`));
      await shop.settled(Promise.all(writes.map((write) => shop.node(other!).running.submit(write))));
    }
    const { snapshotIndex, core } = shop.node(leader).running.status();
    expect(snapshotIndex).toBeGreaterThan(1_000);
    expect(core.firstIndex).toBeGreaterThan(snapshotIndex - 1_001);
    expect(shop.node(leader).storage.dropped).toBe(snapshotIndex);
    await shop.start(offline!);
    // A snapshot of 1,600 printers takes about 10 s of virtual time.
    await shop.until('the snapshot is installed', () => shop.node(offline!).resets > 0, 20_000);
    await shop.ready();
    expect(shop.node(offline!).resets).toBe(1);
    expect(await shop.settled(shop.node(offline!).running.submit(addPrinter('back')))).toMatchObject({
      ok: true,
    });
    await shop.settled(shop.node(leader).running.barrier());
    const digests = ['a', 'b', 'c'].map((id) => shop.node(id).running.status().digest);
    expect(new Set(digests).size).toBe(1);
    // It also restarts from the received snapshot and the log that follows it.
    await shop.stop(offline!);
    await shop.start(offline!);
    await shop.ready();
    expect(shop.node(offline!).running.status().digest).toBe(shop.node(leader).running.status().digest);
  });

  it('counts every command of a batch towards a snapshot', async () => {
    const shop = await openShop({ snapshotCommands: 100 });
    const { running } = shop.node(await shop.ready());
    const commands = Array.from(
      { length: 60 },
      () => ({ type: 'printer.create', maker: 'A', model: 'B' }) as const,
    );
    await shop.settled(running.submit({ type: 'batch', commands }));
    expect(running.status().snapshotIndex).toBe(0);
    await shop.settled(running.submit({ type: 'batch', commands }));
    await shop.until('a snapshot', () => running.status().snapshotIndex === running.appliedIndex);
  });

  it('replaces a corrupt snapshot when a follower needs it', async () => {
    const shop = await openShop({ snapshotCommands: 100, keepBehindSnapshot: 10 });
    const { running, storage } = shop.node(await shop.ready());
    const [offline] = shop.followers();
    await shop.stop(offline!);
    await shop.settled(
      Promise.all(Array.from({ length: 150 }, (_, n) => running.submit(addPrinter(`${n}`)))),
    );
    await shop.run(500);
    storage.corruptSnapshot = storage.snapshot;
    await shop.start(offline!);
    await shop.run(4_000);
    expect(running.status().drops).toMatchObject({ 'own snapshot damaged': 1 });
    expect(shop.node(offline!).running.status().digest).toBe(running.status().digest);
  });

  describe('with a large apply backlog', () => {
    /** Starts three nodes and blocks one follower from applying entries. */
    async function withBlockedFollower() {
      const shop = await openShop({ snapshotCommands: 20, unappliedBytes: 10_000 });
      const leader = await shop.ready();
      const [slow, other] = shop.followers();
      const write = async (count: number) => {
        for (let n = 0; n < count; n++)
          await shop.settled(shop.node(leader).running.submit(addPrinter('x'.repeat(80))));
      };
      await write(20);
      const { storage } = shop.node(slow!);
      await shop.until('a snapshot', () => storage.snapshot !== null);
      await shop.stop(slow!);
      let resume = () => {};
      storage.reading = new Promise((resolve) => (resume = resolve));
      await shop.start(slow!);
      await shop.run(500);
      const lastOf = (id: string) => shop.node(id).running.core.lastIndex;
      return { shop, leader, slow: slow!, other: other!, write, resume, lastOf };
    }

    it('is throttled while the others form a quorum, and catches up', async () => {
      const { shop, leader, slow, write, resume, lastOf } = await withBlockedFollower();
      const before = lastOf(slow);
      await write(200);
      expect(lastOf(leader) - before).toBeGreaterThanOrEqual(200);
      // Its backlog limit, plus entries sent before it could signal backpressure.
      expect(lastOf(slow) - before).toBeLessThan(60);
      expect(shop.leader()).toBe(leader);
      resume();
      await shop.until('it has everything', () => shop.node(slow).running.appliedIndex >= lastOf(leader));
      expect(shop.node(slow).running.status().digest).toBe(shop.node(leader).running.status().digest);
    });

    it('still completes a quorum, which then accepts writes only up to its backlog limit', async () => {
      const { shop, leader, slow, other, resume, lastOf } = await withBlockedFollower();
      await shop.stop(other);
      const write = () => shop.settled(shop.node(leader).running.submit(addPrinter('x'.repeat(80))));
      expect(await write()).toMatchObject({ ok: true });
      const before = lastOf(leader);
      let answer = await write();
      while (!(answer instanceof NotApplied) && lastOf(leader) - before < 200) answer = await write();
      expect(answer).toBeInstanceOf(NotApplied);
      expect(lastOf(slow)).toBe(lastOf(leader));
      resume();
      await shop.until('it has caught up', () => shop.node(slow).running.appliedIndex >= lastOf(leader));
      await shop.run(200);
      expect(await write()).toMatchObject({ ok: true });
    });
  });

  it('reports a damaged log to its peers until it is repaired', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const [follower] = shop.followers();
    const reportedDamaged = (at: string) => shop.node(at).running.status().peers.get(follower!)?.damaged;
    await shop.until('the log is reported intact', () => reportedDamaged(leader) === false);
    await shop.stop(follower!);
    shop.node(follower!).storage.damaged = true;
    await shop.start(follower!);
    await shop.until('the log is reported damaged', () => reportedDamaged(leader) === true);
    // Only a leader elected after the damage can determine what was lost.
    await shop.stop(leader);
    await shop.start(leader);
    await shop.ready();
    await shop.until('the log is repaired', () => reportedDamaged(shop.leader()!) === false);
  });

  it('rejects pending and new requests when stopped', async () => {
    const shop = await openShop();
    await shop.ready();
    const [follower] = shop.followers();
    const { running } = shop.node(follower!);
    shop.intercept((from) => (from === follower ? 'lose' : 'pass'));
    const sent = running.submit(addPrinter('sent'));
    await shop.run(50);
    const fresh = running.submit(addPrinter('fresh'));
    const read = running.barrier();
    const answers = Promise.allSettled([sent, fresh, read]);
    await shop.stop(follower!);
    const names = (await answers).map((answer) =>
      answer.status === 'rejected' ? (answer.reason as Error).name : '',
    );
    expect(names).toEqual(['OutcomeUnknown', 'NotApplied', 'NotApplied']);
    expect(await shop.settled(running.submit(addPrinter('late')))).toBeInstanceOf(NotApplied);
    expect(await shop.settled(running.barrier())).toBeInstanceOf(NotApplied);
    expect(shop.node(follower!).storage.closed).toBe(1);
  });

  it('reports a disk failure and stops while the others continue', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const failure = new Error('the disk is gone');
    shop.node(leader).storage.failure = failure;
    const write = shop.settled(shop.node(leader).running.submit(addPrinter('MK4')));
    const from = shop.now;
    await shop.until('the end', () => shop.node(leader).fatal !== null);
    expect(shop.node(leader).fatal).toBe(failure);
    expect(await write).toBeInstanceOf(OutcomeUnknown);
    const others = ['a', 'b', 'c'].filter((id) => id !== leader);
    await shop.until('another leader', () =>
      others.some((id) => shop.node(id).running.status().core.role === 'leader'),
    );
    // Its connections closed immediately, so no election timeout was needed.
    expect(shop.now - from).toBeLessThan(500);
    expect(await shop.settled(shop.node(others[0]!).running.submit(addPrinter('MINI')))).toMatchObject({
      ok: true,
    });
    await shop.stop(leader);
    expect(shop.node(leader).storage.closed).toBe(1);
  });

  it('stays marked as stalled between writes that each take 4 s', async () => {
    const shop = await openShop();
    const leader = shop.node(await shop.ready());
    const slow = shop.node(shop.followers()[0]!);
    let endWrite: () => void = () => undefined;
    slow.storage.writing = () => new Promise((resolve) => (endWrite = resolve));
    const stalledSamples: unknown[] = [];
    for (let second = 1; second <= 16; second++) {
      await shop.settled(leader.running.submit(addPrinter(`model ${second}`)));
      if (second % 4 === 0) endWrite();
      await shop.run(1_000);
      if (second > 8) stalledSamples.push(leader.running.peers.get(slow.id)?.stalled);
    }
    slow.storage.writing = () => Promise.resolve();
    endWrite();
    expect(stalledSamples).toEqual(Array(8).fill(true));
  });

  it('is not marked as stalled by 2 s writes, even if a command waits for two', async () => {
    const shop = await openShop({}, ['a']);
    const { storage, running } = shop.node(await shop.ready());
    storage.writing = () => new Promise((resolve) => setTimeout(resolve, 2_000));
    const answers = [];
    const stalledSamples = [];
    for (let n = 0; n < 20; n++) {
      answers.push(running.submit(addPrinter(`model ${n}`)));
      await shop.run(500);
      stalledSamples.push(running.status().stalled);
    }
    storage.writing = () => Promise.resolve();
    expect(await shop.settled(Promise.all(answers))).toMatchObject(Array(20).fill({ ok: true }));
    expect(stalledSamples).not.toContain(true);
  });

  it('drops protocol violations, counts them by reason and continues', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    const [faulty] = shop.followers();
    const { term, lastIndex } = shop.node(leader).running.status().core;
    const message = { type: 'appendReply', term, match: lastIndex + 1_000 } as const;
    for (let n = 0; n < 2; n++) shop.sendAs(faulty!, leader, { type: 'raft', message });
    await shop.run(50);
    expect(shop.node(leader).running.status().drops).toMatchObject({ 'acknowledges what was never sent': 2 });
    expect(shop.leader()).toBe(leader);
  });

  it('keeps a command that no node could read out of the log', async () => {
    const shop = await openShop();
    const leader = shop.node(await shop.ready()).running;
    const { lastIndex } = leader.core;
    // JSON turns NaN into null.
    const invalid = leader.submit({ type: 'spool.weigh', id: 'S-1', remainingMg: NaN });
    const [failure, result] = await Promise.all([
      invalid.catch((cause: unknown) => cause),
      leader.submit(addPrinter('valid')),
      shop.run(6_000),
    ]);
    expect(failure).toBeInstanceOf(Error);
    expect(result).toMatchObject({ ok: true });
    expect(leader.core.lastIndex).toBe(lastIndex + 1);
    expect(leader.status().drops['invalid command']).toBeGreaterThan(0);
  });

  it('stops before an entry from a newer version', async () => {
    const shop = await openShop();
    await shop.ready();
    const [old] = shop.followers();
    await shop.stop(old!);
    const { storage } = shop.node(old!);
    const last = storage.entries.at(-1)!;
    const data = JSON.stringify({ at: 0, age: 0, body: { type: 'something new' } });
    const newer = { ...last, index: last.index + 1, payload: { kind: 'command' as const, data } };
    storage.entries = [...storage.entries, newer];
    storage.hardState = { ...storage.hardState, commit: newer.index };
    await shop.start(old!);
    await shop.until('the end', () => shop.node(old!).fatal !== null);
    expect(shop.node(old!).fatal).toBeInstanceOf(NewerEntryError);
    expect(shop.node(old!).running.appliedIndex).toBe(last.index);
    expect(await shop.settled(shop.node(old!).running.barrier())).toBeInstanceOf(NotApplied);
  });
});
