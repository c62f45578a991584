/** Sorts the rows of a table by one column. */

export type SortOrder<Key> = Readonly<{ column: Key; descending: boolean }>;

/** Returns the order after a click on a column. Clicking the current column reverses it. */
export function toggleSort<Key>(order: SortOrder<Key>, column: Key): SortOrder<Key> {
  return { column, descending: column === order.column && !order.descending };
}

const collator = new Intl.Collator(undefined, { numeric: true });

/**
 * Returns a sorted copy. Ties keep their order, and rows without a value come last in either direction.
 * @param compareText defaults to natural order in the system's language
 */
export function sortRows<Row>(
  rows: readonly Row[],
  valueOf: (row: Row) => string | number | null,
  descending: boolean,
  compareText: (a: string, b: string) => number = collator.compare,
): Row[] {
  return rows
    .map((row) => ({ row, value: valueOf(row) }))
    .sort(({ value: a }, { value: b }) => {
      if (a === null || b === null) return Number(a === null) - Number(b === null);
      const difference = typeof a === 'string' ? compareText(a, String(b)) : a - Number(b);
      return descending ? -difference : difference;
    })
    .map(({ row }) => row);
}
