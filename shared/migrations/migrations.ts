/** Takes the data of any release to today's format. Data folders, backups and JSON exports all go through this list. */
import { TO_FORMAT_12 } from './format-12/migration.ts';
import { TO_FORMAT_13 } from './format-13/migration.ts';
import { TO_FORMAT_14 } from './format-14/migration.ts';
import type { OldShop } from './old-shop.ts';
import type { Context, Migration, SideFiles } from './types.ts';

/** Oldest first. Append only: a released migration is changed only to correct it. */
export const MIGRATIONS: readonly Migration[] = [TO_FORMAT_12, TO_FORMAT_13, TO_FORMAT_14];

export const migrationsAfter = (from: number): Migration[] =>
  MIGRATIONS.filter(({ format }) => format > from);

/** Yields after each step. */
export function* migrate(
  shop: OldShop,
  migrations: readonly Migration[],
  context: Context,
): Generator<undefined, void> {
  for (const { previousDefaults, steps } of migrations) {
    shop.fill(previousDefaults);
    for (const step of steps) {
      step(shop, context);
      yield;
    }
  }
}

export const migrateFiles = (files: SideFiles, migrations: readonly Migration[]): SideFiles =>
  migrations.reduce((changed, migration) => migration.files?.(changed) ?? changed, files);
