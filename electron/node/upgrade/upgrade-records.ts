/** Takes a release's snapshot records through the migrations that follow it. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { KeyId } from '#shared/domain/secrets/schema.ts';
import { migrate, migrationsAfter } from '#shared/migrations/migrations.ts';
import { runInSlices } from '../../api/clients/time-slices.ts';
import { keyIdOf, sealSecret } from '../../cluster/secrets/key-files.ts';
import { SnapshotShop } from './snapshot-shop.ts';
import type { Records } from './types.ts';

/**
 * Returns today's records for those of a released format, whose digest the caller has checked.
 * @param at the time of the conversion, or of the backup, in epoch ms
 * @param key seals any secret that a migration creates
 * @throws StateError if a migrated row does not match today's schema, or what `records` throws
 */
export async function upgradeRecords(
  format: number,
  records: Records,
  at: number,
  key: Uint8Array,
): Promise<readonly string[]> {
  const snapshot = await SnapshotShop.read(records);
  const seal = (prefix: string, value: string) =>
    sealSecret(key, prefix + randomBytes(12).toString('hex'), value);
  await runInSlices(migrate(snapshot.shop, migrationsAfter(format), { at, isExport: false, seal }));
  return [...(await snapshot.toRecords())];
}

const SecretRecord = z.tuple([z.literal('secrets'), z.object({ keyId: KeyId })]);

/** The id of each secret's key, in records of any format. The first is the shop's key. */
export const keyIdsIn = (records: readonly string[]): string[] =>
  records
    .filter((record) => record.startsWith('["secrets",'))
    .map((record) => SecretRecord.parse(JSON.parse(record))[1].keyId);

export const usesKey = (records: readonly string[], key: Uint8Array): boolean =>
  keyIdsIn(records).includes(keyIdOf(key));
