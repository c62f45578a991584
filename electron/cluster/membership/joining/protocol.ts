/**
 * Frames and timeouts of the join protocol (ALPN `printraft-join/1`). The state machines are in `joiner.ts`
 * and `host.ts`.
 *
 * 1. The joiner sends `hello` (ID, name, nonce).
 * 2. The member sends `terms` (shop, CA chain, nonce, proof of the CA key).
 * 3. With digits: both send `commitment`, then both send `opening`, the joiner first each time. The joiner
 * sends `confirmation`, and a user approves on the member. With a secret: the joiner sends `proof`.
 * 4. The member sends `grant`, in parts.
 * 5. The joiner sends `acknowledgement`.
 */
import { z } from 'zod';
import { FORMAT } from '#shared/contract/format.ts';
import { Id, requiredLine } from '#shared/domain/text.ts';
import { DAY_MS } from '#shared/lib/time.ts';
import { RejectionReason } from './rejection.ts';

export const PROTOCOL = 'printraft-join';

/** Space for CA certificates in the terms frame, which must stay under `MAX_JOIN_FRAME`. */
export const MAX_AUTHORITIES_CHARS = 12 * 1024;
/** A grant is sent in parts, whose total stays below the transport's backlog limit. */
export const PART_BYTES = 12 * 1024;
export const MAX_PARTS = 320;

/** Timeout for the other side's next frame. */
export const STEP_TIMEOUT_MS = 10_000;
/** Time for users to compare the digits once they are shown. */
export const COMPARE_TIMEOUT_MS = 180_000;
/** Timeout for committing the admission and issuing the grant. */
export const ADMIT_TIMEOUT_MS = 30_000;

/**
 * Rejects untrimmed text rather than trimming it, because both sides must sign and hash identical strings.
 */
const trimmed = (text: z.ZodType<string, string>) =>
  z
    .string()
    .refine((value) => value === value.trim(), 'must be trimmed')
    .pipe(text);

/** 256 bits. */
const Hash = z.string().regex(/^[\w-]{43}$/);
/** ECDSA P-256 signature: r and s. */
const Signature = z.string().regex(/^[\w-]{86}$/);
const Certificate = z.string().min(1).max(4_096);
const Address = z.strictObject({ host: z.string().min(1).max(255), port: z.int().min(1).max(65_535) });
const Addresses = z.array(Address).max(8).readonly();
const Name = trimmed(requiredLine(80));
const ClusterId = z.string().regex(/^[!-~]{8,64}$/);

/** Hello fields common to all versions. The rest is parsed only if the version matches. */
const Preface = z.object({ type: z.literal('hello'), protocol: z.literal(PROTOCOL), version: z.int() });

const Hello = z.strictObject({
  type: z.literal('hello'),
  protocol: z.literal(PROTOCOL),
  version: z.literal(FORMAT),
  /**
   * `Id` counts code points, but Raft configurations and the transport count UTF-16 units and would reject a
   * longer ID.
   */
  node: trimmed(Id).refine((id) => id.length <= 64),
  name: Name,
  /** The joiner's transport addresses. */
  addresses: Addresses,
  nonce: Hash,
});
export type Hello = z.output<typeof Hello>;

const Terms = z.strictObject({
  type: z.literal('terms'),
  clusterId: ClusterId,
  shop: Name,
  /** Name of the responding workstation. */
  member: Name,
  /** As many of the shop's CA certificates as fit, oldest first. The newest signs `proof`. */
  authorities: z.array(Certificate).min(1).max(64).readonly(),
  nonce: Hash,
  proof: Signature,
});
export type Terms = z.output<typeof Terms>;

const Commitment = z.strictObject({ type: z.literal('commitment'), hash: Hash });
const Opening = z.strictObject({ type: z.literal('opening'), nonce: Hash });
const Confirmation = z.strictObject({ type: z.literal('confirmation') });
const Proof = z.strictObject({
  type: z.literal('proof'),
  invitation: z.string().min(1).max(64),
  proof: Signature,
});
const GrantPart = z.strictObject({
  type: z.literal('grant'),
  part: z
    .int()
    .min(0)
    .max(MAX_PARTS - 1),
  of: z.int().min(1).max(MAX_PARTS),
  bytes: z.instanceof(Uint8Array).refine(({ length }) => length > 0 && length <= PART_BYTES),
});
export type GrantPart = z.output<typeof GrantPart>;
const Acknowledgement = z.strictObject({ type: z.literal('acknowledgement') });
const RejectionFrame = z.object({
  type: z.literal('refusal'),
  // Newer versions may add codes.
  code: RejectionReason.catch('failed'),
  waitMs: z.number().nonnegative().max(DAY_MS).optional(),
});

const Frame = z.discriminatedUnion('type', [
  Hello,
  Terms,
  Commitment,
  Opening,
  Confirmation,
  Proof,
  GrantPart,
  Acknowledgement,
  RejectionFrame,
]);
export type Frame = Readonly<z.output<typeof Frame>>;

/** The credentials and cluster details that a joiner receives on admission. */
export const Grant = z
  .strictObject({
    /** The assigned name, with a number appended if the requested one was taken. */
    name: Name,
    /** The joiner's certificate, base64 DER. */
    leaf: Certificate,
    /** The shop's CA certificates, oldest first. The last one signed the leaf. */
    chain: z.array(Certificate).min(1).readonly(),
    /** The newest CA's private key: PKCS #8, base64. */
    authorityKey: z.strictObject({ generation: z.int().nonnegative(), key: z.string().min(1).max(1_024) }),
    /** The shop's bootstrap entry, with which the joiner starts its own log. */
    bootstrap: z.unknown(),
    /** Addresses of the current members. */
    members: z
      .array(z.strictObject({ id: z.string().min(1).max(64), addresses: Addresses }))
      .max(100)
      .readonly(),
  })
  .readonly();
export type Grant = z.output<typeof Grant>;

export type ParsedFrame =
  | Readonly<{ ok: true; frame: Frame }>
  | Readonly<{ ok: false; code: 'malformed' | 'updateJoiner' | 'updateMember' }>;

/** Validates a decoded frame. Never throws. */
export function parseFrame(value: unknown): ParsedFrame {
  const preface = Preface.safeParse(value);
  if (preface.success && preface.data.version !== FORMAT)
    return { ok: false, code: preface.data.version > FORMAT ? 'updateMember' : 'updateJoiner' };
  const frame = Frame.safeParse(value);
  return frame.success ? { ok: true, frame: frame.data } : { ok: false, code: 'malformed' };
}

/** Returns null if the grant is too large, which happens after about 3,000 workstations have left a shop. */
export function splitGrant(grant: Grant): GrantPart[] | null {
  const bytes = Buffer.from(JSON.stringify(grant), 'utf8');
  const of = Math.ceil(bytes.length / PART_BYTES);
  if (of > MAX_PARTS) return null;
  return Array.from({ length: of }, (_, part) => ({
    type: 'grant',
    part,
    of,
    bytes: new Uint8Array(bytes.subarray(part * PART_BYTES, (part + 1) * PART_BYTES)),
  }));
}

/** Reassembles a grant. Returns null if it is invalid. */
export function assembleGrant(parts: readonly Uint8Array[]): Grant | null {
  try {
    return Grant.safeParse(JSON.parse(Buffer.concat(parts).toString('utf8'))).data ?? null;
  } catch {
    return null;
  }
}

/** Returns as many of the newest CA certificates as fit in the terms, oldest first. */
export function newestThatFit(authorities: readonly string[]): readonly string[] {
  let chars = 0;
  const first = authorities.findLastIndex(
    (certificate) => (chars += certificate.length) > MAX_AUTHORITIES_CHARS,
  );
  return authorities.slice(first + 1).slice(-64);
}
