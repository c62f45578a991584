import { describe, expect, it } from 'vitest';
import type { NodeId } from '../raft/types.ts';
import { StatusExchange } from './status-exchange.ts';
import { openShop } from './testing/shop.ts';
import type { Of } from './wire.ts';

const THEIRS: Of<'status'> = {
  type: 'status',
  applied: 7,
  last: 7,
  damaged: false,
  forked: false,
  stalled: false,
  rules: 2,
  wall: 0,
};

/** An exchange that has already swapped statuses with `b` and `c`. */
function acquainted() {
  const own = { applied: 1, last: 1, damaged: false, forked: false, stalled: false };
  const backlogs = new Map([
    ['b', 0],
    ['c', 0],
  ]);
  const time = { wall: 0 };
  const sent: NodeId[] = [];
  const lastTo = new Map<NodeId, Of<'status'>>();
  const exchange = new StatusExchange({
    links: {
      send: (to, message) => {
        sent.push(to);
        lastTo.set(to, message);
      },
      connected: () => new Set(backlogs.keys()),
      backlogs: () => backlogs,
    },
    clock: { wall: () => time.wall, monotonic: () => 0 },
    own: () => own,
    commit: () => own.applied,
  });
  const toldInBeat = () => {
    exchange.beat();
    return sent.splice(0);
  };
  for (const peer of backlogs.keys()) exchange.heard(peer, THEIRS);
  toldInBeat();
  return { exchange, own, time, backlogs, sent, lastTo, toldInBeat };
}

describe("peer lag", () => {
  it("excludes entries committed since the last report", () => {
    const { exchange, own } = acquainted();
    for (let beat = 0; beat < 10; beat++) {
      exchange.heard('b', { ...THEIRS, applied: own.applied - 1 });
      own.applied += 500;
      exchange.beat();
      expect(exchange.peers.get('b')?.lag).toBe(1);
    }
  });

  it("grows if the peer stops reporting", () => {
    const { exchange, own } = acquainted();
    own.applied = THEIRS.applied + 40;
    for (let beat = 0; beat < 4; beat++) exchange.beat();
    expect(exchange.peers.get('b')?.lag).toBe(40);
  });
});

describe("replica status", () => {
  it("is broadcast once per change", () => {
    const { own, toldInBeat } = acquainted();
    expect(toldInBeat()).toEqual([]);
    own.applied++;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], []]);
  });

  it("is sent to a new peer without waking the others", () => {
    const { exchange, backlogs, toldInBeat } = acquainted();
    backlogs.set('d', 0);
    exchange.up('d');
    exchange.heard('d', THEIRS);
    expect([toldInBeat(), toldInBeat()]).toEqual([['d'], []]);
  });

  it("is requested from a new peer until it replies", () => {
    const { exchange, backlogs, lastTo, toldInBeat } = acquainted();
    backlogs.set('d', 0);
    exchange.up('d');
    expect([toldInBeat(), toldInBeat()]).toEqual([['d'], ['d']]);
    expect(lastTo.get('d')?.asks).toBe(true);
    exchange.heard('d', THEIRS);
    expect([toldInBeat(), toldInBeat()]).toEqual([['d'], []]);
  });

  it("is sent on request without a request in return", () => {
    const { exchange, backlogs, sent, lastTo, toldInBeat } = acquainted();
    backlogs.set('d', 0);
    exchange.heard('d', { ...THEIRS, asks: true });
    expect(sent.splice(0)).toEqual(['d']);
    expect(lastTo.get('d')).not.toHaveProperty('asks');
    expect(toldInBeat()).toEqual([]);
  });

  it("is resent while a connection is congested, and once afterwards", () => {
    const { own, time, backlogs, lastTo, toldInBeat } = acquainted();
    backlogs.set('b', 8_000_000);
    own.damaged = true;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], ['b']]);
    backlogs.set('b', 0);
    time.wall = 500;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b'], []]);
    expect(lastTo.get('b')).toMatchObject({ damaged: true, wall: 500 });
  });

  it("is sent once if the backlog is small", () => {
    const { own, backlogs, toldInBeat } = acquainted();
    backlogs.set('b', 80);
    own.applied++;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], []]);
  });

  it("is resent to a peer that requested it during congestion", () => {
    const { exchange, backlogs, sent, toldInBeat } = acquainted();
    backlogs.set('b', 8_000_000);
    exchange.heard('b', { ...THEIRS, asks: true });
    expect(sent.splice(0)).toEqual(['b']);
    backlogs.set('b', 0);
    expect([toldInBeat(), toldInBeat()]).toEqual([['b'], []]);
  });
});

describe("idle workstations after a partition", () => {
  it("exchange statuses within a second of reconnecting", async () => {
    const shop = await openShop();
    await shop.ready();
    await shop.run(2_000);
    const [one = '', other = ''] = shop.followers();
    const knows = () => shop.node(one).running.peers.has(other);
    shop.isolate(one);
    await shop.until('it is missed', () => !knows());
    shop.rejoin(one);
    await shop.until('it knows', knows, 1_000);
  });
});

describe("a disconnected peer", () => {
  it("is forgotten except for its supported rules version", () => {
    const { exchange, backlogs, toldInBeat } = acquainted();
    exchange.up('b');
    backlogs.delete('b');
    exchange.down('b');
    expect([...exchange.peers.keys()]).toEqual(['c']);
    expect(exchange.knownRules.get('b')).toBe(2);
    expect(toldInBeat()).toEqual([]);
  });
});
