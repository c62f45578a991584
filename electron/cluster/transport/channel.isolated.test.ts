import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import type { Channel, ChannelFrame, RequestError, RequestSpec } from './channel.ts';
import { ChannelNetwork } from './testing/channels.ts';
import { tlsNet } from './testing/nodes.ts';

const SPEC = { params: z.int(), result: z.int(), timeoutMs: 1_000 };
const never = () => new Promise<number>(() => undefined);

/** Records how a request ends: its result or its error code. */
function track(request: Promise<number>) {
  const outcome: { is: number | string } = { is: 'pending' };
  request.then(
    (result) => (outcome.is = result),
    (error: unknown) => (outcome.is = (error as RequestError).code),
  );
  return outcome;
}

describe('a request', () => {
  const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function setUp(
    handler: (from: string, n: number) => number | Promise<number> = never,
    spec: Partial<RequestSpec<number, number>> = {},
  ) {
    const network = new ChannelNetwork();
    const open = (node: string) => {
      const channel = network.open(node);
      const request = channel.defineRequest('run', { ...SPEC, ...spec }, handler);
      return { channel, request, ask: (to: string, n = 1) => track(request(to, n)) };
    };
    return { network, a: open('a'), b: open('b'), c: open('c') };
  }

  it('runs on a peer or on this node, and leaves no timer behind', async () => {
    const handler = vi.fn((_from: string, n: number) => 2 * n);
    const { a } = setUp(handler);
    const outcomes = [a.ask('a', 1), a.ask('b', 2), a.ask('b', 3)];
    await pass(10);
    expect(outcomes).toEqual([{ is: 2 }, { is: 4 }, { is: 6 }]);
    expect([handler.mock.lastCall, vi.getTimerCount()]).toEqual([['a', 3], 0]);
  });

  it('takes a reply only from the peer that was asked', async () => {
    const { network, a } = setUp();
    let ref = 0;
    network.intercept = (frame) => {
      if (frame.type === 'request') ref = frame.ref;
      return frame;
    };
    const outcome = a.ask('b');
    a.channel.receive('c', { channel: 'test', type: 'reply', ref, body: 1 });
    a.channel.receive('c', { channel: 'test', type: 'failure', ref, code: 'busy' });
    a.channel.receive('b', { channel: 'test', type: 'reply', ref, body: 2 });
    await pass(0);
    expect(outcome.is).toBe(2);
  });

  it.each<[string, ChannelFrame['type'], object, number]>([
    ['invalid parameters', 'request', { body: 'one' }, 0],
    ['an unknown name', 'request', { name: 'other' }, 0],
    ['an invalid result', 'reply', { body: 'two' }, 1],
  ])('fails with %s', async (_case, type, change, calls) => {
    const handler = vi.fn(() => 2);
    const { network, a } = setUp(handler);
    network.intercept = (frame) => (frame.type === type ? { ...frame, ...change } : frame);
    const outcome = a.ask('b');
    await pass(10);
    expect([outcome.is, handler.mock.calls.length]).toEqual(['failed', calls]);
  });

  it("passes on a handler's error only on this node", async () => {
    const { a } = setUp(() => Promise.reject(new Error('private')));
    const outcome = a.ask('b');
    await pass(10);
    expect(outcome.is).toBe('failed');
    await expect(a.request('a', 1)).rejects.toThrow('private');
  });

  it('times out unless it is extended, whatever the clock says', async () => {
    const { a } = setUp();
    const plain = a.ask('b', 1);
    const extended = a.ask('b', 2);
    vi.setSystemTime(Date.now() + 60_000);
    await pass(750);
    expect(plain.is).toBe('pending');
    a.channel.extend((peer, params) => peer === 'b' && params === 2);
    await pass(750);
    expect([plain.is, extended.is]).toEqual(['unanswered', 'pending']);
    await pass(250);
    expect(extended.is).toBe('unanswered');
  });

  it('ends early if it is cancelled or the peer disconnects', async () => {
    const { network, a } = setUp();
    const toB = a.ask('b');
    const toC = a.ask('c');
    a.channel.cancel((peer) => peer === 'b');
    await pass(250);
    expect([toB.is, toC.is]).toEqual(['unanswered', 'pending']);
    network.online.delete('c');
    await pass(250);
    expect(toC.is).toBe('unanswered');
  });

  it('is neither awaited, sent nor handled on a closed channel', async () => {
    const handler = vi.fn(never);
    const { a, b } = setUp(handler);
    const before = a.ask('b');
    a.channel.close();
    const outcomes = [before, a.ask('b'), b.ask('a')];
    await pass(10);
    expect(outcomes).toEqual([{ is: 'unanswered' }, { is: 'unanswered' }, { is: 'failed' }]);
    expect([handler.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
  });

  it('is declined while 256 others from the same peer are running', async () => {
    const { a, c } = setUp();
    const outcomes = [...Array.from({ length: 257 }, () => a.ask('b')), c.ask('b')];
    await pass(10);
    expect(outcomes.slice(-3)).toEqual([{ is: 'pending' }, { is: 'busy' }, { is: 'pending' }]);
  });

  it('can share a limit with the requests of all nodes that have the same key', async () => {
    const slowly = (_from: string, n: number) =>
      new Promise<number>((resolve) => setTimeout(resolve, 100, n));
    const { a, b, c } = setUp(slowly, { limit: { max: 1, key: String } });
    const outcomes = [b.ask('b', 1), a.ask('b', 1), c.ask('b', 2)];
    await pass(200);
    outcomes.push(a.ask('b', 1));
    await pass(200);
    expect(outcomes).toEqual([{ is: 1 }, { is: 'busy' }, { is: 2 }, { is: 1 }]);
  });

  it('can be answered on the bulk lane', async () => {
    const { network, a } = setUp(() => 2, { bulk: true });
    const intercept = vi.spyOn(network, 'intercept');
    a.ask('b');
    await pass(10);
    expect(intercept.mock.calls.map(([{ type }, , lane]) => `${type} ${lane}`)).toEqual([
      'request main',
      'reply bulk',
    ]);
  });
});

describe('channels of the TLS transport', () => {
  async function connect() {
    const net = tlsNet();
    onTestFinished(() => net.stop());
    const a = await net.start('a');
    const b = await net.start('b');
    await Promise.all([a.untilConnected('b'), b.untilConnected('a')]);
    return [a, b] as const;
  }

  it('deliver valid messages to the open channel of the same name, and count malformed ones', async () => {
    const [a, b] = await connect();
    const listener = vi.fn();
    const define = (channel: Channel, name = 'note') => channel.defineMessage(name, z.int(), listener).send;
    const closed = b.transport.channel('closed');
    define(closed);
    closed.close();
    define(b.transport.channel('one'));
    const first = a.transport.channel('one');

    define(a.transport.channel('closed'))('b', 1);
    define(a.transport.channel('unknown'))('b', 2);
    define(first, 'unknown')('b', 3);
    define(first)('b', 4.5);
    define(first)('b', 5);
    a.transport.send('b', { type: 'last' });
    await b.untilMessages(1);
    expect([listener.mock.calls, b.messages]).toEqual([[['a', 5]], [{ type: 'last' }]]);
    expect(b.transport.drops()['malformed message']).toBe(3);
    expect(() => a.transport.channel('one')).toThrow('already open');
  });

  it('end their pending requests when the transport stops', async () => {
    const [a, b] = await connect();
    b.transport.channel('one').defineRequest('run', SPEC, never);
    const outcome = track(a.transport.channel('one').defineRequest('run', SPEC, never)('b', 1));
    await a.transport.stop();
    expect(outcome.is).toBe('unanswered');
  });
});
