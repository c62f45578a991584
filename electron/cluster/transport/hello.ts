/** The hello is the first frame in each direction. It identifies the sender, the recipient and the shop. */
import { z } from 'zod';
import { FORMAT } from '#shared/contract/format.ts';
import { BootId } from './boot.ts';
import { type DropReason, quoteUntrusted } from './drops.ts';
import type { Hello, PeerVerifier, RejectionCode } from './types.ts';
import type { NodeId } from '../raft/types.ts';

const MAGIC = 'printraft';
/** Bounds the memory that an unauthenticated peer can make this node use. */
export const MAX_HELLO_BYTES = 64 * 1024;

/** Limits on the CA chain: number of certificates, length of each, and total length sent. */
const MAX_CHAIN = 64;
const MAX_CERTIFICATE = 4_096;
const MAX_CHAIN_SENT = 48 * 1024;

const Id = z.string().min(1).max(64);
const Port = z.int().min(0).max(65_535);

/** CA certificates as base64 DER, oldest first. */
export const Chain = z.array(z.string().max(MAX_CERTIFICATE)).max(MAX_CHAIN);

/** The fields that every format keeps. The rest is parsed only if `version` is this build's `FORMAT`. */
const Preface = z.object({ magic: z.literal(MAGIC), version: z.int(), chain: Chain.catch([]) });

const Frame = z.object({
  to: Id,
  clusterId: Id,
  epoch: z.int().nonnegative(),
  node: Id,
  name: z.string().max(200),
  http: z.object({ host: z.string().min(1).max(255), port: Port }).nullable(),
  boot: BootId,
  peerAddress: z.object({ port: Port }),
  quitting: z.boolean().default(false),
  chain: Chain,
});

/** Builds the hello to send to node `to`. */
export function helloFrame(self: Hello, chain: readonly string[], to: NodeId): unknown {
  const { clusterId, epoch, node, name, http, boot, peerAddress, quitting } = self;
  const fields = { to, clusterId, epoch, node, name, http, boot, peerAddress, quitting };
  return { magic: MAGIC, version: FORMAT, ...fields, chain: recentChain(chain) };
}

/** Returns as many of the newest CA certificates as fit in a hello. */
export function recentChain(chain: readonly string[]): readonly string[] {
  const recent = chain.slice(-MAX_CHAIN);
  while (recent.reduce((sum, { length }) => sum + length, 0) > MAX_CHAIN_SENT) recent.shift();
  return recent;
}

/** `code` is sent to the rejected peer; `reason` is counted locally. */
type HelloRejection = Readonly<{
  reason: DropReason;
  code: RejectionCode;
  claimed: string;
  message: string;
  /** Set if the peer is a member with another format. */
  otherFormat?: Readonly<{ member: NodeId; format: number }>;
}>;
export type HelloResult =
  Readonly<{ ok: true; hello: Hello }> | Readonly<{ ok: false; rejection: HelloRejection }>;

export type HelloContext = Readonly<{
  self: Pick<Hello, 'clusterId' | 'epoch' | 'node' | 'boot'>;
  /** The node that was dialled, or null for an inbound connection. */
  expected: NodeId | null;
  /** The peer's DER certificate. TLS has proved that the peer holds its key. */
  certificate: Uint8Array;
  verify: PeerVerifier;
}>;

/** Validates a hello and checks it against the peer's certificate. */
export function checkHello(value: unknown, context: HelloContext): HelloResult {
  const preface = Preface.safeParse(value);
  if (!preface.success) return reject('not printraft', '', 'unknown protocol');
  if (preface.data.version !== FORMAT) return rejectFormat(preface.data, context);
  const frame = Frame.safeParse(value);
  if (!frame.success) return reject('malformed hello', '', 'its hello is malformed');

  const { to, chain, ...hello } = frame.data;
  const { node } = hello;
  const { self, expected, certificate, verify } = context;
  if (hello.clusterId !== self.clusterId)
    return reject('other shop', node, 'it belongs to another shop', 'otherShop');
  if (hello.epoch !== self.epoch) {
    const message = `cluster epoch ${hello.epoch}, expected ${self.epoch}`;
    return reject('other epoch', node, message, 'otherShop');
  }
  const verdict = verify(certificate, chain, hello);
  if (!verdict.ok) return reject(`refused: ${verdict.code}`, node, verdict.message, verdict.code);
  if (verdict.node !== node)
    return reject('unknown node', node, `its certificate belongs to ${quoteUntrusted(verdict.node)}`);
  if (node === self.node) {
    // A peer's supposed address may lead back to this process, which is not a clone.
    const { counter, nonce } = hello.boot;
    const isSelf = counter === self.boot.counter && nonce === self.boot.nonce;
    if (isSelf) return reject('own id', node, 'the address leads back to this node');
    return reject('own id', node, "it uses this node's own id", 'copy');
  }
  if (to !== self.node)
    return reject('not addressed to this node', node, `it was trying to reach ${quoteUntrusted(to)}`);
  if (expected !== null && node !== expected)
    return reject('unknown node', node, `${quoteUntrusted(node)} is not the expected node`);
  return { ok: true, hello };
}

function rejectFormat(
  { version: format, chain }: z.output<typeof Preface>,
  { certificate, verify }: HelloContext,
): HelloResult {
  const verdict = verify(certificate, chain, null);
  const message = `it runs ${format > FORMAT ? 'a newer' : 'an older'} version of PrintRaft`;
  const otherFormat = verdict.ok && { otherFormat: { member: verdict.node, format } };
  return {
    ok: false,
    rejection: { reason: 'other version', code: 'update', claimed: '', message, ...otherFormat },
  };
}

function reject(
  reason: DropReason,
  claimed: string,
  message: string,
  code: RejectionCode = 'refused',
): HelloResult {
  return { ok: false, rejection: { reason, code, claimed, message } };
}
