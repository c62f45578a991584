import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../raft/types.ts';
import { StatusExchange, StatusThrottle } from './status-exchange.ts';
import { openShop } from '../testing/cluster.ts';
import type { WireMessageOf } from '../wire.ts';

const PEER_STATUS: WireMessageOf<'status'> = {
  type: 'status',
  applied: 7,
  last: 7,
  damaged: false,
  forked: false,
  stalled: false,
  wall: 0,
};

/** An exchange that has already swapped statuses with `b` and `c`. */
function setup() {
  const own = { applied: 1, last: 1, damaged: false, forked: false, stalled: false };
  const backlogs = new Map([
    ['b', 0],
    ['c', 0],
  ]);
  const time = { wall: 0 };
  const sent: NodeId[] = [];
  const lastTo = new Map<NodeId, WireMessageOf<'status'>>();
  const exchange = new StatusExchange({
    transport: {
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
  const nextRecipients = () => {
    exchange.sendDue();
    return sent.splice(0);
  };
  for (const peer of backlogs.keys()) exchange.receive(peer, PEER_STATUS);
  nextRecipients();
  return { exchange, own, time, backlogs, sent, lastTo, toldInBeat: nextRecipients };
}

describe('peer lag', () => {
  it('excludes entries committed since the last report', () => {
    const { exchange, own } = setup();
    for (let round = 0; round < 10; round++) {
      exchange.receive('b', { ...PEER_STATUS, applied: own.applied - 1 });
      own.applied += 500;
      exchange.sendDue();
      expect(exchange.peers.get('b')?.lag).toBe(1);
    }
  });

  it('grows if the peer stops reporting', () => {
    const { exchange, own } = setup();
    own.applied = PEER_STATUS.applied + 40;
    for (let round = 0; round < 4; round++) exchange.sendDue();
    expect(exchange.peers.get('b')?.lag).toBe(40);
  });
});

it("keeps a peer's time when the local clock jumps, until the peer disconnects", () => {
  const { exchange, time } = setup();
  time.wall = 3_600_000;
  exchange.sendDue();
  exchange.onPeerDown('c');
  expect([...exchange.peerClocks()]).toEqual([['b', PEER_STATUS.wall]]);
});

describe('replica status', () => {
  it('is broadcast once per change', () => {
    const { own, toldInBeat: nextRecipients } = setup();
    expect(nextRecipients()).toEqual([]);
    own.applied++;
    expect([nextRecipients(), nextRecipients()]).toEqual([['b', 'c'], []]);
  });

  it('is sent to a new peer without waking the others', () => {
    const { exchange, backlogs, toldInBeat: nextRecipients } = setup();
    backlogs.set('d', 0);
    exchange.onPeerUp('d');
    exchange.receive('d', PEER_STATUS);
    expect([nextRecipients(), nextRecipients()]).toEqual([['d'], []]);
  });

  it('is requested from a new peer until it replies', () => {
    const { exchange, backlogs, lastTo, toldInBeat: nextRecipients } = setup();
    backlogs.set('d', 0);
    exchange.onPeerUp('d');
    expect([nextRecipients(), nextRecipients()]).toEqual([['d'], ['d']]);
    expect(lastTo.get('d')?.wantsReply).toBe(true);
    exchange.receive('d', PEER_STATUS);
    expect([nextRecipients(), nextRecipients()]).toEqual([['d'], []]);
  });

  it('is sent on request without a request in return', () => {
    const { exchange, backlogs, sent, lastTo, toldInBeat: nextRecipients } = setup();
    backlogs.set('d', 0);
    exchange.receive('d', { ...PEER_STATUS, wantsReply: true });
    expect(sent.splice(0)).toEqual(['d']);
    expect(lastTo.get('d')).not.toHaveProperty('wantsReply');
    expect(nextRecipients()).toEqual([]);
  });

  it('is resent while a connection is congested, and once afterwards', () => {
    const { own, time, backlogs, lastTo, toldInBeat: nextRecipients } = setup();
    backlogs.set('b', 8_000_000);
    own.damaged = true;
    expect([nextRecipients(), nextRecipients()]).toEqual([['b', 'c'], ['b']]);
    backlogs.set('b', 0);
    time.wall = 500;
    expect([nextRecipients(), nextRecipients()]).toEqual([['b'], []]);
    expect(lastTo.get('b')).toMatchObject({ damaged: true, wall: 500 });
  });

  it('is sent once if the backlog is small', () => {
    const { own, backlogs, toldInBeat: nextRecipients } = setup();
    backlogs.set('b', 80);
    own.applied++;
    expect([nextRecipients(), nextRecipients()]).toEqual([['b', 'c'], []]);
  });

  it('is resent to a peer that requested it during congestion', () => {
    const { exchange, backlogs, sent, toldInBeat: nextRecipients } = setup();
    backlogs.set('b', 8_000_000);
    exchange.receive('b', { ...PEER_STATUS, wantsReply: true });
    expect(sent.splice(0)).toEqual(['b']);
    backlogs.set('b', 0);
    expect([nextRecipients(), nextRecipients()]).toEqual([['b'], []]);
  });
});

describe('idle workstations after a partition', () => {
  it('exchange statuses within a second of reconnecting', async () => {
    const shop = await openShop();
    await shop.ready();
    await shop.run(2_000);
    const [first = '', second = ''] = shop.followers();
    const knows = () => shop.node(first).running.peers.has(second);
    shop.isolate(first);
    await shop.until('it is missed', () => !knows());
    shop.rejoin(first);
    await shop.until('it knows', knows, 1_000);
  });
});

describe('a disconnected peer', () => {
  it('is forgotten', () => {
    const { exchange, backlogs, toldInBeat: nextRecipients } = setup();
    exchange.onPeerUp('b');
    backlogs.delete('b');
    exchange.onPeerDown('b');
    expect([...exchange.peers.keys()]).toEqual(['c']);
    expect(nextRecipients()).toEqual([]);
  });
});

const at = (applied: number) => ({ applied, damaged: false });

describe('StatusThrottle', () => {
  it('is due after every change', () => {
    const throttle = new StatusThrottle();
    expect([1, 2, 3, 1].map((applied) => throttle.isDue(at(applied)))).toEqual([true, true, true, true]);
    expect(throttle.isDue({ applied: 1, damaged: true })).toBe(true);
  });

  it('is due every 120th call while nothing changes', () => {
    const throttle = new StatusThrottle();
    const results = Array.from({ length: 241 }, () => throttle.isDue(at(1)));
    expect(results.flatMap((isDue, time) => (isDue ? [time] : []))).toEqual([0, 120, 240]);
  });

  it('is due again after a reset', () => {
    const throttle = new StatusThrottle();
    throttle.isDue(at(1));
    throttle.reset();
    expect([throttle.isDue(at(1)), throttle.isDue(at(1))]).toEqual([true, false]);
  });
});
