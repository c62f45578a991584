/** Archives the personalised parts that no live order or job names, and the files that only those parts have. */
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';

type PartFiles = Readonly<{
  model: Readonly<{ fileId: string; meshId: string | null }> | null;
  plates: readonly Readonly<{ fileId: string }>[];
}>;

const filesOf = (parts: readonly Fields[]) =>
  new Set<unknown>(
    (parts as readonly PartFiles[]).flatMap(({ model, plates }) => [
      model?.fileId,
      model?.meshId,
      ...plates.map(({ fileId }) => fileId),
    ]),
  );

/** Takes the matching rows out of a table, and returns them. */
function take(shop: OldShop, table: string, matches: (row: Fields) => boolean): Fields[] {
  const { taken = [], kept = [] } = Object.groupBy(shop.rows(table), (row) =>
    matches(row) ? 'taken' : 'kept',
  );
  shop.tables.set(table, kept);
  return taken;
}

export function archivePersonalised(shop: OldShop, { isExport }: Context): void {
  if (isExport) return;
  const items = shop.rows('orders').flatMap((order) => order['items'] as Fields[]);
  const named = new Set([...items, ...shop.rows('jobs')].map(({ part }) => part));
  const parts = take(shop, 'parts', ({ id, personal }) => personal !== null && !named.has(id));
  if (parts.length === 0) return;
  const ids = new Set(parts.map(({ id }) => id));
  take(shop, 'slicings', ({ id }) => ids.has(id));
  const unused = filesOf(parts).difference(filesOf(shop.rows('parts')));
  shop.tables.set('archivedParts', parts);
  shop.tables.set(
    'archivedFiles',
    take(shop, 'files', ({ id, profile }) => unused.has(id) && profile === null),
  );
}
