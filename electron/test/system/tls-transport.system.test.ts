/** Tests the TLS transport beyond the shared contract: listen addresses and misbehaving peers. */
import { execFileSync } from 'node:child_process';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';

import * as fc from 'fast-check';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { TransportAddressError, TransportListenError } from '../../cluster/transport/address.ts';
import { encodeFrame } from '../../cluster/transport/frames.ts';
import { helloFrame, MAX_HELLO_BYTES } from '../../cluster/transport/hello.ts';
import { createCredentials, PEER_PROTOCOL, acceptTls } from '../../cluster/transport/tls-socket.ts';
import {
  decodeTestMessage,
  createHello,
  tlsNet,
  type TestNode,
} from '../../cluster/transport/testing/nodes.ts';
import { TestShop } from '../../cluster/transport/testing/shop.ts';
import { RawClient } from '../../cluster/transport/testing/raw-client.ts';
import { createTlsTransport } from '../../cluster/transport/tls-transport.ts';
import type { Address, Hello, TlsIdentity } from '../../cluster/transport/types.ts';

const LOOPBACK = { host: '127.0.0.1', port: 0 };
const noopEvents = { message: () => undefined, up: () => undefined, down: () => undefined };

describe('TLS transport addresses', () => {
  const shop = new TestShop();
  let identity: TlsIdentity;
  beforeAll(async () => {
    identity = await shop.issueIdentity('a');
  });
  const transportAt = (listen: Address) =>
    createTlsTransport({
      self: () => createHello('a'),
      identity,
      verify: shop.verify,
      listen,
      peers: () => [],
      decode: decodeTestMessage,
    });

  it.each(['0.0.0.0', '::', 'localhost', '127.0.0.1'])('listens on "%s"', async (host) => {
    const transport = transportAt({ host, port: 0 });
    expect((await transport.start(noopEvents)).port).toBeGreaterThan(0);
    await transport.stop();
  });

  it('rejects an empty or non-local host', async () => {
    await expect(transportAt({ host: '', port: 0 }).start(noopEvents)).rejects.toThrow(TransportAddressError);
    await expect(transportAt({ host: '192.0.2.1', port: 0 }).start(noopEvents)).rejects.toThrow(
      'Cannot listen for other computers on 192.0.2.1:0: this computer does not have that address.',
    );
  });

  it.each([-1, 65_536, 1.5, NaN])('rejects the invalid port %d', async (port) => {
    await expect(transportAt({ ...LOOPBACK, port }).start(noopEvents)).rejects.toThrow('is not a port');
    const peers = () => [{ id: 'b', addresses: [{ ...LOOPBACK, port }] }];
    const net = tlsNet();
    const node = await net.start('a', {}, { peers });
    await expect.poll(() => node.transport.drops()['forbidden address']).toBeGreaterThan(0);
    await net.stop();
  });

  it('reports a port that is in use, and releases its own on stop', async () => {
    const first = transportAt(LOOPBACK);
    const address = await first.start(noopEvents);
    const second = transportAt(address);
    await expect(second.start(noopEvents)).rejects.toMatchObject({
      name: 'TransportListenError',
      message: `Cannot listen for other computers on 127.0.0.1:${address.port}: the port is in use by another program.`,
    });
    await Promise.all([first.stop(), second.stop()]);
    const third = transportAt(address);
    await expect(third.start(noopEvents)).resolves.toEqual(address);
    await third.stop();
  });

  it('does not listen after stop, even if stopped while starting', async () => {
    const transport = transportAt(LOOPBACK);
    const starting = transport.start(noopEvents);
    await transport.stop();
    const { port } = await starting;
    const refused = new Promise((resolve) => connect({ ...LOOPBACK, port }).once('error', resolve));
    await expect(refused).resolves.toMatchObject({ code: 'ECONNREFUSED' });
    await expect(startAfterStop()).rejects.toThrow(TransportListenError);

    async function startAfterStop() {
      const stopped = transportAt(LOOPBACK);
      await stopped.stop();
      return stopped.start(noopEvents);
    }
  });
});

describe('TLS transport listener', () => {
  let net: ReturnType<typeof tlsNet>;
  let node: TestNode;
  let address: Address;
  let log: string[];
  /** Cached identity of each node. */
  let identities: Map<string, TlsIdentity>;
  const connectRaw = async (as = 'b') => {
    const identity = identities.get(as) ?? (await net.shop.issueIdentity(as));
    identities.set(as, identity);
    return RawClient.connect(address, identity);
  };
  beforeEach(async () => {
    net = tlsNet();
    identities = new Map();
    log = [];
    // The node knows "b", initially at a dead address.
    const options = {
      log: testLogger(log),
      peers: () => [{ id: 'b', addresses: [net.addresses.get('b') ?? { host: '127.0.0.1', port: 1 }] }],
      // Seventy concurrent handshakes, or 200 MB, can be slow on a busy machine.
      timing: { hello: 5_000, ping: 2_000 },
    };
    node = await net.start('a', {}, options);
    address = net.addresses.get('a')!;
  });
  afterEach(() => net.stop());

  /** Asserts that a well-behaved peer is still served. */
  async function expectServesValidPeer() {
    const b = await net.start('b');
    await Promise.all([node.untilConnected('b'), b.untilConnected('a')]);
    const before = node.messages.length;
    b.transport.send('a', { type: 'good' });
    await node.untilMessages(before + 1);
    expect(node.messages.at(-1)).toEqual({ type: 'good' });
    await b.transport.stop();
    await node.until(() => !node.transport.connected().has('b'));
  }

  const rejectionWith = (code: unknown) => ({
    refused: code,
    format: FORMAT,
    message: expect.any(String) as unknown,
    chain: expect.any(Array) as unknown,
  });

  const invalidHellos: [string, Partial<Hello>, string, string][] = [
    ['other shop', { clusterId: 'cluster-2' }, 'b', 'a'],
    ['other epoch', { epoch: 1 }, 'b', 'a'],
    ['own id', {}, 'a', 'a'],
    ['not addressed to this node', {}, 'b', 'c'],
    ['malformed hello', { name: 'x'.repeat(201) }, 'b', 'a'],
    ['malformed hello', { epoch: -1 }, 'b', 'a'],
    ['malformed hello', { boot: { counter: 1, nonce: '' } }, 'b', 'a'],
    ['malformed hello', { peerAddress: { port: 65_536 } }, 'b', 'a'],
    ['malformed hello', {}, 'b', 'x'.repeat(65)],
  ];
  it.each(invalidHellos)('rejects a hello: %s %j', async (reason, overrides, from, to) => {
    for (let n = 0; n < 3; n++) {
      const client = (await connectRaw(from)).sendHello(from, to, overrides);
      await client.closed;
      expect(client.frames).toEqual([rejectionWith(expect.any(String))]);
    }
    expect(node.transport.drops()[reason]).toBe(3);
    expect(log).toHaveLength(1);
    expect(node.events).toEqual([]);
    await expectServesValidPeer();
  });

  it.each([
    ['not printraft', { ...(helloFrame(createHello('b'), [], 'a') as object), magic: 'printrafd' }],
    ['other version', { ...(helloFrame(createHello('b'), [], 'a') as object), version: 2 }],
    ['other version', { magic: 'printraft', version: 99, all: 'else is new' }],
    ['not printraft', { type: 'good' }],
    ['not printraft', null],
    ['not printraft', 'GET / HTTP/1.1'],
  ])('rejects a first frame: %s', async (reason, frame) => {
    const client = await connectRaw();
    client.socket.write(Buffer.concat([encodeFrame(frame), encodeFrame({ type: 'good' })]));
    await client.closed;
    expect(client.frames).toEqual([rejectionWith(reason === 'other version' ? 'update' : 'refused')]);
    expect(node.transport.drops()[reason]).toBe(1);
    expect(node.events).toEqual([]);
    await expectServesValidPeer();
  });

  it('times out waiting for a hello', async () => {
    const client = await connectRaw();
    client.socket.write(encodeFrame(helloFrame(createHello('b'), [], 'a')).subarray(0, 20));
    await client.closed;
    expect(node.transport.drops()).toEqual({ 'hello timeout': 1 });
    await expectServesValidPeer();
  });

  it('counts connections abandoned during a stall and skips their handshakes', async () => {
    const giveUp = `
      for (let n = 0; n < 5; n++) {
        const socket = require('node:tls').connect(${JSON.stringify(address)});
        socket.on('connect', () => setImmediate(() => socket.destroy()));
      }`;
    // Blocks this event loop while the kernel keeps accepting connections.
    execFileSync(process.execPath, ['--eval', giveUp]);
    await expect.poll(() => node.transport.drops()).toEqual({ abandoned: 5 });
    expect(log).toEqual([]);
    await expectServesValidPeer();
  });

  it('rejects an oversized frame before the hello', async () => {
    const client = await connectRaw();
    const header = Buffer.alloc(4);
    header.writeUInt32BE(MAX_HELLO_BYTES + 1);
    client.socket.write(header);
    await client.closed;
    expect(node.transport.drops()).toEqual({ 'oversized frame': 1 });
  });

  it('keeps at most 64 connections waiting for a hello, evicting the oldest', async () => {
    await connectRaw();
    const clients = await Promise.all(Array.from({ length: 69 }, () => connectRaw()));
    await expect.poll(() => node.transport.drops()['handshake limit']).toBe(6);
    await expectServesValidPeer();
    for (const { socket } of clients) socket.destroy();
  });

  it('logs a bounded number of sources and then only counts', async () => {
    for (let n = 0; n < 300; n++) await (await connectRaw()).sendHello(`z\n${n}`, 'a').closed;
    expect(node.transport.drops()['unknown node']).toBe(300);
    expect(log).toHaveLength(256);
    expect(log.at(-1)).toContain('Further drops are counted but not logged.');
    expect(log.filter((line) => line.includes('\n'))).toEqual([]);
  });

  it('replies to a valid hello with its own, then sends pings', async () => {
    const client = (await connectRaw()).sendHello('b', 'a');
    const peerAddress = { port: address.port };
    const { chain } = await net.shop.issueIdentity('a');
    expect(await client.firstFrame()).toEqual(helloFrame(createHello('a', { peerAddress }), chain, 'b'));
    await expect.poll(() => client.frames.slice(1, 3)).toEqual([null, null]);
    client.socket.destroy();
  });

  it('treats a second connection from a peer as a restart', async () => {
    const first = (await connectRaw()).sendHello('b', 'a', { name: 'before' });
    await first.firstFrame();
    const second = (await connectRaw()).sendHello('b', 'a', { name: 'after' });
    await Promise.all([first.closed, second.firstFrame()]);
    expect(node.events).toEqual([
      { type: 'up', peer: 'b', hello: createHello('b', { name: 'before' }) },
      { type: 'down', peer: 'b' },
      { type: 'up', peer: 'b', hello: createHello('b', { name: 'after' }) },
    ]);
    second.socket.destroy();
  });

  it('closes the connection at the first invalid frame', async () => {
    for (const [reason, bytes] of [
      ['undecodable frame', Buffer.from([0, 0, 0, 1, 0xc1])],
      ['empty frame', Buffer.alloc(4)],
      ['oversized frame', Buffer.from([0xff, 0xff, 0xff, 0xff])],
    ] as const) {
      const peer = (await connectRaw()).sendHello('b', 'a');
      await peer.firstFrame();
      peer.socket.write(
        Buffer.concat([encodeFrame({ type: 'before' }), bytes, encodeFrame({ type: 'after' })]),
      );
      await peer.closed;
      expect(node.transport.drops()[reason]).toBe(1);
    }
    expect(node.messages.map(({ type }) => type)).toEqual(['before', 'before', 'before']);
    await expectServesValidPeer();
  });

  it('survives arbitrary bytes before and after the hello', async () => {
    const hello = encodeFrame(helloFrame(createHello('b'), [], 'a'));
    const frame = fc.uint8Array({ minLength: 1, maxLength: 300 }).map((body) => {
      const whole = Buffer.alloc(4 + body.length);
      whole.writeUInt32BE(body.length);
      whole.set(body, 4);
      return whole;
    });
    const mutated = fc.tuple(fc.nat(hello.length - 1), fc.nat(255)).map(([at, byte]) => {
      const copy = Buffer.from(hello);
      copy[at] = byte;
      return copy;
    });
    const good = fc.jsonValue().map((value) => encodeFrame({ type: 'n', value }));
    const noise = fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes));
    const shapes = fc.jsonValue().map((value) => encodeFrame(value));
    const part = fc.oneof(frame, mutated, good, noise, shapes);
    await fc.assert(
      fc.property(fc.boolean(), fc.array(part, { maxLength: 6 }), async (sendHello, parts) => {
        const client = await connectRaw();
        if (sendHello) client.socket.write(hello);
        for (const bytes of parts) client.socket.write(bytes);
        client.socket.end();
        await client.closed;
      }),
      { numRuns: 300 },
    );
    expect(Object.values(node.transport.drops()).reduce((sum, count) => sum + count, 0)).toBeGreaterThan(100);
    await expectServesValidPeer();
  });

  it('bounds the backlog of a peer that does not read', async () => {
    const peer = (await connectRaw()).sendHello('b', 'a');
    await peer.firstFrame();
    peer.socket.pause();
    const filler = 'x'.repeat(50_000);
    const before = process.memoryUsage().rss;
    for (let n = 0; n < 4_000; n++) {
      node.transport.send('b', { type: 'n', filler });
      if (n % 20 === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    // Of the 200 MB sent, the kernel buffers only a few.
    expect(node.transport.drops()['backlog full']).toBeGreaterThan(3_000);
    expect(process.memoryUsage().rss - before).toBeLessThan(100 * 1024 * 1024);
    peer.socket.destroy();
    await node.until(() => !node.transport.connected().has('b'));
    await expectServesValidPeer();
  });
});

describe('TLS connection', () => {
  const nets: ReturnType<typeof tlsNet>[] = [];
  const servers: Server[] = [];
  afterEach(async () => {
    await Promise.all(nets.splice(0).map((net) => net.stop()));
    for (const server of servers.splice(0)) server.close();
  });
  const newNet = () => {
    const net = tlsNet();
    nets.push(net);
    return net;
  };

  /** Starts a fake peer. Returns the connections it accepts and a `peers` option that points to it. */
  async function startFakePeer(id: string, identity: TlsIdentity, onAccepted?: (peer: RawClient) => void) {
    const accepted: RawClient[] = [];
    const server = createServer((socket) => {
      const peer = new RawClient(acceptTls(socket, createCredentials(identity), [PEER_PROTOCOL]));
      accepted.push(peer);
      onAccepted?.(peer);
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    return { accepted, peers: () => [{ id, addresses: [{ host: '127.0.0.1', port }] }] };
  }

  it('times out only when the peer goes silent', async () => {
    const net = newNet();
    const options = {
      timing: { ping: 60 },
      peers: () => [{ id: 'b', addresses: [{ host: '127.0.0.1', port: 1 }] }],
    };
    const node = await net.start('a', {}, options);
    const peer = (
      await RawClient.connect(net.addresses.get('a')!, await net.shop.issueIdentity('b'))
    ).sendHello('b', 'a');
    await peer.firstFrame();
    // The connection stays open while the peer keeps pinging.
    for (let n = 0; n < 10; n++) {
      peer.socket.write(encodeFrame(null));
      const received = peer.frames.length;
      await expect.poll(() => peer.frames.length, { interval: 5 }).toBeGreaterThan(received);
    }
    expect(node.transport.drops()).toEqual({});
    await peer.closed;
    expect(node.transport.drops()).toEqual({ silent: 1 });
    expect(node.events.map(({ type }) => type)).toEqual(['up', 'down']);
  });

  it('stays open when idle', async () => {
    const net = newNet();
    const timing = { ping: 40 };
    const a = await net.start('a', {}, { timing });
    const b = await net.start('b', {}, { timing });
    await Promise.all([a.untilConnected('b'), b.untilConnected('a')]);
    const later = Date.now() + 600;
    await expect.poll(() => Date.now() > later).toBe(true);
    expect([...a.events, ...b.events].map(({ type }) => type)).toEqual(['up', 'up']);
  });

  it('is rejected if the wrong node answers', async () => {
    // Node c listens at b's address.
    const net = newNet();
    const credentials = createCredentials(await net.shop.issueIdentity('c'));
    const server = createServer((socket) => {
      const other = new RawClient(acceptTls(socket, credentials, [PEER_PROTOCOL]));
      void other.firstFrame().then(() => other.sendHello('c', 'a'));
    });
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const bound = server.address() as AddressInfo;
    const peers = () =>
      ['b', 'c'].map((id) => ({
        id,
        addresses: [{ host: '127.0.0.1', port: id === 'b' ? bound.port : 1 }],
      }));
    const node = await net.start('a', {}, { peers });
    await expect.poll(() => node.transport.drops()['unknown node']).toBeGreaterThan(0);
    expect(node.events).toEqual([]);
  });

  it('handles a simultaneous dial: emits up once, sends on one connection and survives losing it', async () => {
    const net = newNet();
    const { accepted, peers } = await startFakePeer('b', await net.shop.issueIdentity('b'));
    // Long timers, so that no ping follows the expected frames and neither connection times out.
    const node = await net.start('a', {}, { peers, timing: { hello: 60_000, ping: 60_000 } });
    await expect.poll(() => accepted.length).toBe(1);

    // b dials while a's attempt is in flight, then answers that attempt too.
    const dialledByB = (
      await RawClient.connect(net.addresses.get('a')!, await net.shop.issueIdentity('b'))
    ).sendHello('b', 'a');
    await dialledByB.firstFrame();
    const dialledByA = accepted[0]!;
    expect(await dialledByA.firstFrame()).toMatchObject({ magic: 'printraft', node: 'a', to: 'b' });
    node.transport.send('b', { type: 'over b’s' });
    await expect.poll(() => dialledByB.frames.at(-1)).toEqual({ type: 'over b’s' });
    dialledByA.sendHello('b', 'a');
    dialledByA.socket.write(encodeFrame({ type: 'from b' }));
    await node.untilMessages(1);

    // "a" is the smaller ID, so both sides now send on its connection, but receive on both.
    node.transport.send('b', { type: 'over a’s' });
    await expect.poll(() => dialledByA.frames.at(-1)).toEqual({ type: 'over a’s' });
    dialledByB.socket.write(encodeFrame({ type: 'also from b' }));
    await node.untilMessages(2);
    expect(node.events.map(({ type }) => type)).toEqual(['up', 'message', 'message']);

    dialledByA.socket.destroy();
    await dialledByA.closed;
    await expect
      .poll(() => {
        node.transport.send('b', { type: 'over b’s again' });
        return dialledByB.frames.at(-1);
      })
      .toEqual({ type: 'over b’s again' });
    expect(node.transport.connected().has('b')).toBe(true);
    dialledByB.socket.destroy();
    await node.until(() => node.events.at(-1)?.type === 'down');
    expect(accepted.length).toBe(1);
  });

  it('is replaced when the peer dials long after it was established', async () => {
    const net = newNet();
    const identity = await net.shop.issueIdentity('b');
    const { accepted, peers } = await startFakePeer('b', identity, (peer) => {
      void peer.firstFrame().then(() => peer.sendHello('b', 'a'));
    });
    const timing = { hello: 1_000, ping: 60_000 };
    const node = await net.start('a', {}, { peers, timing });
    await node.untilConnected('b');
    const connectedAt = performance.now();
    await expect
      .poll(() => performance.now() - connectedAt, { timeout: 5_000 })
      .toBeGreaterThan(timing.hello);

    const reconnected = (await RawClient.connect(net.addresses.get('a')!, identity)).sendHello('b', 'a');
    await reconnected.firstFrame();

    // "a" is the smaller ID, so it would otherwise keep sending on the stale connection.
    node.transport.send('b', { type: 'over the new one' });
    await expect.poll(() => reconnected.frames).toContainEqual({ type: 'over the new one' });
    await accepted.at(-1)?.closed;
    expect(node.events.map(({ type }) => type)).toEqual(['up', 'down', 'up']);
  });

  it('closes only when its own local address is lost', async () => {
    const net = newNet();
    const node = await net.start('a', {}, { peers: () => [] });
    const peer = (
      await RawClient.connect(net.addresses.get('a')!, await net.shop.issueIdentity('b'))
    ).sendHello('b', 'a');
    await peer.firstFrame();
    node.transport.addressLost('10.77.0.1');
    expect([...node.transport.connected()]).toEqual(['b']);
    node.transport.addressLost('127.0.0.1');
    expect([...node.transport.connected()]).toEqual([]);
    await peer.closed;
  });

  it('is closed by the dialling side if it is redundant', async () => {
    const net = newNet();
    const identity = await net.shop.issueIdentity('a');
    const { accepted, peers } = await startFakePeer('a', identity);
    const node = await net.start('b', {}, { peers, timing: { ping: 40 } });
    await expect.poll(() => accepted.length).toBe(1);
    const dialledByA = (await RawClient.connect(net.addresses.get('b')!, identity)).sendHello('a', 'b');
    await dialledByA.firstFrame();
    const dialledByB = accepted[0]!;
    await dialledByB.firstFrame();
    dialledByB.sendHello('a', 'b');

    // "a" is the smaller ID, so both sides send on the connection it dialled.
    await dialledByB.closed;
    node.transport.send('a', { type: 'over a’s' });
    await expect.poll(() => dialledByA.frames).toContainEqual({ type: 'over a’s' });
    expect(node.events.map(({ type }) => type)).toEqual(['up']);
    expect(node.transport.drops()).toEqual({});
  });

  /**
   * Sends a burst of 1 KiB messages and checks that all arrive in order. Returns the most received in one
   * event loop turn.
   */
  async function maxPerTurn(count: number, decode = decodeTestMessage): Promise<number> {
    const text = 'x'.repeat(1_024);
    const net = newNet();
    const sender = await net.start('a', {}, { maxBacklogBytes: 2 * count * text.length });
    const reader = await net.start('b', {}, { decode });
    await Promise.all([sender.untilConnected('b'), reader.untilConnected('a')]);
    for (let n = 0; n < count; n++) sender.transport.send('b', { type: 'note', n, text });
    let max = 0;
    for (let turns = 0; reader.messages.length < count && turns < 100 * count; turns++) {
      const before = reader.messages.length;
      await turn();
      max = Math.max(max, reader.messages.length - before);
    }
    expect(reader.messages.map(({ n }) => n)).toEqual([...Array(count).keys()]);
    return max;
  }

  it('spreads a flood over many event loop turns without loss or reordering', async () => {
    expect(await maxPerTurn(8_000)).toBeLessThan(200);
  });

  it('reads about one TLS record (16 messages) per turn if decoding is slow', async () => {
    const slowDecode = (value: unknown) => {
      const end = performance.now() + 0.25;
      while (performance.now() < end);
      return decodeTestMessage(value);
    };
    expect(await maxPerTurn(1_000, slowDecode)).toBeLessThan(24);
  });

  it('batches the messages of one turn into few writes', async () => {
    const net = newNet();
    const peers = () => [{ id: 'b', addresses: [{ host: '127.0.0.1', port: 1 }] }];
    const node = await net.start('a', {}, { peers });
    const peer = (
      await RawClient.connect(net.addresses.get('a')!, await net.shop.issueIdentity('b'))
    ).sendHello('b', 'a');
    await peer.firstFrame();
    let chunks = 0;
    peer.socket.on('data', () => chunks++);
    for (let n = 0; n < 1_000; n++) node.transport.send('b', { type: 'n', n });
    await expect.poll(() => peer.frames.length).toBeGreaterThan(1_000);
    expect(chunks).toBeLessThan(10);
    peer.socket.destroy();
  });
});
