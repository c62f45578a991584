/** `shop.json`, which records the shop that a data directory belongs to. */
import { SystemError, errorDetail } from '#shared/contract/system-errors.ts';
import { FORMAT } from '#shared/contract/format.ts';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import {
  bootstrapCluster,
  type BootstrapResult,
  type InitialMember,
} from '../../cluster/service/bootstrap.ts';
import { Roster } from '../../cluster/membership/roster/types.ts';
import { newNodeId } from '../../cluster/service/node-id.ts';
import { BootstrapRecord } from '../../cluster/replica/state-machine/envelope.ts';
import { writeAtomically } from '../../platform/files.ts';
import { retryWhileLocked } from '../../platform/retry-locked-file.ts';

const Header = z.object({ format: z.number() });

const MembershipRecord = z.object({
  format: z.literal(FORMAT),
  node: z.string().min(1).max(64),
  bootstrap: BootstrapRecord,
  /** Absent for an initial member. */
  joined: Roster.nullable().default(null),
  started: z.boolean(),
  copy: z.exactOptional(z.literal(true)),
});

/**
 * Identifies a directory's node and shop. `started` is set once the log has held the first entry. From then
 * on an empty log means data loss, and the node must not vote under its old ID.
 */
export type MembershipRecord = Readonly<{
  node: string;
  bootstrap: BootstrapRecord;
  /** The roster when this node joined, or null for an initial member. */
  joined: Roster | null;
  started: boolean;
  /**
   * Set once the node is rejected as a cloned disk. Persisted because it would otherwise take the
   * original's place whenever that is off.
   */
  copy?: true;
}>;

/** The data directory's metadata is unusable. The message is shown to the user. */
export class ShopFileError extends SystemError {
  override readonly name = 'ShopFileError';
}

/** Returns null if the directory has no shop yet. Rejects with ShopFileError. */
export async function readShopFile(directory: string): Promise<MembershipRecord | null> {
  const path = join(directory, 'shop.json');
  let text: string;
  try {
    text = await retryWhileLocked(() => readFile(path, 'utf8'));
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code === 'ENOENT') return null;
    throw new ShopFileError(errorDetail('unreadable', { path }), { cause });
  }
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw new ShopFileError(errorDetail('notJson', { path }), { cause });
  }
  return parseShopFile(path, value);
}

/** @throws ShopFileError, which names `path` */
export function parseShopFile(path: string, value: unknown): MembershipRecord {
  const format = Header.safeParse(value);
  if (format.success && format.data.format > FORMAT) {
    throw new ShopFileError(errorDetail('newerOwnFile', { path }));
  }
  if (format.success && format.data.format < FORMAT) {
    throw new ShopFileError(errorDetail('obsoleteFormat', { path }));
  }
  const parsed = MembershipRecord.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const where = issue?.path.join('.') ?? '';
    const detail = issue?.message ?? 'unknown shape';
    throw new ShopFileError(
      where === ''
        ? errorDetail('invalidContent', { path, detail })
        : errorDetail('invalidContentAt', { path, where, detail }),
      { cause: parsed.error },
    );
  }
  return parsed.data;
}

/** Writes `shop.json` atomically and durably. */
export async function writeShopFile(directory: string, membership: MembershipRecord): Promise<void> {
  await writeAtomically(
    join(directory, 'shop.json'),
    `${JSON.stringify({ format: FORMAT, ...membership }, null, 2)}\n`,
  );
}

/** Creates a shop in memory. Call `saveIdentity` before `writeShopFile`. */
export async function createSingleNodeShop(
  shop: string,
  member: Omit<InitialMember, 'id'>,
): Promise<Readonly<{ membership: MembershipRecord; bootstrapped: BootstrapResult }>> {
  const node = newNodeId();
  const bootstrapped = await bootstrapCluster(shop, [{ id: node, ...member }]);
  return {
    membership: { node, started: false, joined: null, bootstrap: bootstrapped.bootstrap },
    bootstrapped,
  };
}
