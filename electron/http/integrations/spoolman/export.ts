/** Spoolman's exports: a flat row for each record, with keys like `filament.vendor.name`. */
import type { Shop } from '#shared/domain/model.ts';
import { writeCsv } from '#shared/transfer/csv.ts';
import { fieldsOf } from './extra-fields.ts';
import { columnsOf, PARENTS, type ResourceName, valueAt, type View } from './views.ts';

/** Yields the file in parts, one for each record. */
export function* exportParts(
  shop: Shop,
  resource: ResourceName,
  views: readonly View[],
  format: 'csv' | 'json',
): Generator<string, undefined> {
  const extras = PARENTS[resource].flatMap(([prefix, entity]) =>
    fieldsOf(shop, entity).map(({ key }) => `${prefix}extra.${key}`),
  );
  const columns = [...columnsOf(resource), ...extras].sort();
  if (format === 'csv') {
    yield* writeCsv([columns]);
    for (const view of views) yield* writeCsv([columns.map((name) => String(valueAt(view, name) ?? ''))]);
    return;
  }
  yield '[';
  for (const [position, view] of views.entries()) {
    const row = columns.map((name) => [
      name,
      valueAt(view, name) ?? (extras.includes(name) ? undefined : null),
    ]);
    yield (position === 0 ? '' : ',') + JSON.stringify(Object.fromEntries(row));
  }
  yield ']';
}
