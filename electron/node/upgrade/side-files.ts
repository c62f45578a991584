/** Converts the JSON files at the top of a data folder, such as the print endings that are not committed yet. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { FORMAT } from '#shared/contract/format.ts';
import { migrateFiles, migrationsAfter } from '#shared/migrations/migrations.ts';
import type { SideFiles } from '#shared/migrations/types.ts';
import { readBytes, writeAtomically } from '../../platform/files.ts';
import { type MembershipRecord, parseShopFile } from '../data-dir/shop-file.ts';
import type { Release } from './releases.ts';

/** Writes the files that change to `staging`. They always include `shop.json`, whose contents it returns. */
export async function stageSideFiles(
  from: Release,
  directory: string,
  staging: string,
): Promise<MembershipRecord> {
  const before = await readSideFiles(directory);
  const after = migrateFiles(before, migrationsAfter(from.format));
  const shop = { ...z.looseObject({}).parse(after['shop.json']), format: FORMAT };
  const membership = parseShopFile(join(directory, 'shop.json'), shop);
  for (const [name, value] of Object.entries({ ...after, 'shop.json': shop }))
    if (!isDeepStrictEqual(value, before[name]))
      await writeAtomically(join(staging, name), `${JSON.stringify(value, null, 2)}\n`);
  return membership;
}

async function readSideFiles(directory: string): Promise<SideFiles> {
  const files: Record<string, unknown> = {};
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    if (!entry.isFile() || !entry.name.endsWith('.json')) continue;
    const bytes = await readBytes(join(directory, entry.name));
    try {
      files[entry.name] = JSON.parse(bytes.toString());
    } catch {
      // A damaged file stays as it is, and the code that owns it reports it.
    }
  }
  return files;
}
