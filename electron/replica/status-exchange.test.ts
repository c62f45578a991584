import { describe, expect, it } from 'vitest';
import type { NodeId } from '../raft/types.ts';
import { StatusExchange } from './status-exchange.ts';
import type { Of } from './wire.ts';

const THEIRS: Of<'status'> = { type: 'status', applied: 7, last: 7, damaged: false, rules: 2, wall: 0 };

/** One that has told `b` and `c` how it is, and heard from them. */
function acquainted() {
  const own = { applied: 1, last: 1, damaged: false };
  const backlogs = new Map([
    ['b', 0],
    ['c', 0],
  ]);
  const sent: NodeId[] = [];
  const exchange = new StatusExchange({
    links: {
      send: (to) => sent.push(to),
      connected: () => new Set(backlogs.keys()),
      backlogs: () => backlogs,
    },
    clock: { wall: () => 0, monotonic: () => 0 },
    own: () => own,
  });
  const toldInBeat = () => {
    exchange.beat();
    return sent.splice(0);
  };
  for (const peer of backlogs.keys()) exchange.heard(peer, THEIRS);
  toldInBeat();
  return { exchange, own, backlogs, sent, toldInBeat };
}

describe('how a replica is', () => {
  it('is told to everybody once it changes, and then no more', () => {
    const { own, toldInBeat } = acquainted();
    expect(toldInBeat()).toEqual([]);
    own.applied++;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], []]);
  });

  it('is told to one who comes, without waking the others', () => {
    const { exchange, backlogs, toldInBeat } = acquainted();
    backlogs.set('d', 0);
    exchange.up('d');
    expect([toldInBeat(), toldInBeat()]).toEqual([['d'], []]);
  });

  it('is told again behind a backlog, where it is dropped or comes late, until the link is free', () => {
    const { own, backlogs, toldInBeat } = acquainted();
    backlogs.set('b', 8_000_000);
    own.damaged = true;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], ['b']]);
    backlogs.set('b', 0);
    expect([toldInBeat(), toldInBeat()]).toEqual([['b'], []]);
  });

  it('is told once behind the answer to a heartbeat', () => {
    const { own, backlogs, toldInBeat } = acquainted();
    backlogs.set('b', 80);
    own.applied++;
    expect([toldInBeat(), toldInBeat()]).toEqual([['b', 'c'], []]);
  });

  it('is told again to one who asked while there was a backlog', () => {
    const { exchange, backlogs, sent, toldInBeat } = acquainted();
    backlogs.set('b', 8_000_000);
    exchange.heard('b', { ...THEIRS, asks: true });
    expect(sent.splice(0)).toEqual(['b']);
    backlogs.set('b', 0);
    expect([toldInBeat(), toldInBeat()]).toEqual([['b'], []]);
  });
});

describe('of a peer that goes', () => {
  it('only the rules that it knows are kept, and nothing is owed to it', () => {
    const { exchange, backlogs, toldInBeat } = acquainted();
    exchange.up('b');
    backlogs.delete('b');
    exchange.down('b');
    expect([...exchange.peers.keys()]).toEqual(['c']);
    expect(exchange.knownRules.get('b')).toBe(2);
    expect(toldInBeat()).toEqual([]);
  });
});
