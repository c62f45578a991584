/** Converts the records of an earlier release's backup. */
import { randomBytes } from 'node:crypto';
import { KEY_BYTES } from '../../platform/aes-gcm.ts';
import { upgradeRecords, usesKey } from './upgrade-records.ts';
import { frozenReader } from './frozen-reader.ts';
import type { Release } from './releases.ts';
import type { Records } from './types.ts';

/**
 * Returns today's records and the key to their secrets, if they have any. Rejects with StateError, SystemError or what
 * `records` throws.
 * @param shopKey null leaves out the backup's own secrets. Those that a migration makes then get a new key.
 */
export async function upgradeBackup(
  from: Release,
  records: Records,
  createdAt: number,
  shopKey: Uint8Array | null,
): Promise<Readonly<{ records: readonly string[]; key: Uint8Array | null }>> {
  const checked = await frozenReader(from).readBackup(records, { withoutSecrets: shopKey === null });
  const key = shopKey ?? randomBytes(KEY_BYTES);
  const upgraded = await upgradeRecords(from.format, checked, createdAt, key);
  return { records: upgraded, key: usesKey(upgraded, key) ? key : null };
}
