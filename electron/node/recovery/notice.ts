/**
 * A notice tells a member of an earlier epoch that the shop was recovered. Survivors keep their private keys, so TLS
 * identifies both ends even though they no longer share a CA.
 */
import { join } from 'node:path';
import { z } from 'zod';
import { Welcome } from '../../cluster/service/admission.ts';
import type { Logger } from '../../platform/logging/logger.ts';
import { type TrustStore, verifyCertificate } from '../../cluster/membership/identity/verify-certificate.ts';
import { Address, type MemberRow } from '../../cluster/membership/roster/types.ts';
import { readTextFile, writeAtomically } from '../../platform/files.ts';
import { Chain } from '../../cluster/transport/hello.ts';
import { LogPosition } from './plan.ts';

/** Lets a survivor follow into the new epoch, which contains the log up to `last`. It holds no secret. */
const Grant = Welcome.extend({ leaf: z.base64(), last: LogPosition });
export type Grant = z.output<typeof Grant>;

/** The new epoch, and on which workstation and when (epoch ms) it began. */
const Origin = z.object({ epoch: z.int(), name: z.string().max(80), at: z.number() });
export type Origin = z.output<typeof Origin>;

export const Notice = z.object({
  origin: Origin,
  /** The sender's certificate in the recipient's epoch. */
  leaf: z.base64(),
  chain: Chain,
  grant: Grant.nullable(),
});
export type Notice = z.output<typeof Notice>;

const Recipient = z.object({
  id: z.string(),
  name: z.string().default(''),
  /** The fingerprint of the recipient's public key. */
  key: z.string(),
  addresses: z.array(Address).readonly(),
  /** The last epoch that the recipient shared with this workstation. */
  epoch: z.int(),
  notice: Notice,
});
export type Recipient = z.output<typeof Recipient>;

export const Received = Origin.extend({
  code: z.enum(['recoveredElsewhere', 'recoveredTwice']),
  /** Where to rejoin. */
  address: Address,
  /** A person has chosen to stay separate, or the other shop has rejoined. */
  cleared: z.boolean(),
});
export type Received = z.output<typeof Received>;

/** A member of the shop whose backup was restored here at `restoredAt` (epoch ms). */
const Original = Recipient.pick({ id: true, name: true, key: true, addresses: true }).extend({
  restoredAt: z.number(),
});
export type Original = z.output<typeof Original>;

const Notices = z.object({
  recipients: z.array(Recipient),
  received: z.array(Received),
  originals: z.array(Original).optional(),
});
export type Notices = z.output<typeof Notices>;

/**
 * Returns what a notice means here, or null if it is out of date or from a stranger. Pure.
 * @param sender fingerprint of the key that TLS has verified
 */
export function classifyNotice(
  { origin, leaf, chain }: Notice,
  sender: string,
  trust: TrustStore,
  recipients: readonly Pick<Recipient, 'key' | 'epoch'>[],
): Received['code'] | null {
  if (origin.epoch === trust.epoch) return null;
  const verdict = verifyCertificate({ leaf: Buffer.from(leaf, 'base64'), chain }, trust);
  if (verdict.ok && verdict.key === sender) return 'recoveredElsewhere';
  return recipients.some(({ key, epoch }) => key === sender && epoch !== origin.epoch)
    ? 'recoveredTwice'
    : null;
}

export const MAX_RECEIVED = 16;

/** Adds what another member of this shop knows. A choice that was made on either counts for both. Pure. */
export function mergeReceived(own: readonly Received[], theirs: readonly Received[]): Received[] {
  const merged = new Map(own.map((recovery) => [recovery.epoch, recovery]));
  for (const theirRecovery of theirs) {
    const known = merged.get(theirRecovery.epoch) ?? theirRecovery;
    merged.set(theirRecovery.epoch, { ...known, cleared: known.cleared || theirRecovery.cleared });
  }
  return [...merged.values()].slice(-MAX_RECEIVED);
}

const pathIn = (directory: string) => join(directory, 'identity', 'recovery.json');

/** A damaged file is logged and ignored, so that it cannot lock the shop out. */
export async function readNotices(directory: string, log: Logger): Promise<Notices> {
  try {
    const text = await readTextFile(pathIn(directory));
    if (text !== null) return Notices.parse(JSON.parse(text));
  } catch (cause) {
    log.warn({ err: cause }, `Could not read ${pathIn(directory)}.`);
  }
  return { recipients: [], received: [] };
}

export const writeNotices = (directory: string, notices: Notices): Promise<void> =>
  writeAtomically(pathIn(directory), JSON.stringify({ format: 1, ...notices }));

/** Records the members of a backup's shop in the directory that it is being restored to. */
export function saveOriginals(directory: string, members: readonly MemberRow[]): Promise<void> {
  const originals = members.map((member) => Original.parse({ ...member, restoredAt: Date.now() }));
  return writeNotices(directory, { recipients: [], received: [], originals });
}
