/** Contract tests for every transport implementation. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { encodeFrame, HEADER_BYTES } from './frames.ts';
import {
  createHello,
  MAX_BACKLOG,
  MAX_FRAME,
  memoryNet,
  type TestMessage,
  tlsNet,
  type TestNet,
} from './testing/nodes.ts';

const numbers = (count: number): TestMessage[] => Array.from({ length: count }, (_, n) => ({ type: 'n', n }));

/** Builds a message whose frame body has exactly this size. */
function messageOfSize(bytes: number): TestMessage {
  const overhead = encodeFrame({ type: 'big', text: 'x'.repeat(40_000) }).length - HEADER_BYTES - 40_000;
  return { type: 'big', text: 'x'.repeat(bytes - overhead) };
}

describe.each([
  ['TLS', tlsNet],
  ['memory', memoryNet],
])('%s transport', (_, createNet) => {
  let net: TestNet;
  beforeEach(() => {
    net = createNet();
  });
  afterEach(() => net.stop());

  async function pair() {
    const a = await net.start('a');
    const b = await net.start('b', { name: 'Bench by the door', http: null });
    await Promise.all([a.untilConnected('b'), b.untilConnected('a')]);
    return { a, b };
  }

  it('emits one up event on each side with the hello of the peer', async () => {
    const { a, b } = await pair();
    expect(a.events).toEqual([
      { type: 'up', peer: 'b', hello: createHello('b', { name: 'Bench by the door', http: null }) },
    ]);
    expect(b.events).toEqual([{ type: 'up', peer: 'a', hello: createHello('a') }]);
    expect([...a.transport.connected()]).toEqual(['b']);
  });

  it('connects a full mesh', async () => {
    const a = await net.start('a');
    const b = await net.start('b');
    const c = await net.start('c');
    await Promise.all([a.untilConnected('b', 'c'), b.untilConnected('a', 'c'), c.untilConnected('a', 'b')]);
    b.transport.send('c', { type: 'to c' });
    b.transport.send('a', { type: 'to a' });
    await Promise.all([a.untilMessages(1), c.untilMessages(1)]);
    expect(a.messages).toEqual([{ type: 'to a' }]);
    expect(c.events.at(-1)).toEqual({ type: 'message', from: 'b', message: { type: 'to c' } });
  });

  it('delivers messages in order in both directions at once', async () => {
    const { a, b } = await pair();
    for (const note of numbers(5_000)) {
      a.transport.send('b', note);
      b.transport.send('a', note);
    }
    await Promise.all([a.untilMessages(5_000), b.untilMessages(5_000)]);
    expect(a.messages).toEqual(numbers(5_000));
    expect(b.messages).toEqual(numbers(5_000));
    expect(a.transport.drops()).toEqual({});
  });

  it('preserves numbers, strings, binary, null, arrays and maps, and omits undefined', async () => {
    const { a, b } = await pair();
    const note = {
      type: 'all',
      numbers: [0, -1, 1.5, Number.MAX_SAFE_INTEGER, 2 ** 32, -(2 ** 40)],
      texts: ['', 'Größe 0,4 mm · 猫 🐈', 'x'.repeat(300)],
      binary: new Uint8Array([0, 1, 255]),
      none: null,
      flags: { yes: true, no: false },
    };
    a.transport.send('b', { ...note, left: undefined });
    await b.untilMessages(1);
    expect(b.messages).toEqual([note]);
    expect(Object.hasOwn(b.messages[0]!, 'left')).toBe(false);
    expect((b.messages[0]!['binary'] as Uint8Array).constructor).toBe(Uint8Array);
  });

  it('is unaffected by mutating a message after sending it', async () => {
    const { a, b } = await pair();
    const list = [1];
    a.transport.send('b', { type: 'list', list });
    list.push(2);
    await b.untilMessages(1);
    expect(b.messages).toEqual([{ type: 'list', list: [1] }]);
  });

  it('delivers a message of the maximum size and drops one a byte longer', async () => {
    const { a, b } = await pair();
    const longest = messageOfSize(MAX_FRAME);
    a.transport.send('b', messageOfSize(MAX_FRAME + 1));
    a.transport.send('b', longest);
    await b.untilMessages(1);
    expect(b.messages).toEqual([longest]);
    expect(a.transport.drops()).toEqual({ 'message too large': 1 });
  });

  it('drops and counts messages beyond the backlog limit, then recovers', async () => {
    const { a, b } = await pair();
    const filler = 'x'.repeat(10_000);
    const count = Math.ceil((2 * MAX_BACKLOG) / filler.length);
    for (const note of numbers(count)) a.transport.send('b', { ...note, filler });
    const dropped = a.transport.drops()['backlog full'] ?? 0;
    expect(dropped).toBeGreaterThan(count / 3);
    await b.untilMessages(count - dropped);
    // The sender may see the write complete only after the receiver has read it.
    await expect.poll(() => a.transport.backlogs().get('b')).toBe(0);
    a.transport.send('b', { type: 'after' });
    await b.until(() => b.messages.at(-1)?.type === 'after');
    // The delivered messages are a prefix of those sent.
    expect(b.messages.slice(0, -1).map((note) => note['n'])).toEqual([...Array(count - dropped).keys()]);
  });

  it('drops and counts messages to unconnected peers', async () => {
    const { a } = await pair();
    a.transport.send('z', { type: 'n' });
    a.transport.send('a', { type: 'n' });
    expect(a.transport.drops()).toEqual({ 'not connected': 2 });
  });

  it('drops and counts malformed messages without disconnecting', async () => {
    const { a, b } = await pair();
    a.transport.send('b', { no: 'type' } as unknown as TestMessage);
    a.transport.send('b', { type: 'good' });
    await b.untilMessages(1);
    expect(b.messages).toEqual([{ type: 'good' }]);
    expect(b.transport.drops()).toEqual({ 'malformed message': 1 });
  });

  it('reports a stopped peer as down and reconnects after its restart', async () => {
    const { a, b } = await pair();
    await b.transport.stop();
    await a.until(() => a.events.at(-1)?.type === 'down');
    expect(a.transport.connected().size).toBe(0);

    const restarted = await net.start('b', { name: 'Bench at the window' });
    await Promise.all([a.untilConnected('b'), restarted.untilConnected('a')]);
    expect(a.events.at(-1)).toEqual({
      type: 'up',
      peer: 'b',
      hello: createHello('b', { name: 'Bench at the window' }),
    });
    restarted.transport.send('a', { type: 'back' });
    await a.untilMessages(1);
    expect(a.messages).toEqual([{ type: 'back' }]);
  });

  it('rejects and counts peers from another shop or epoch', async () => {
    const a = await net.start('a');
    const b = await net.start('b', { clusterId: 'cluster-2' });
    const c = await net.start('c', { epoch: 1 });
    const refused = (reason: string) => () => (a.transport.drops()[reason] ?? 0) > 0;
    await expect.poll(refused('other shop')).toBe(true);
    await expect.poll(refused('other epoch')).toBe(true);
    const otherEvents = [a, b, c].flatMap(({ events }) => events).filter(({ type }) => type !== 'refused');
    expect(otherEvents).toEqual([]);
  });

  it('disconnects a peer immediately and sends it the reason', async () => {
    const { a, b } = await pair();
    a.transport.disconnect('b', 'removed');
    expect(a.events.at(-1)).toEqual({ type: 'down', peer: 'b' });
    await b.until(() => b.events.some(({ type }) => type === 'refused'));
    expect(b.events.find(({ type }) => type === 'refused')).toEqual({
      type: 'refused',
      peer: 'a',
      code: 'removed',
    });
    await b.until(() => b.events.some(({ type }) => type === 'down'));
  });

  it('emits and sends nothing after stop, which is idempotent', async () => {
    const { a, b } = await pair();
    b.transport.send('a', { type: 'late' });
    const stopping = a.transport.stop();
    const events = [...a.events];
    a.transport.send('b', { type: 'late' });
    await Promise.all([stopping, a.transport.stop(), b.until(() => b.events.at(-1)?.type === 'down')]);
    expect(a.events).toEqual(events);
    expect(b.messages).toEqual([]);
    expect(a.transport.connected().size).toBe(0);
  });
});
