/** Takes a release's data through the migration of each later release, and then through today's. */
import { FORMAT } from '#shared/contract/format.ts';
import { KeyId } from '#shared/domain/secrets/schema.ts';
import { z } from 'zod';
import { keyIdOf } from '../../cluster/secrets/key-files.ts';
import { frozenReader } from './frozen-reader.ts';
import { migrateFiles } from './migrate-files.ts';
import { migrate } from './migrate.ts';
import { type Release, RELEASES } from './releases.ts';
import type { MigrationContext, Records, SideFiles } from './types.ts';

type Migration = Readonly<{
  migrate: (records: Records, context: MigrationContext) => Records | Promise<Records>;
  migrateFiles: (files: SideFiles) => SideFiles | Promise<SideFiles>;
}>;

function migrationsAfter(from: Release): Migration[] {
  const frozen = RELEASES.filter(({ format }) => format > from.format).map(frozenReader);
  const isReleased = RELEASES.some(({ format }) => format === FORMAT);
  return isReleased ? frozen : [...frozen, { migrate, migrateFiles }];
}

/** Returns today's records. Rejects with StateError or SystemError. */
export async function upgradeRecords(
  from: Release,
  records: Records,
  context: MigrationContext,
): Promise<readonly string[]> {
  for (const migration of migrationsAfter(from)) records = await migration.migrate(records, context);
  const upgraded: string[] = [];
  for await (const record of records) upgraded.push(record);
  return upgraded;
}

/** Returns today's form of the files. */
export async function upgradeFiles(from: Release, files: SideFiles): Promise<SideFiles> {
  for (const migration of migrationsAfter(from)) files = await migration.migrateFiles(files);
  return files;
}

const SecretRecord = z.tuple([z.literal('secrets'), z.object({ keyId: KeyId })]);

/** The id of each secret's key, in records of any format. The first is the shop's key. */
export const keyIdsIn = (records: readonly string[]): string[] =>
  records
    .filter((record) => record.startsWith('["secrets",'))
    .map((record) => SecretRecord.parse(JSON.parse(record))[1].keyId);

export const usesKey = (records: readonly string[], key: Uint8Array): boolean =>
  keyIdsIn(records).includes(keyIdOf(key));
