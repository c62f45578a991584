import type { ParcelRow } from '#shared/domain/orders/pick-list.ts';
import type { LineProgress } from '#shared/domain/orders/progress.ts';
import { countOf } from '#shared/domain/parts/stock.ts';

/** A line and its items, reduced to what is in the parcel. */
export type SheetRow = Pick<LineProgress, 'line' | 'items'> &
  Readonly<{ key: string; isReplacement: boolean }>;

/** What a slip or the pick list prints for a row. Each replaced part stands alone, without the rest of its product. */
export function sheetRowsOf({ line, units, items: picked }: ParcelRow): SheetRow[] {
  const items = picked.map(({ item, parts }) => ({
    ...item,
    wanted: countOf(parts),
    allocated: parts,
    shipped: [],
  }));
  if (units > 0)
    return [{ key: `${line.id}`, line: { ...line, quantity: units }, items, isReplacement: false }];
  return items.map((item, position) => ({
    key: `${line.id}/${position}`,
    line: { ...line, name: item.name, sku: null, quantity: item.wanted, boughtParts: [] },
    items: [{ ...item, perUnit: 1 }],
    isReplacement: true,
  }));
}
