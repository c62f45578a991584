/** Tests certificate authentication, rejections and join connections. */
import { once } from 'node:events';
import { connect as connectTcp } from 'node:net';
import { connect, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { createAuthority, issueLeaf, createSelfSigned } from '../membership/identity/authority.ts';
import { createKeyPair } from '../membership/identity/keys.ts';
import { dialJoin, type FramedSocket, JoinDialError, MAX_JOIN_FRAME } from './join-socket.ts';
import { rejectionFrame } from './rejection.ts';
import { encodeFrame } from './frames.ts';
import { createCredentials, PEER_PROTOCOL } from './tls-socket.ts';
import { createHello, type TestMessage, type TestNode, tlsNet, type TlsNet } from './testing/nodes.ts';
import { RawClient } from './testing/raw-client.ts';
import type { TlsTransport } from './tls-transport.ts';
import type { Address, TlsIdentity } from './types.ts';

let net: TlsNet;
let node: TestNode;
let address: Address;
/** Makes the join handler close the socket immediately. */
let closeImmediately: boolean;
let joined: { socket: FramedSocket; received: unknown[]; closed: boolean }[];
beforeEach(async () => {
  net = tlsNet();
  joined = [];
  closeImmediately = false;
  node = await net.start(
    'a',
    {},
    {
      peers: () => [],
      timing: { hello: 1_500 },
      onJoin: (socket) => {
        const session = { socket, received: [] as unknown[], closed: false };
        joined.push(session);
        if (closeImmediately) socket.end();
        return {
          message: (value) => {
            session.received.push(value);
            socket.send({ echo: value });
          },
          closed: () => (session.closed = true),
        };
      },
    },
  );
  address = net.addresses.get('a')!;
});
afterEach(() => net.stop());

const drops = () => node.transport.drops();
const rejection = (code: string) => expect.objectContaining({ refused: code }) as unknown;

async function selfSignedIdentity(): Promise<TlsIdentity> {
  const { privateKey } = await createKeyPair();
  return { certificate: await createSelfSigned(privateKey), privateKey, chain: [] };
}

/** Returns the socket after a successful TLS handshake, or the error code. */
async function handshake(options: ConnectionOptions): Promise<TLSSocket | string> {
  const socket = connect({ ...address, rejectUnauthorized: false, ...options });
  const failed = once(socket, 'error').then(([cause]: unknown[]) => (cause as { code: string }).code);
  return Promise.race([once(socket, 'secureConnect').then(() => socket), failed]);
}

describe('rejects a connection', () => {
  it('without a certificate, sending one frame', async () => {
    const socket = connect({ ...address, rejectUnauthorized: false, ALPNProtocols: [PEER_PROTOCOL] });
    const client = new RawClient(socket);
    await client.closed;
    expect(client.frames).toEqual([rejection('refused')]);
    expect(drops()).toEqual({ 'no certificate': 1 });
  });

  it('whose certificate is self-signed, from another shop or for another node', async () => {
    const { privateKey, publicKey } = await createKeyPair();
    const other = await createAuthority({ clusterId: 'cluster-1', generation: 0 });
    const ids = { clusterId: 'cluster-1', epoch: 0, node: 'b' };
    const foreign = { certificate: await issueLeaf(other, { ...ids, publicKey }), privateKey };
    for (const identity of [await selfSignedIdentity(), { ...foreign, chain: [other.certificate] }]) {
      const client = (await RawClient.connect(address, identity)).sendHello('b', 'a');
      await client.closed;
      expect(client.frames).toEqual([rejection('refused')]);
    }
    const c = (await RawClient.connect(address, await net.shop.issueIdentity('c'))).sendHello('b', 'a');
    await c.closed;
    expect(drops()).toEqual({ 'refused: refused': 2, 'unknown node': 1 });
    expect(node.events).toEqual([]);
  });

  it('from a removed node or a clone, sending the reason', async () => {
    net.shop.removed.add('b');
    net.shop.clones.add('boot of c');
    const b = (await RawClient.connect(address, await net.shop.issueIdentity('b'))).sendHello('b', 'a');
    const c = (await RawClient.connect(address, await net.shop.issueIdentity('c'))).sendHello('c', 'a');
    await Promise.all([b.closed, c.closed]);
    expect([b.frames, c.frames]).toEqual([[rejection('removed')], [rejection('copy')]]);
  });

  it('that uses TLS 1.2, another protocol or plaintext', async () => {
    const credentials = createCredentials(await net.shop.issueIdentity('b'));
    expect(await handshake({ maxVersion: 'TLSv1.2' })).toMatch(/^ERR_SSL|ECONNRESET/);
    const http = { secureContext: credentials.context, ALPNProtocols: ['http/1.1'] };
    expect(await handshake(http)).toMatch(/^ERR_SSL|ECONNRESET/);
    const plain = connectTcp(address);
    plain.write(encodeFrame({ type: 'good' }));
    await once(plain.resume(), 'close');
    expect(drops()).toEqual({ 'handshake failed': 3 });
  });

  it('that does not start the handshake in time', async () => {
    await once(connectTcp(address).resume(), 'close');
    expect(drops()).toEqual({ 'hello timeout': 1 });
  });

  it('over the per-address rate limit, before the handshake', async () => {
    const limited = await net.start('f', {}, { peers: () => [], accept: { burst: 2, perSecond: 0 } });
    const sockets = Array.from({ length: 5 }, () => connectTcp(net.addresses.get('f')!).resume());
    await expect.poll(() => limited.transport.drops()['too many from one address']).toBe(3);
    for (const socket of sockets) socket.destroy();
  });
});

it('accepts an unknown node with a valid certificate', async () => {
  const client = (await RawClient.connect(address, await net.shop.issueIdentity('new'))).sendHello(
    'new',
    'a',
  );
  await client.firstFrame();
  expect(node.events).toEqual([{ type: 'up', peer: 'new', hello: createHello('new') }]);
  client.socket.destroy();
});

it('never resumes a TLS session', async () => {
  const options = { secureContext: createCredentials(await net.shop.issueIdentity('b')).context };
  const first = connect({
    ...address,
    ...options,
    rejectUnauthorized: false,
    ALPNProtocols: [PEER_PROTOCOL],
  });
  const tickets: Buffer[] = [];
  first.on('session', (ticket: Buffer) => tickets.push(ticket));
  const client = new RawClient(first).sendHello('b', 'a');
  await client.firstFrame();
  for (const session of [...tickets, first.getSession()]) {
    const again = await handshake({ ...options, session, ALPNProtocols: [PEER_PROTOCOL] });
    if (typeof again === 'string') continue;
    expect(again.isSessionReused()).toBe(false);
    again.destroy();
  }
  first.destroy();
});

describe('a received rejection', () => {
  it('is attributed to a sender with a certificate of the shop', async () => {
    const b = await net.start('b', {}, { peers: () => [{ id: 'a', addresses: [address] }] });
    net.shop.removed.clear();
    await b.untilConnected('a');
    node.transport.disconnect('b', 'removed');
    await b.until(() => b.events.some(({ type }) => type === 'refused'));
    expect(b.events.find(({ type }) => type === 'refused')).toMatchObject({ peer: 'a', code: 'removed' });
  });

  it('is anonymous if the sender is unverified, so it cannot remove a node', async () => {
    const client = await RawClient.connect(address, await selfSignedIdentity());
    client.socket.write(encodeFrame(rejectionFrame('removed', 'go away', [])));
    await client.closed;
    expect(node.events).toEqual([{ type: 'refused', peer: null, code: 'removed' }]);
  });
});

describe('a member with another format', () => {
  const otherVersions = () => [...(node.transport as TlsTransport<TestMessage>).otherVersions()];
  async function send(identity: TlsIdentity, frame: object): Promise<unknown[]> {
    const client = await RawClient.connect(address, identity);
    client.socket.write(encodeFrame({ ...frame, chain: identity.chain }));
    await client.closed;
    return client.frames;
  }

  it.each([
    ['the hello of a released build', { magic: 'printraft', version: 9 }, 'older'],
    ['the rejection of a released build', { refused: 'update', message: '' }, 'older'],
    ['a later hello', { magic: 'printraft', version: FORMAT + 1 }, 'newer'],
    ['a later rejection', { refused: 'update', message: '', format: FORMAT + 1 }, 'newer'],
  ])('is known by %s, until it connects', async (_, frame, version) => {
    await send(await net.shop.issueIdentity('b'), frame);
    expect(otherVersions()).toEqual([['b', version]]);
    await net.start('b');
    await node.untilConnected('b');
    expect(otherVersions()).toEqual([]);
  });

  it('must have a certificate of the shop', async () => {
    const frames = await send(await selfSignedIdentity(), { magic: 'printraft', version: 9 });
    expect(frames).toEqual([rejection('update')]);
    expect(otherVersions()).toEqual([]);
  });
});

it('uses a new identity for subsequent connections', async () => {
  const identity = await net.shop.issueIdentity('a');
  (node.transport as TlsTransport<TestMessage>).setIdentity(identity);
  const client = await RawClient.connect(address, await net.shop.issueIdentity('b'));
  const certificate = client.socket.getPeerX509Certificate();
  expect(certificate?.raw.toString('base64')).toBe(identity.certificate);
  client.socket.destroy();
});

describe('a join connection', () => {
  const open = async (identity: TlsIdentity) => {
    const received: unknown[] = [];
    let closed = false;
    const socket = await dialJoin(address, identity, () => ({
      message: (value) => received.push(value),
      closed: () => (closed = true),
    }));
    return { socket, received, isClosed: () => closed };
  };

  it('carries frames and exposes both certificates to both sides', async () => {
    const identity = await selfSignedIdentity();
    const joiner = await open(identity);
    joiner.socket.send({ hello: 1 });
    await expect.poll(() => joiner.received).toEqual([{ echo: { hello: 1 } }]);
    const [host] = joined;
    expect(host!.socket.peerCertificate).toEqual(joiner.socket.ownCertificate);
    expect(joiner.socket.peerCertificate).toEqual(host!.socket.ownCertificate);
    joiner.socket.end();
    expect(joiner.isClosed()).toBe(true);
    await expect.poll(() => host!.closed).toBe(true);
    expect(node.events).toEqual([]);
  });

  it('neither sends nor accepts oversized frames', async () => {
    const joiner = await open(await selfSignedIdentity());
    expect(() => joiner.socket.send('x'.repeat(MAX_JOIN_FRAME))).toThrow(RangeError);
    const raw = connect({ ...address, rejectUnauthorized: false, ALPNProtocols: ['printraft-join/1'] });
    raw.write(Buffer.from([0, 1, 0, 0]));
    await once(raw.resume(), 'close');
    expect(drops()).toEqual({ 'oversized frame': 1 });
    joiner.socket.end();
  });

  it('is closed if sixteen are already open', async () => {
    const identity = await selfSignedIdentity();
    const all = [];
    for (let n = 0; n < 16; n++) all.push(await open(identity));
    const extra = await open(identity);
    await expect.poll(extra.isClosed).toBe(true);
    expect(drops()).toEqual({ 'join limit': 1 });
    for (const { socket } of all) socket.end();
  });

  it('frees its slot if the host closes it immediately', async () => {
    closeImmediately = true;
    const identity = await selfSignedIdentity();
    for (let n = 0; n < 17; n++) {
      const rejected = await open(identity);
      await expect.poll(rejected.isClosed).toBe(true);
    }
    expect(joined).toHaveLength(17);
    expect(joined.every(({ closed }) => closed)).toBe(true);
  });

  it('fails with a readable error if no node accepts joiners at the address', async () => {
    const withoutJoins = await net.start('s', {}, { peers: () => [] });
    const target = net.addresses.get('s')!;
    const noopHandlers = () => ({ message: () => undefined, closed: () => undefined });
    await expect(dialJoin(target, await selfSignedIdentity(), noopHandlers)).rejects.toThrow(JoinDialError);
    await withoutJoins.transport.stop();
    await expect(dialJoin(target, await selfSignedIdentity(), noopHandlers)).rejects.toThrow(
      `Could not connect to a computer at 127.0.0.1:${target.port}: no response from PrintRaft.`,
    );
  });
});
