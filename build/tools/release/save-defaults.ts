/** Saves a release's default values, which the next migration gives to the records that lack them. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { format as prettify, resolveConfig } from 'prettier';
import type * as Model from '#shared/domain/model.ts';
import type * as AddedFields from '#shared/domain/state/added-fields.ts';

export async function saveDefaults(format: number, checkout: string): Promise<void> {
  const load = (path: string) => import(pathToFileURL(join(checkout, 'shared', 'domain', path)).href);
  const { TABLES } = (await load('model.ts')) as typeof Model;
  const { withAddedFields } = (await load('state/added-fields.ts')) as typeof AddedFields;
  const changes = TABLES.map((table) => ({ table, before: null, after: {} }));
  const created = withAddedFields('activity', { changes }) as Model.Activity;
  const defaults = {
    stored: Object.fromEntries(TABLES.map((table) => [table, withAddedFields(table, {})])),
    logged: Object.fromEntries(created.changes.map(({ table, after }) => [table, after])),
  };
  const filepath = join(
    import.meta.dirname,
    '..',
    '..',
    '..',
    'shared',
    'migrations',
    'defaults',
    `${format}.json`,
  );
  await writeFile(
    filepath,
    await prettify(JSON.stringify(defaults), { ...(await resolveConfig(filepath)), filepath }),
  );
}
