/** Group commit and idle traffic, counted in disk writes and messages. */
import { describe, expect, it } from 'vitest';
import type { WireMessage } from './wire.ts';
import { openShop, type TestCluster } from './testing/cluster.ts';
import { addPrinter } from './testing/node.ts';

type Cost = { writes: number; messages: number };

/** Measures `changes` concurrent commands on the leader of three nodes, excluding background traffic. */
async function costOf(changes: number): Promise<Cost> {
  const ids = ['a', 'b', 'c'];
  const shop = await openShop({ status: 3_600_000, heartbeat: 400, learnerHeartbeat: 400 }, ids);
  const leader = await shop.ready();
  const cost: Cost = { writes: 0, messages: 0 };
  shop.intercept((_from, _to, message) => {
    if (isReplication(message)) cost.messages += 1;
    return 'pass';
  });
  for (const id of ids) countWrites(shop, id, cost);
  const results = Array.from({ length: changes }, (_, n) =>
    shop.node(leader).running.submit(addPrinter(`model ${n}`)),
  );
  await shop.settled(Promise.all(results));
  await shop.until('everybody has them', () =>
    ids.every((id) => shop.node(id).running.shop.printers.size === changes),
  );
  return cost;
}

function isReplication(message: WireMessage): boolean {
  return message.type === 'raft' && ['append', 'appendReply'].includes(message.message.type);
}

function countWrites(shop: TestCluster, id: string, cost: Cost): void {
  const { storage } = shop.node(id);
  const append = storage.append.bind(storage);
  storage.append = (batch) => {
    if (batch.entries.length > 0) cost.writes += 1;
    return append(batch);
  };
}

describe('one command on three nodes', () => {
  it('costs one write per disk and three messages per follower', async () => {
    const cost = await costOf(1);
    expect(cost.writes).toBe(3);
    // The append, its reply, and a commit notice that needs no reply.
    expect(cost.messages).toBe(2 * 3);
  });
});

describe('200 concurrent commands on three nodes', () => {
  it('cost about as many writes and messages as one', async () => {
    const single = await costOf(1);
    const many = await costOf(200);
    expect(many.writes).toBeLessThanOrEqual(single.writes + 3);
    expect(many.messages).toBeLessThanOrEqual(single.messages + 6);
  });
});

describe('three idle nodes', () => {
  it('exchange only heartbeats and status messages', async () => {
    const shop = await openShop();
    const leader = await shop.ready();
    // Let startup traffic finish.
    await shop.run(1_000);
    const sent = new Map<string, number>();
    shop.intercept((from, _to, message) => {
      const kind = message.type === 'raft' ? message.message.type : message.type;
      const label = `${from === leader ? 'leader' : 'follower'}: ${kind}`;
      sent.set(label, (sent.get(label) ?? 0) + 1);
      return 'pass';
    });
    await shop.run(60_000);
    const { 'leader: heartbeat': heartbeats = 0, ...others } = Object.fromEntries(sent);
    expect(others).toEqual({
      'follower: heartbeatReply': heartbeats,
      'leader: status': 2,
      'follower: status': 4,
    });
    // Five per second per follower, and briefly ten at the start.
    expect(heartbeats / 2).toBeGreaterThanOrEqual(300);
    expect(heartbeats / 2).toBeLessThan(310);
  });
});

describe('20 sequential commands within one tick', () => {
  /** The clock is frozen, so a command that waited for a tick would hang. */
  async function submitSequentially(at: 'leader' | 'follower') {
    const shop = await openShop();
    const leader = await shop.ready();
    await shop.run(100);
    const [submitter = '', other = ''] = ['a', 'b', 'c'].filter((id) => id !== leader);
    let notices = 0;
    shop.intercept((_from, to, sent) => {
      if (to === other && sent.type === 'raft' && 'notice' in sent.message) notices += 1;
      return 'pass';
    });
    const { running } = shop.node(at === 'leader' ? leader : submitter);
    for (let n = 0; n < 20; n++) await running.submit(addPrinter(`model ${n}`));
    return { shop, notices, bystander: shop.node(other).running };
  }

  it.each(['leader', 'follower'] as const)(
    'complete immediately on the %s, with few commit notices to the other follower',
    async (at) => {
      const { shop, notices, bystander } = await submitSequentially(at);
      expect(notices).toBeLessThanOrEqual(3);
      await shop.run(40);
      expect(bystander.shop.printers.size).toBe(20);
    },
  );

  it('are immediately visible to a linearizable read', async () => {
    const { bystander } = await submitSequentially('leader');
    await bystander.barrier();
    expect(bystander.shop.printers.size).toBe(20);
  });
});

describe('an idle node without other members', () => {
  it('wakes every two seconds, and still commits at once', async () => {
    const shop = await openShop({}, ['a']);
    const node = shop.node(await shop.ready());
    await shop.run(2_000);
    node.periodicTicks = 0;
    await shop.run(10_000);
    expect(node.periodicTicks).toBe(5);

    const submittedAt = shop.now;
    await shop.settled(node.running.submit(addPrinter('MK4S')));
    expect(shop.now - submittedAt).toBeLessThan(50);
  });
});
